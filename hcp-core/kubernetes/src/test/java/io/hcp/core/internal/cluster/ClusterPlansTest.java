package io.hcp.core.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.etcd.EtcdConnector;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.fixture.Goldens;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.blueprint.Ports;
import io.hcp.core.internal.blueprint.StoreAddress;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.pki.CaPresence;
import io.hcp.core.internal.cluster.plan.NodeRepairs;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant;
import io.hcp.core.internal.cluster.plan.TenantContent;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.provisioning.RequestedChanges;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.render.ClientEndpoint;
import io.hcp.core.internal.cluster.render.DesiredObjects;
import io.hcp.core.internal.cluster.render.ObjectRenderer;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.rollout.FailedChanges;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.core.internal.plan.StoreState;
import io.hcp.core.internal.spec.ClusterDefaults;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.step.StepPlan;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.RenewalPolicy;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Tests the plans of the kubernetes backend, including their text. */
class ClusterPlansTest {
    private static final TenantControlPlane ACME = ClusterDefaults.resolve(
            TenantControlPlane.builder()
                    .name("acme")
                    .kubernetesVersion("1.35.4")
                    .tenantId("b23456789bcdfghj")
                    .networkProfile(n -> n.address("192.0.2.7"))
                    .build(),
            Optional.empty());
    private static final TenantControlPlane SHARING = ClusterDefaults.resolve(
            TenantControlPlane.builder()
                    .name("acme")
                    .kubernetesVersion("1.35.4")
                    .tenantId("b23456789bcdfghj")
                    .networkProfile(n -> n.address("192.0.2.7"))
                    .dataStore(d -> d.name("shared"))
                    .build(),
            Optional.empty());
    private static final ObjectRenderer RENDERER = new ObjectRenderer(
            new TenantNames("tenants", "acme"),
            Optional.of(ClusterObject.named(Kind.TENANT, "tenants", "acme").with("uid-1", "metadata", "uid")));

    private static final VolumeClaims VOLUMES =
            new VolumeClaims(Map.of("data-acme-etcd-0", "uid-2"), List.of(), List.of("uid-2"));

    /** Any request fails the test: planners work on observations alone. */
    private static final TenantPlanning PLANNING = new TenantFeatures(new TenantBase(
                    new TenantNamespace(
                            unreachable(UnderCluster.class),
                            Time.system(),
                            new Random(1),
                            RenewalPolicy.DEFAULT,
                            new FailedChanges(Time.system())),
                    "acme"))
            .planning;

