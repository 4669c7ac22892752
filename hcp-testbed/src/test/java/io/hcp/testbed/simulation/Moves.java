package io.hcp.testbed.simulation;

import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.spec.value.Stores;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;

/** Requests, cancels and confirms moves between a dedicated etcd, a shared etcd and PostgreSQL. */
record Moves(Administrator administrator, Platform platform, Model model, History.Store kind) {
    private static final List<String> STORES =
            List.of(DataStoreProfile.DEDICATED_ETCD, Platform.STORE, Platform.OTHER_STORE);

    /** The refusals that last until the user changes {@code dataStore}. A move that is merely stuck matches none. */
    private static final Pattern REFUSED = Pattern.compile(
            "the move to .* has failed|encrypted with KMS, and|would go backwards|while its Kubernetes version changes"
                    + "|while its keys are rotated|cancel their moves|spec\\.dataStore\\.(name|moveFrom) is \"");

    private static final Pattern RETAINED =
            Pattern.compile("the retained data is in (?:datastore \"([a-z]+)\"|the dedicated etcd): delete");

    String request(SimulatedProcess process, Random choice) {
        return request(process, History.oneOf(STORES, choice), choice);
    }

    String request(SimulatedProcess process, String target, Random choice) {
        Optional<String> location = location().filter(any -> kind != History.Store.ADOPTED);
        if (location.isEmpty()) {
            return Actions.NOTHING;
        }
        administrator.apply(platform.store(Platform.OTHER_STORE));

        platform.move(location.get(), target);
        TenantControlPlane spec = platform.tenant();
        boolean byCall = choice.nextBoolean();
        if (byCall) {
            process.call(hcp -> hcp.apply(spec));
        } else {
            administrator.apply(spec);
        }
        return location.get() + " to " + target + (byCall ? " by a call" : " by kubectl");
    }

    /** Makes Git name the datastore from which the tenant last served, if a custom resource without a record does not. */
    Optional<String> correctLocation(ClusterObject tenant) {
        String actual = model.dataStore();
        String named = DataLocation.source(tenant).orElse(DataLocation.desired(tenant));
        if (named.equals(actual)
                || DataLocation.stored(tenant).isPresent()
                || !administrator.acceptsDataStore(Stores.at(platform.tenant(), actual))) {
            return Optional.empty();
        }
        platform.move(actual, actual);
        return Optional.of("name datastore " + actual);
    }

    /** Makes Git name the datastore that has the data, if the CRD or the status refuses what it says. */
    Optional<String> followRemedy() {
        return recreate().or(this::stay);
    }

    private Optional<String> recreate() {
        return model.tenant()
                .flatMap(tenant -> RETAINED.matcher(Remedies.problem(tenant))
                        .results()
                        .findFirst()
                        .map(found -> {
                            String location =
                                    Objects.requireNonNullElse(found.group(1), DataStoreProfile.DEDICATED_ETCD);
                            platform.move(location, location);
                            administrator.update(tenant.with("Retain", "spec", "lifecycle", "deletionPolicy"));
                            administrator.world().destroy(Model.TENANT);
                            return "create the tenant again in " + location;
                        }));
    }

    private Optional<String> stay() {
        boolean isRefused = !administrator.acceptsDataStore(platform.tenant())
                || model.tenant()
                        .map(Remedies::problem)
                        .filter(REFUSED.asPredicate())
                        .isPresent();
        return location()
                .filter(any -> isRefused && kind != History.Store.ADOPTED)
                .map(location -> {
                    platform.move(location, location);
                    return "stay in " + location;
                });
    }

    private Optional<String> location() {
        return model.tenant().map(tenant -> DataLocation.of(tenant).store());
    }
}
