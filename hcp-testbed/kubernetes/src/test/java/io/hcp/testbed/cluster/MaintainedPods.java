package io.hcp.testbed.cluster;

import io.hcp.api.Operation;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.HcpListener;
import io.hcp.api.progress.OperationState;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.ClusterBackend;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.maintain.Maintainer;
import io.hcp.core.internal.maintain.MaintenancePace;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;

/** Base class for tests with processes that reconcile simulated tenants in simulated time. */
public abstract class MaintainedPods {
    public static final Duration LIMIT = Duration.ofMinutes(30);
    public static final TenantControlPlane ACME = tenant("acme");
    protected static final MaintenancePace PACE =
            new MaintenancePace(4, 10, Duration.ofHours(8), Duration.ofMinutes(1), Duration.ofMillis(500));

    public final UnderWorld world;
    public final Queue<Instance> instances = new ArrayDeque<>();

    public MaintainedPods() {
        this(new UnderWorld());
    }

    public MaintainedPods(UnderWorld world) {
        this.world = world;
    }

    public static TenantControlPlane tenant(String name) {
        return TenantControlPlane.builder()
                .name(name)
                .kubernetesVersion("1.35.4")
                .build();
    }

    /** One JVM with a maintainer, whose reconciliations run on the test's thread. */
    public final class Instance {
        public final FakeUnderCluster cluster = world.open();
        final Queue<Runnable> polls = new ConcurrentLinkedQueue<>();
        public final List<Operation> begun = new CopyOnWriteArrayList<>();
        public final List<String> done = new CopyOnWriteArrayList<>();
        public final HostedControlPlanes hcp;
        public final Maintainer maintainer;

        public Instance() {
            ClusterBackend backend = new ClusterBackend(cluster, cluster.time(), new Random(1));
            hcp = HostedControlPlanes.on(backend, new HcpListener() {
                @Override
                public void operationStarted(Operation operation) {
                    begun.add(operation);
                }

                @Override
                public void operationEnded(String tenant, String operation, OperationState state) {
                    done.add(tenant + " " + state);
                }
            });
            maintainer = new Maintainer(backend.maintenance().orElseThrow(), hcp::reconcile, PACE, polls::add);
            instances.add(this);
        }

        public Instance start() {
            maintainer.start();
            return this;
        }

        /** Runs the reconciliations that are due. */
        void look() {
            for (Runnable onPoll = polls.poll(); onPoll != null; onPoll = polls.poll()) {
                onPoll.run();
            }
        }

        public void end() {
            maintainer.close();
            hcp.close();
        }
    }

    @AfterEach
    protected void end() {
        instances.stream().filter(instance -> !instance.cluster.isCrashed()).forEach(Instance::end);
    }

    protected Instance maintained() {
        return new Instance().start();
    }

    /** Advances the time, while all live instances do the work that is due. */
    protected void pass(Duration duration) {
        long end = world.time().nanoTime() + duration.toNanos();
        while (world.time().nanoTime() < end) {
            if (instances.stream().allMatch(instance -> instance.cluster.isCrashed())) {
                world.time().advance(Duration.ofNanos(end - world.time().nanoTime()));
            }
            for (Instance instance : instances) {
                if (!instance.cluster.isCrashed()) {
                    instance.cluster.pass(Duration.ofMillis(500));
                    instance.look();
                }
            }
        }
    }

    /** Like {@link #pass}, but in larger steps, for durations of hours. */
    protected void rest(Duration duration) {
        for (long passed = 0; passed < duration.toSeconds(); passed += 10) {
            world.time().advance(Duration.ofMillis(9_500));
            pass(Duration.ofMillis(500));
        }
    }

    protected Optional<ClusterObject> object(String id) {
        return Optional.ofNullable(world.objects().get(id));
    }

    /** Replaces an object, as {@code kubectl edit} would. */
    protected void replaceAsUser(ClusterObject edited) {
        try (FakeUnderCluster user = world.open()) {
            var _ = user.objects().replaceAsUser(edited);
        }
    }

    public static ClusterObject description(String name) {
        return ClusterObject.named(Kind.TENANT, "tenants", name).with("1.35.4", "spec", "kubernetes", "version");
    }

    protected String phase(String tenant) {
        return object("TenantControlPlane " + tenant)
                .flatMap(resource -> resource.text("status", "phase"))
                .orElse("");
    }
}
