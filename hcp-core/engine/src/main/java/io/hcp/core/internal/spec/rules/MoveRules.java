package io.hcp.core.internal.spec.rules;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.value.Stores;
import java.util.Optional;

/** Validates {@code dataStore.moveFrom}, which permits a change of the tenant's datastore. */
public final class MoveRules {
    /** The path of the datastore's name, which is immutable unless the tenant moves. */
    public static final String NAME = "spec.dataStore.name";

    private static final String SOURCE = "spec.dataStore.moveFrom";

    private MoveRules() {}

    static void source(TenantControlPlane tenant, Problems problems) {
        tenant.dataStore().moveFrom().ifPresent(source -> {
            if (source.equals(Stores.of(tenant))) {
                problems.add(
                        "MoveToItself", SOURCE, source, "leave it out, or set " + NAME + " to the target of the move");
            } else if (!Stores.isDedicated(source)) {
                SharedStoreRules.name(SOURCE, source, problems);
            } else if (tenant.pki().authorities().etcd().isPresent()) {
                problems.add(
                        "MoveWithProvidedCa",
                        SOURCE,
                        source,
                        "keep the dedicated etcd: a tenant in a shared datastore cannot have spec.pki.authorities.etcd, and that field is immutable");
            }
        });
    }

    /**
     * Throws unless the spec names the datastore that has the tenant's data, as its datastore or as the source of a move.
     *
     * @param mayKeepSource whether {@code moveFrom} may be left over from an earlier move
     */
    public static void requireLocation(TenantControlPlane spec, String location, boolean mayKeepSource) {
        Optional<String> source = spec.dataStore().moveFrom();
        boolean stays = Stores.of(spec).equals(location);
        if (source.isEmpty() && !stays) {
            throw new InvalidSpecException(Problem.of(
                    "Immutable",
                    NAME,
                    spec.dataStore().name().orElse("(unset)"),
                    "use %s, or also set %s to %s, which moves the tenant's data"
                            .formatted(Stores.isDedicated(location) ? "(unset)" : location, SOURCE, location)));
        }
        if (source.filter(store -> !store.equals(location)).isPresent() && !(stays && mayKeepSource)) {
            throw new InvalidSpecException(Problem.of(
                    "MoveFromOtherStore",
                    SOURCE,
                    source.get(),
                    (stays ? "leave it out" : "use " + location) + ": the tenant's data is in "
                            + Stores.describe(location)));
        }
    }

    /**
     * Throws if the new custom resource of a retained tenant names another datastore than the one that has the data. Its CRD
     * regards that name as the data's location, and so refuses the edits that {@link #requireLocation} suggests.
     */
    public static void requireRetainedLocation(TenantControlPlane spec, String location) {
        if (spec.dataStore().moveFrom().isEmpty() && !Stores.of(spec).equals(location)) {
            throw new InvalidSpecException(Problem.of(
                    "Immutable",
                    NAME,
                    spec.dataStore().name().orElse("(unset)"),
                    "the retained data is in %s: delete this TenantControlPlane with deletionPolicy Retain, and create it again with that datastore"
                            .formatted(Stores.describe(location))));
        }
    }
}
