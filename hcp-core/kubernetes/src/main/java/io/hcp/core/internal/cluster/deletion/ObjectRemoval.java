package io.hcp.core.internal.cluster.deletion;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.OptionalRequest;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.RetentionMarker;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.pki.Authority;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Deletes a tenant's remaining objects once its pods are gone, and then removes the finalizer from its custom resource.
 */
public record ObjectRemoval(
        TenantNames names,
        ClusterObjects objects,
        TenantResourceClient resource,
        ObjectCache cache,
        TenantWorkloads workloads) {
    /**
     * Deletes all remaining objects.
     *
     * @param lastCheck receives the current custom resource before anything is deleted
     */
    String remove(Lease lease, Consumer<Optional<TenantResource>> lastCheck) {
        List<ClusterObject> secrets = objects.listMetadata(Kind.SECRET, names.labels());
        List<ClusterObject> unique = new ArrayList<>(
                secrets.stream().filter(secret -> !isReplaceable(secret)).toList());
        objects.listMetadata(Kind.VOLUME_CLAIM, names.labels()).stream()
                .filter(claim -> names.isClaim(claim.name()))
                .forEach(unique::add);
        // If the CA's Secret says that the tenant never served, delete it last: the next attempt needs it to know that
        // no final snapshot is due.
        unique.sort(Comparator.comparing(object -> Served.of(Optional.of(object)) == Served.NO));
        deleteWithServices(lease, unique, lastCheck);
        secrets.stream()
                .filter(ObjectRemoval::isReplaceable)
                .flatMap(secret -> secret.label(ObjectMetadata.COMPONENT_LABEL).stream())
                .distinct()
                .forEach(component ->
                        cache.deleteAll(lease, Kind.SECRET, Map.of(ObjectMetadata.COMPONENT_LABEL, component)));
        deleteReplaceable(lease);
        cache.releaseTenant(lease);
        return "all objects are deleted";
    }

    private static boolean isReplaceable(ClusterObject secret) {
        return secret.label(ObjectMetadata.COMPONENT_LABEL).isPresent() && !TenantSecrets.isIrreplaceable(secret);
    }
    /**
     * Deletes objects that cannot be recreated: those in {@code listed}, and the Services, whose addresses would be
     * lost.
     *
     * <p>The objects are deleted by UID, not by label. This process may have stalled since it acquired the lease, and
     * the labels may by now match a new tenant of the same name.
     */
    private void deleteWithServices(
            Lease lease, List<ClusterObject> listed, Consumer<Optional<TenantResource>> lastCheck) {
        List<ClusterObject> all = new ArrayList<>(listed);
        all.addAll(objects.listMetadata(Kind.SERVICE, names.labels()));
        Optional<TenantResource> present = resource.read();
        if (present.filter(tenant -> !tenant.object().isDeleting()).isPresent()) {
            throw new HcpException(
                    ErrorKind.CONFLICT,
                    "tenant \"%s\" was replaced by a new tenant of the same name during the deletion"
                            .formatted(names.tenant()),
                    "check the new tenant, and delete it only if that is intended");
        }
        lastCheck.accept(present);
        all.forEach(object -> cache.delete(lease, object));
    }
    /**
     * Deletes all objects except volumes, CAs and keys. The tenant's ID, spec and internal state are saved as
     * annotations on the cluster CA's Secret, so that the tenant can be recreated.
     */
    String retain(Lease lease, TenantRecord record) {
        TenantSecrets secrets = cache.readSecrets();
        if (lacksCaSecret(secrets) || (secrets.clusterAuthority().isEmpty() && hasLastingClaim())) {
            throw new HcpException(
                    ErrorKind.PKI_DAMAGED,
                    "the data of tenant \"%s\" cannot be retained without Secret %s, which records the retention"
                            .formatted(names.tenant(), names.authority(Authority.CLUSTER)),
                    "restore the Secret from a backup, with any other missing keys: without them the tenant cannot be brought back. Or, if its data is not needed"
                            + (resource.read().isPresent()
                                    ? ", set spec.lifecycle.deletionPolicy to Delete"
                                    : ": " + manualRemoval(names.tenant())));
        }
        String tenantId = secrets.clusterAuthority()
                .map(secret -> recordRetention(lease, secret, record))
                .orElseGet(() -> record.spec().tenantId().orElseThrow());
        // Recognize the Secrets with CAs and keys by their labels. The tenant's stored state lists them too, but may be
        // lost.
        objects.list(Kind.SECRET, names.labels()).stream()
                .filter(secret -> !TenantSecrets.isIrreplaceable(secret))
                .forEach(secret -> cache.delete(lease, secret));
        deleteWithServices(lease, List.of(), tenant -> {});
        if (secrets.clusterAuthority().isPresent()) {
            RetentionMarker.create(lease, cache, tenantId);
        }
        deleteReplaceable(lease);
        String outcome = secrets.clusterAuthority()
                .map(secret -> describeRetained(secret, record, tenantId))
                .orElseGet(() -> describeWithoutKeys(record, tenantId));
        cache.releaseTenant(lease);
        return outcome;
    }

    /** Returns the command that deletes the volumes and keys of a tenant whose custom resource is gone. */
    static String manualRemoval(String tenant) {
        return "kubectl delete pvc,secret -l " + ObjectMetadata.TENANT_LABEL + "=" + tenant;
    }

    /** Whether a PersistentVolumeClaim would outlive the deletion, and so block a new tenant of the same name. */
    private boolean hasLastingClaim() {
        return workloads.claims().stream().anyMatch(claim -> !claim.isDeleting());
    }

    private String describeRetained(ClusterObject caSecret, TenantRecord record, String tenantId) {
        boolean hasData = record.spec().dataStore().name().isPresent()
                || TenantResource.retained(caSecret)
                        .flatMap(earlier -> earlier.spec().dataStore().name())
                        .isPresent()
                || !workloads.claims().isEmpty();
        return hasData
                ? "apply the tenant with tenantId " + tenantId + " to bring it back"
                : "no volume was left to retain; the tenant's keys are kept under tenantId " + tenantId;
    }

    private static String describeWithoutKeys(TenantRecord record, String tenantId) {
        return record.spec()
                .dataStore()
                .name()
                .map(store -> "no key was left to retain; any data in datastore %s stays under tenantId %s"
                        .formatted(store, tenantId))
                .orElse("no volume and no key was left to retain");
    }

    /**
     * Returns whether the cluster CA's Secret is gone while other CAs or keys exist. Only that Secret records whether a
     * deletion kept the tenant's data on purpose.
     */
    static boolean lacksCaSecret(TenantSecrets secrets) {
        return secrets.clusterAuthority().isEmpty()
                && secrets.secrets().values().stream().anyMatch(TenantSecrets::isIrreplaceable);
    }
    /**
     * Annotates the cluster CA's Secret to show that the tenant's data was kept, and returns the tenant ID of that
     * data. The annotations of an earlier deletion are not overwritten if the current spec was never applied.
     */
    private String recordRetention(Lease lease, ClusterObject caSecret, TenantRecord record) {
        Optional<TenantResource> present = resource.read();
        Optional<String> annotation = present.flatMap(TenantResource::recordAnnotationText);
        Optional<String> earlier = RetentionMarker.tenantId(cache.secrets());
        boolean wouldDamageRecord =
                present.flatMap(TenantResource::recordAnnotation).isEmpty()
                        && (caSecret.annotation(TenantResource.RETAINED_ID).isPresent()
                                || !record.spec().tenantId().equals(earlier));
        if ((annotation.isEmpty() || wouldDamageRecord) && earlier.isPresent()) {
            return earlier.get();
        }
        objects.replace(
                lease,
                TenantResource.retaining(
                        caSecret, record.spec(), annotation.or(() -> TenantResource.notedText(caSecret))));
        return record.spec().tenantId().orElseThrow();
    }

    private void deleteReplaceable(Lease lease) {
        cache.deleteAll(lease, Kind.SERVICE_ACCOUNT, Map.of());
        if (resource.known().filter(TenantResource::hasNetworkPolicy).isPresent()) {
            cache.deleteAll(lease, Kind.NETWORK_POLICY, Map.of());
        }
        if (resource.known().filter(TenantResource::hasGateway).isPresent()) {
            OptionalRequest.run(() -> cache.deleteAll(lease, Kind.TLS_ROUTE, Map.of()));
        }
    }
}
