package io.hcp.testbed.simulation;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.testbed.fake.UnderWorld;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/** Updates of the tenant that each add a label of their own, so that a lost update is visible. */
final class LabelUpdates {
    private final UnderWorld world;
    private final Trace trace;

    /** The uid of the custom resource that each acknowledged update has read, by the update's label. */
    private final Map<String, String> acknowledged = new TreeMap<>();

    private int updates;

    LabelUpdates(UnderWorld world, Trace trace) {
        this.world = world;
        this.trace = trace;
    }

    /** Updates through the library or an {@code OperatorClient}. Half of the updates also roll the pods. */
    String update(SimulatedProcess process, Random choice) {
        int number = ++updates;
        String label = "update-" + number;
        boolean rolls = choice.nextBoolean();
        boolean byClient = choice.nextInt(3) == 0;
        AtomicReference<Optional<String>> uid = new AtomicReference<>(Optional.empty());
        UnaryOperator<TenantControlPlane> change = spec -> {
            uid.set(tenant().flatMap(ClusterObject::uid));
            TenantControlPlane labelled = spec.withLabel(label, "");
            return rolls
                    ? labelled.withNetworkProfile(network -> network.addCertSan(label + ".example.com"))
                    : labelled;
        };
        process.call(hcp -> {
            if (byClient) {
                process.client().get(Platform.NAME).ifPresent(handle -> handle.update(change));
            } else {
                var _ = hcp.update(Platform.NAME, change);
            }
            Objects.requireNonNull(uid.get()).ifPresent(read -> {
                trace.occurred("update acknowledged");
                acknowledged.put(label, read);
            });
        });
        return label + (byClient ? " by a client" : "") + (rolls ? " with a new name" : "");
    }

    private Optional<ClusterObject> tenant() {
        return Optional.ofNullable(world.objects().get(Kind.TENANT + " " + Platform.NAME));
    }

    /** Checks that the custom resource has the labels of its updates. A restored older copy may lack them. */
    void requireNoneLost(History history) {
        if (history.has(History.Action.OLDER_COPY)) {
            return;
        }
        tenant().ifPresent(tenant -> acknowledged.forEach((label, uid) -> Violation.require(
                !tenant.uid().equals(Optional.of(uid)) || tenant.label(label).isPresent(),
                "an acknowledged update is never lost",
                () -> label)));
    }
}
