package io.hcp.core.internal.cluster.rotation;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.Condition;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.RotationStage;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.SecretObjects;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.status.StatusWriter;
import io.hcp.core.internal.gateway.Lease;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Reads and writes the state of a tenant's key rotation. The state is stored in one Secret together with the
 * generations (successive versions) of the tenant's keys.
 */
public record RotationStore(
        TenantNames names,
        ClusterObjects objects,
        TenantResourceClient resource,
        ObjectCache cache,
        StatusWriter status) {
    /**
     * Reads the state from the API server, not the cache, because a user can pause or roll back a rotation without the
     * tenant's lease.
     */
    Optional<RotationState> read() {
        return RotationText.of(cache.readSecrets());
    }
    /**
     * Writes the rotation state and the key generations to their Secret. Throws with kind {@code CONFLICT} if the
     * Secret has changed since {@code from} was read.
     *
     * @param generations replaces all stored generations; if empty, these are kept
     */
    void write(Lease lease, TenantSecrets from, RotationState state, Map<String, String> generations) {
        Map<String, String> texts = new TreeMap<>(generations.isEmpty() ? from.generations() : generations);
        texts.put(TenantSecrets.ROTATION, RotationText.write(state));
        ClusterObject rendered =
                Models.tree(new SecretObjects(new ObjectMetadata(names, Optional.empty())).generations(texts));
        ClusterObject present = from.secrets().get(rendered.name());
        if (present == null) {
            objects.create(lease, rendered);
        } else {
            objects.replace(lease, present.with(rendered.object("data"), "data"));
        }
    }
    /**
     * Returns the stored rotation state. Throws with kind {@code CONFLICT} if the rotation is paused or is in none of
     * these stages.
     */
    RotationState expect(RotationStage... stages) {
        return read().filter(state -> List.of(stages).contains(state.stage()) && !state.isPaused())
                .orElseThrow(this::changedMeanwhile);
    }
    /**
     * Updates the stored rotation state at the end of a step. If a user requested a pause while the step ran, that
     * request is preserved.
     */
    void advance(Lease lease, RotationState begun, UnaryOperator<RotationState> change) {
        RotationState stored = expect(begun.stage());
        if (!stored.id().equals(begun.id())) {
            throw changedMeanwhile();
        }
        replace(lease, Optional.of(stored), change.apply(stored), Map.of());
    }
    /**
     * Stores a new rotation state, and reports it in the custom resource. Throws with kind {@code CONFLICT} if the
     * stored state differs from {@code before}.
     */
    @CanIgnoreReturnValue
    RotationState replace(
            Lease lease, Optional<RotationState> before, RotationState state, Map<String, String> generations) {
        TenantSecrets secrets = cache.secrets();
        if (!RotationText.of(secrets).equals(before)) {
            throw changedMeanwhile();
        }
        write(lease, secrets, state, generations);
        read().filter(any -> resource.known().isPresent()).ifPresent(stored -> publish(lease, stored));
        return state;
    }
    /**
     * Undoes the creation of the Secret with the rotation state if the tenant was deleted meanwhile. The deletion may
     * have missed this Secret, and a later tenant with the same name would inherit it. A tenant that was retained,
     * or whose custom resource was recreated from a backup, still has the same keys, so its rotation stays.
     *
     * @param before the Secrets as they were before the write
     * @throws HcpException with kind {@code DELETING} if the Secret was deleted
     */
    void removeIfOrphaned(Lease lease, TenantResource tenant, TenantSecrets before) {
        if (!lacksState(before)) {
            return;
        }
        Optional<ClusterObject> now = resource.read().map(TenantResource::object);
        boolean isDeleting = now.filter(ClusterObject::isDeleting).isPresent();
        if (!isDeleting
                && now.flatMap(ClusterObject::uid).equals(tenant.object().uid())) {
            return;
        }
        TenantSecrets secrets = cache.readSecrets();
        if (!secrets.isRotated() && (isDeleting || !clusterCa(secrets).equals(clusterCa(before)))) {
            Optional.ofNullable(secrets.secrets().get(names.generations()))
                    .ifPresent(secret -> objects.delete(lease, secret));
            throw new HcpException(
                    ErrorKind.DELETING,
                    "tenant \"" + names.tenant() + "\" was deleted while the rotation request was being stored",
                    "if a new tenant has that name, request its rotation separately");
        }
    }

    private static Optional<String> clusterCa(TenantSecrets secrets) {
        return secrets.clusterAuthority().flatMap(secret -> secret.text("data", "tls.crt"));
    }

    /**
     * Annotates the Secret of the original cluster CA with the rotation's number, to show that the keys have been
     * rotated.
     */
    void markRotated(Lease lease, int number) {
        TenantSecrets secrets = cache.secrets();
        if (secrets.lastRotation() != number) {
            cache.update(
                    lease,
                    secrets.clusterAuthority()
                            .orElseThrow()
                            .withAnnotation(TenantSecrets.ROTATED, String.valueOf(number)));
        }
    }
    /** Copies the cached rotation state to the annotations and the status of the custom resource. */
    public void publish(Lease lease) {
        if (resource.known().isPresent()) {
            RotationText.of(cache.secrets()).ifPresentOrElse(state -> publish(lease, state), () -> reportLoss(lease));
        }
    }

    /** Until a rotation has changed a key, nothing else shows that its Secret is gone. */
    private void reportLoss(Lease lease) {
        resource.condition(Condition.KEYS_ROTATED)
                .filter(condition -> condition.reason().equals(RotationStage.REQUESTED.toString()))
                .filter(any -> lacksState(cache.secrets()) && lacksState(cache.readSecrets()))
                .ifPresent(requested -> status.setCondition(lease, lost(requested)));
    }

    private Condition lost(Condition requested) {
        return new Condition(
                Condition.KEYS_ROTATED,
                Condition.Status.FALSE,
                "RequestLost",
                "%s will not run, because Secret %s was deleted. Remedy: start the rotation again"
                        .formatted(requested.message().replaceFirst(" is in stage .*", ""), names.generations()));
    }

    private boolean lacksState(TenantSecrets secrets) {
        return !secrets.secrets().containsKey(names.generations());
    }

    private void publish(Lease lease, RotationState state) {
        resource.edit(lease, object -> {
            ClusterObject marked = object.withAnnotation(TenantResource.KEYS, state.id() + " " + state.stage());
            return state.issuedAt()
                    .filter(any -> state.hasUsers())
                    .map(moment -> marked.withAnnotation(TenantResource.KEYS_CHANGED_AT, moment.toString()))
                    .orElse(marked);
        });
        status.setCondition(lease, state.condition());
    }

    HcpException changedMeanwhile() {
        return new HcpException(
                ErrorKind.CONFLICT,
                "the key rotation of tenant \"" + names.tenant() + "\" was paused or changed concurrently",
                "reconcile the tenant");
    }
}
