package io.hcp.core.internal.cluster.adoption;

import io.hcp.api.Condition;
import io.hcp.api.Condition.Status;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.plan.Blockers;
import io.hcp.pki.Authority;
import java.util.Optional;

/**
 * The observed state of an adoption from Kamaji that is in progress: it has been neither completed nor undone.
 *
 * @param resource the tenant's custom resource
 * @param found all stored objects of the tenant
 */
public record OpenAdoption(AdoptionStage stage, TenantResource resource, StoredTenant found) {

    /**
     * Returns the stage of the tenant's adoption, or empty if no adoption is in progress. If the stage annotation was
     * lost but the Secret with copies of Kamaji's objects exists, the stage is {@code ADOPTED}.
     */
    public static Optional<AdoptionStage> stage(Optional<TenantResource> resource, TenantSecrets secrets) {
        boolean saved = secrets.adoption().isPresent();
        return resource.flatMap(found -> AdoptionStage.of(found.object()))
                .or(() -> Optional.of(AdoptionStage.ADOPTED).filter(any -> saved));
    }

    public static Optional<OpenAdoption> of(StoredTenant found) {
        TenantNames names = found.secrets().names();
        return stage(found.resource(), found.secrets())
                .map(stage -> new OpenAdoption(
                        stage,
                        found.resource()
                                .orElseThrow(() -> new HcpException(
                                        ErrorKind.BLOCKED,
                                        "the TenantControlPlane of \"" + names.tenant()
                                                + "\" was deleted during its adoption from Kamaji",
                                        "recreate it with kubectl. Secret " + names.adoption()
                                                + " has copies of Kamaji's original objects")),
                        found));
    }

    /**
     * Throws if the tenant's adoption is in progress. Call this before any change that would prevent handing the tenant
     * back to Kamaji.
     */
    public static void requireNone(TenantResource resource, TenantSecrets secrets) {
        stage(Optional.of(resource), secrets).ifPresent(stage -> {
            throw unfinished(resource, stage).asException();
        });
    }

    static Obstacle unfinished(TenantResource resource, AdoptionStage stage) {
        String name = resource.object().name();
        return new Obstacle(
                ErrorKind.BLOCKED,
                "the adoption of tenant \"%s\" from Kamaji is unfinished, in stage %s".formatted(name, stage),
                "call " + (stage == AdoptionStage.ADOPTED ? "adoptions().confirm" : "reconcile") + "(\"" + name
                        + "\") first");
    }

    public static Optional<Condition> condition(TenantResource resource) {
        return AdoptionStage.of(resource.object())
                .map(stage -> new Condition(
                        Condition.ADOPTION_COMPLETE,
                        Status.FALSE,
                        stage.toString(),
                        stage == AdoptionStage.ADOPTED
                                ? "confirm the adoption, or hand the tenant back to Kamaji"
                                : "the next reconcile resumes the adoption or hand-back"));
    }

    /**
     * Returns the saved copies of Kamaji's objects. The copies are made before the library first changes these objects,
     * and are deleted after its last change.
     */
    Optional<KamajiTenant> saved() {
        return SavedObjects.in(found.secrets()).map(SavedObjects::tenant);
    }

    /**
     * Returns whether the library has taken over any of Kamaji's objects. The CA Secret is the first object that the
     * library takes over, and the last object that it hands back.
     */
    boolean hasTaken() {
        return found.secrets().clusterAuthority().isPresent() || found.live().containsKey(Kind.SERVICE + " " + name());
    }

    /**
     * Returns a blocker if the tenant cannot be handed back, because Kamaji's TenantControlPlane or the saved copies of
     * Kamaji's objects or the cluster CA are gone. Objects that are handed back to a deleted owner would be garbage collected.
     */
    Optional<Obstacle> handBackBlocker(KamajiObjects kamaji) {
        if (!hasTaken() || saved().filter(kamaji::isStaying).isPresent()) {
            return lostCa(kamaji);
        }
        boolean isDue = stage == AdoptionStage.ADOPTED || resource.object().isDeleting();
        return Optional.of(new Obstacle(
                ErrorKind.BLOCKED,
                "tenant \"%s\" cannot be handed back: Kamaji's TenantControlPlane or Secret %s was deleted"
                        .formatted(name(), found.secrets().names().adoption()),
                "call adoptions()." + (isDue ? "" : "start with its spec, then ") + "confirm(\"" + name() + "\")"));
    }

    /**
     * Returns the blocker that prevents confirming the adoption, if any. A tenant that is being deleted is normally
     * handed back to Kamaji. If that is impossible, the confirmation is allowed, because the deletion could not finish
     * otherwise.
     */
    Optional<Obstacle> notConfirmable(KamajiObjects kamaji) {
        if (stage == AdoptionStage.CONFIRMED) {
            return Optional.empty();
        }
        if (resource.object().isDeleting()) {
            return Optional.of(unfinished(resource, AdoptionStage.RETURNING))
                    .filter(any -> handBackBlocker(kamaji).isEmpty());
        }
        return stage == AdoptionStage.ADOPTED
                ? lostCa(kamaji).or(this::lacksKeys)
                : Optional.of(unfinished(resource, stage));
    }

    /**
     * Returns a blocker if the library lacks the tenant's CAs. This happens if Git or a backup restores the custom
     * resource after a hand-back.
     */
    public Optional<Obstacle> lacksKeys() {
        return Optional.of(new Obstacle(
                        ErrorKind.PKI_DAMAGED,
                        "tenant \"" + name() + "\" is marked as adopted, but the library does not have its keys",
                        "call adoptions().handBack(\"" + name() + "\"): Kamaji has them"))
                .filter(any -> !found.secrets().hasAuthorities());
    }

    /** Returns a blocker if the cluster CA's Secret is gone. Kamaji uses the same Secret, and has no other copy. */
    Optional<Obstacle> lostCa(KamajiObjects kamaji) {
        TenantSecrets secrets = found.secrets();
        String secret = secrets.names().authority(Authority.CLUSTER);
        return Blockers.when(
                secrets.adoption().isPresent()
                        && secrets.clusterAuthority().isEmpty()
                        && kamaji.resource().isPresent()
                        && kamaji.objects().get(Kind.SECRET, secret).isEmpty(),
                ErrorKind.PKI_DAMAGED,
                "Secret %s of tenant \"%s\" was deleted during its adoption from Kamaji".formatted(secret, name()),
                "restore the Secret from a backup. Without it, Kamaji would create a new CA, which locks out all clients and nodes");
    }

    private String name() {
        return resource.object().name();
    }
}