    private static <T> T unreachable(Class<T> gateway) {
        return gateway.cast(Proxy.newProxyInstance(
                gateway.getClassLoader(),
                new Class<?>[] {gateway},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "namespace" -> "tenants";
                    case "objects", "pods", "endpoints" -> unreachable(method.getReturnType());
                    case "connectors" ->
                        new Connectors(Optional.of(unreachable(EtcdConnector.class)), Optional.empty());
                    default -> throw new AssertionError("a planner called " + method);
                }));
    }

    private static StepPlan<ClusterStep> planApply(
            TenantControlPlane spec, Optional<DesiredObjects> desired, ObservedClusterTenant observed) {
        return PLANNING.provisioner()
                .planner()
                .plan(PlanKind.APPLY, new ClusterPlanBuilder(spec, desired, observed), RequestedChanges.NONE);
    }

    private static Optional<StoreAddress> store(TenantControlPlane tenant) {
        return tenant.dataStore()
                .name()
                .map(name -> new StoreAddress(List.of("https://10.0.0.5:2379"), "authorities of the members", false));
    }

    private static TenantRecord served(TenantControlPlane tenant) {
        return new TenantRecord(
                tenant,
                Ports.UNASSIGNED,
                EncryptionState.NONE,
                Blueprint.RENDER_REVISION,
                Optional.of(tenant.kubernetesVersion()),
                true,
                Optional.of(new ClientEndpoint(tenant).url().toString()),
                false);
    }

    /** Returns the observed state of a healthy tenant that matches its spec. */
    private static ObservedClusterTenant well(TenantControlPlane tenant) {
        Map<String, ClusterObject> live = new TreeMap<>();
        DesiredObjects desired = RENDERER.desired(served(tenant), store(tenant));
        desired.all().forEach(object -> live.put(object.id(), object));
        ClusterObject service = desired.services()
                .get(0)
                .with(List.of(Map.of("ip", "192.0.2.7")), "status", "loadBalancer", "ingress")
                .with("10.96.0.9", "spec", "clusterIP");
        live.put(service.id(), service);
        return observed(Optional.of(served(tenant)), live);
    }

    private static ObservedClusterTenant observed(Optional<TenantRecord> record, Map<String, ClusterObject> live) {
        boolean there = record.isPresent();
        return new ObservedClusterTenant(
                record,
                there,
                false,
                Optional.empty(),
                there ? CaPresence.PRESENT : CaPresence.ABSENT,
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                there ? VOLUMES : VolumeClaims.NONE,
                live,
                List.of(),
                false,
                Map.of(),
                TenantContent.WELL,
                Optional.empty(),
                false,
                Map.of(),
                Served.UNKNOWN,
                NodeRepairs.NONE);
    }

    private static Plan plan(TenantControlPlane desired, ObservedClusterTenant observed) {
        return planApply(
                        desired,
                        Optional.of(RENDERER.desired(TenantRecord.planned(desired, observed.record()), store(desired))),
                        observed)
                .plan();
    }

    private static ObservedClusterTenant with(
            ObservedClusterTenant before, Function<Map<String, ClusterObject>, Map<String, ClusterObject>> change) {
        return observed(before.record(), change.apply(new TreeMap<>(before.live())));
    }

    private static void assertGolden(String name, Plan plan) {
        Goldens.assertMatches(ClusterPlansTest.class, "plan-" + name, plan.toString());
    }

    @Test
    void apply_new_makesEverything() {
        TenantControlPlane unexposed =
                ACME.withNetworkProfile(ACME.networkProfile().withAddress(Optional.empty()));
        assertGolden(
                "new",
                planApply(unexposed, Optional.empty(), observed(Optional.empty(), Map.of()))
                        .plan());
    }

    @Test
    void apply_asItIs_isEmpty() {
        assertThat(plan(ACME, well(ACME)).isEmpty()).isTrue();
    }

    @Test
    void apply_version_rollsWithoutGap() {
        TenantControlPlane desired = ACME.withKubernetesVersion("1.36.3");
        Plan plan = plan(desired, well(ACME));
        assertGolden("version", plan);
        assertThat(plan.irreversible()).containsExactly("stored objects cannot be downgraded to 1.35.4");
    }

    @Test
    void apply_flag_rollsTheControlPlaneAlone() {
        Plan plan = plan(
                ACME.withControlPlane(
                        c -> c.scheduler(ACME.controlPlane().scheduler().withExtraArgs(Map.of("v", "4")))),
                well(ACME));
        assertGolden("flag", plan);
        assertThat(plan.apiGap()).isZero();
    }

    @Test
    void apply_etcdOfOneMember_reportsTheGap() {
        TenantControlPlane desired =
                ACME.withDataStore(d -> d.etcd(ACME.dataStore().etcd().withSnapshotCount(5_000L)));
        Plan plan = plan(desired, well(ACME));
        assertGolden("etcd", plan);
        assertThat(plan.apiGap()).isPositive();
    }

    @Test
    void apply_etcdOfThreeMembers_hasNoGap() {
        TenantControlPlane three =
                ACME.withDataStore(d -> d.etcd(ACME.dataStore().etcd().withMembers(3)));
        TenantControlPlane desired =
                three.withDataStore(d -> d.etcd(three.dataStore().etcd().withSnapshotCount(5_000L)));
        assertThat(plan(desired, well(three)).apiGap()).isEqualTo(Duration.ZERO);
    }

    @Test
    void apply_replicas_isARepairWithoutGap() {
        Plan plan = plan(ACME.withControlPlane(c -> c.replicas(3)), well(ACME));
        assertGolden("replicas", plan);
        assertThat(plan.apiGap()).isZero();
    }

    @Test
    void reconcile_driftedObjects_areRepaired() {
        ObservedClusterTenant drifted = with(well(ACME), live -> {
            live.remove("Service acme-etcd");
            live.computeIfPresent("Deployment acme", (id, object) -> object.with(0, "spec", "replicas"));
            return live;
        });
        assertGolden("drift", plan(ACME, drifted));
    }

    @Test
    void apply_casGone_isBlocked() {
        ObservedClusterTenant well = well(ACME);
        ObservedClusterTenant gone = new ObservedClusterTenant(
                well.record(),
                true,
                false,
                Optional.empty(),
                CaPresence.PARTIAL,
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                VOLUMES,
                well.live(),
                List.of(),
                false,
                Map.of(),
                TenantContent.WELL,
                Optional.empty(),
                false,
                Map.of(),
                Served.UNKNOWN,
                NodeRepairs.NONE);
        assertThat(plan(ACME, gone).obstacles())
                .extracting(Obstacle::problem)
                .containsExactly("the CA Secrets of tenant \"acme\" are missing, but its datastore exists");
    }

    @Test
    void apply_recordLost_isBlocked() {
        ObservedClusterTenant lost = new ObservedClusterTenant(
                Optional.of(TenantRecord.of(ACME, Ports.UNASSIGNED).withEncryption(EncryptionState.NONE)),
                false,
                true,
                Optional.empty(),
                CaPresence.PRESENT,
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                VOLUMES,
                Map.of(),
                List.of(),
                false,
                Map.of(),
                TenantContent.WELL,
                Optional.empty(),
                false,
                Map.of(),
                Served.UNKNOWN,
                NodeRepairs.NONE);
        assertThat(plan(ACME, lost).obstacles())
                .singleElement()
                .extracting(Obstacle::problem)
                .asString()
                .contains("hcp.io/record");
    }

    @Test
    void apply_dataOfAnother_isBlocked() {
        ObservedClusterTenant left = new ObservedClusterTenant(
                Optional.empty(),
                false,
                false,
                Optional.of("otherotherother"),
                CaPresence.PRESENT,
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                VOLUMES,
                Map.of(),
                List.of(),
                false,
                Map.of(),
                TenantContent.WELL,
                Optional.empty(),
                false,
                Map.of(),
                Served.UNKNOWN,
                NodeRepairs.NONE);
        assertThat(plan(ACME, left).obstacles())
                .singleElement()
                .extracting(Obstacle::remedy)
                .asString()
                .contains("otherotherother");
    }

    private static ObservedClusterTenant withVolumes(ObservedClusterTenant before, VolumeClaims volumes) {
        return new ObservedClusterTenant(
                before.record(),
                true,
                false,
                Optional.empty(),
                CaPresence.PRESENT,
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                volumes,
                before.live(),
                List.of(),
                false,
                Map.of(),
                TenantContent.WELL,
                Optional.empty(),
                false,
                Map.of(),
                Served.UNKNOWN,
                NodeRepairs.NONE);
    }

    @Test
    void apply_claimDeleted_blocksOnlyEtcdChanges() {
        ObservedClusterTenant deleted = withVolumes(
                well(ACME), new VolumeClaims(VOLUMES.uids(), List.of("data-acme-etcd-0"), VOLUMES.recorded()));
        TenantControlPlane roll =
                ACME.withDataStore(d -> d.etcd(ACME.dataStore().etcd().withSnapshotCount(5_000L)));

        assertThat(plan(roll, deleted).obstacles())
                .containsExactly(VolumeClaims.deleted("acme", List.of("data-acme-etcd-0")));
        assertThat(plan(ACME.withControlPlane(c -> c.replicas(3)), deleted).obstacles())
                .isEmpty();
        deleted = withVolumes(
                with(deleted, live -> {
                    live.remove("StatefulSet acme-etcd");
                    return live;
                }),
                deleted.volumes());
        assertThat(plan(ACME, deleted).obstacles()).hasSize(1);
    }

    @Test
    void delete_claimDeleted_isBlockedIfTheDataIsToStay() {
        VolumeClaims deleted = new VolumeClaims(VOLUMES.uids(), List.of("data-acme-etcd-0"), List.of());
        TenantControlPlane kept = ACME.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN));

        assertThat(PLANNING.deletion()
                        .plan(kept, withVolumes(well(kept), deleted))
                        .plan()
                        .obstacles())
                .containsExactly(VolumeClaims.deleted("acme", List.of("data-acme-etcd-0")));
        assertThat(PLANNING.deletion()
                        .plan(ACME, withVolumes(well(ACME), deleted))
                        .plan()
                        .obstacles())
                .isEmpty();
    }

    @Test
    void apply_claimsMadeAnew_isBlockedUnlessMostAreKnown() {
        Map<String, String> uids =
                Map.of("data-acme-etcd-0", "uid-2", "data-acme-etcd-1", "uid-3", "data-acme-etcd-2", "uid-4");
        ObservedClusterTenant anew = withVolumes(well(ACME), new VolumeClaims(uids, List.of(), List.of("uid-1")));

        assertThat(plan(ACME, anew).obstacles()).singleElement().satisfies(obstacle -> {
            assertThat(obstacle.problem())
                    .isEqualTo(
                            "the volumes of tenant \"acme\" are missing, and with them all of the tenant's data;"
                                    + " they were replaced by new volumes: data-acme-etcd-0, data-acme-etcd-1, data-acme-etcd-2");
            assertThat(obstacle.remedy()).contains("kubectl patch tcp acme --subresource=status");
        });
        assertThat(plan(ACME, withVolumes(anew, new VolumeClaims(uids, List.of(), List.of("uid-1", "uid-3"))))
                        .obstacles())
                .singleElement()
                .satisfies(obstacle -> assertThat(obstacle.problem())
                        .startsWith("only data-acme-etcd-1 of the 3 volumes of tenant \"acme\" is left"));
        for (List<String> noted : List.of(List.of("uid-1", "uid-3", "uid-4"), List.<String>of())) {
            assertThat(plan(ACME, withVolumes(anew, new VolumeClaims(uids, List.of(), noted)))
                            .obstacles())
                    .isEmpty();
        }
    }

    @Test
    void apply_fieldTakenOutOfATemplate_isARoll() {
        Map<String, Object> applied = Map.of(
                "f:spec", Map.of("f:template", Map.of("f:spec", Map.of("f:nodeSelector", Map.of("f:disk", Map.of())))));
        Map<String, Object> entry = Map.of("manager", "hcp", "operation", "Apply", "fieldsV1", applied);
        ObservedClusterTenant selected = with(well(ACME), live -> {
            live.computeIfPresent(
                    "Deployment acme", (id, object) -> object.with(List.of(entry), "metadata", "managedFields"));
            return live;
        });
        assertThat(plan(ACME, selected).steps())
                .filteredOn(step -> step.id().equals("roll control plane"))
                .singleElement()
                .extracting(PlanStep::reason)
                .isEqualTo("differs in spec.template.spec.nodeSelector");
    }

    @Test
    void apply_addressLost_isExposedAgain() {
        ObservedClusterTenant lost = with(well(ACME), live -> {
            live.computeIfPresent("Service acme", (id, object) -> object.with(null, "status"));
            return live;
        });
        assertThat(plan(ACME, lost).steps())
                .extracting(PlanStep::reason)
                .first()
                .isEqualTo("the Service has lost address 192.0.2.7");
    }

    @Test
    void apply_endpointNeverPublished_isPublished() {
        TenantRecord never = TenantRecord.of(ACME, Ports.UNASSIGNED).asServed().asBootstrapped();
        ObservedClusterTenant killed = observed(Optional.of(never), well(ACME).live());
        assertThat(plan(ACME, killed).steps())
                .extracting(PlanStep::id)
                .containsExactly("publish endpoint", "await readiness");
    }

    @Test
    void apply_otherExposureAtTheSameAddress_isBlocked() {
        TenantControlPlane desired =
                ACME.withNetworkProfile(ACME.networkProfile().withExposure(ExposureType.NODE_PORT));
        assertThat(plan(desired, well(ACME)).obstacles())
                .extracting(Obstacle::problem)
                .containsExactly("tenant \"acme\" uses 192.0.2.7, an address of exposure LoadBalancer,"
                        + " and would not be reachable there with exposure NodePort");
    }

    @Test
    void apply_otherClusterIp_isBlocked() {
        TenantControlPlane desired = ACME.withNetworkProfile(
                ACME.networkProfile().withExposure(ExposureType.CLUSTER_IP).withAddress(IpAddress.parse("10.96.0.10")));
        assertThat(plan(desired, well(ACME)).obstacles())
                .extracting(Obstacle::problem)
                .containsExactly(
                        "the Service of tenant \"acme\" has clusterIP 10.96.0.9, which cannot be changed to 10.96.0.10");
    }

    /** Returns a healthy tenant on a shared datastore, with the given state of its data there. */
    private static ObservedClusterTenant sharing(StoreState part) {
        ObservedClusterTenant well = well(SHARING);
        return new ObservedClusterTenant(
                well.record(),
                true,
                false,
                Optional.empty(),
                CaPresence.PRESENT,
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                VolumeClaims.NONE,
                well.live(),
                List.of(),
                false,
                Map.of(),
                TenantContent.WELL,
                Optional.of(part),
                false,
                Map.of(),
                Served.UNKNOWN,
                NodeRepairs.NONE);
    }

    @Test
    void apply_sharing_admitsBeforeAnythingRuns() {
        assertThat(plan(SHARING, sharing(new StoreState("shared", true, true, true)))
                        .isEmpty())
                .isTrue();
        assertGolden("admit", plan(SHARING, sharing(new StoreState("shared", false, true, true))));
    }

    @Test
    void apply_sharingWithoutItsData_isBlocked() {
        assertThat(plan(SHARING, sharing(new StoreState("shared", true, false, true)))
                        .obstacles())
                .extracting(Obstacle::problem)
                .containsExactly("datastore \"shared\" no longer has the data of tenant \"acme\"");
    }

    @Test
    void delete_sharing_wipesOnceNothingRuns() {
        assertGolden(
                "delete-sharing",
                PLANNING.deletion()
                        .plan(SHARING, sharing(new StoreState("shared", true, true, true)))
                        .plan());
    }

    @Test
    void delete_running_stopsClientsFirst() {
        assertGolden("delete", PLANNING.deletion().plan(ACME, well(ACME)).plan());
    }
}
