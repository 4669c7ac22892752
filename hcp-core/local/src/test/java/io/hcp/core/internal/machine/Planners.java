package io.hcp.core.internal.machine;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.TenantLayout;
import io.hcp.core.internal.gateway.Certificates;
import io.hcp.core.internal.gateway.EncryptionKeys;
import io.hcp.core.internal.gateway.Journal;
import io.hcp.core.internal.gateway.Machine;
import io.hcp.core.internal.gateway.Processes;
import io.hcp.core.internal.gateway.Records;
import io.hcp.core.internal.gateway.Storage;
import io.hcp.core.internal.gateway.TenantApi;
import io.hcp.core.internal.gateway.TenantGateways;
import io.hcp.core.internal.machine.deletion.DeletionPlanner;
import io.hcp.core.internal.machine.deletion.DeletionSteps;
import io.hcp.core.internal.machine.process.ProcessSteps;
import io.hcp.core.internal.machine.provisioning.ProvisioningPlanner;
import io.hcp.core.internal.machine.provisioning.ProvisioningSteps;
import io.hcp.core.internal.machine.snapshot.MachineSnapshots;
import io.hcp.core.internal.machine.state.ObservedMachineTenant;
import io.hcp.core.internal.machine.state.RecordEditor;
import io.hcp.core.internal.time.Time;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Runs the planners with collaborators that fail on any call, which shows that planning does no I/O. */
final class Planners {
    private static final Machine MACHINE = failing(Machine.class);
    private static final Time TIME = failing(Time.class);
    private static final TenantGateways GATEWAYS = new TenantGateways(
            new TenantLayout(Path.of("/data/tenants/acme")),
            failing(Records.class),
            failing(Journal.class),
            failing(Storage.class),
            failing(Certificates.class),
            failing(EncryptionKeys.class),
            failing(Processes.class),
            failing(TenantApi.class));
    private static final RecordEditor RECORDS = new RecordEditor("acme", "test", GATEWAYS.records());
    private static final ProcessSteps PROCESSES = new ProcessSteps(MACHINE, GATEWAYS, RECORDS, TIME);

    private Planners() {}

    static Plan apply(PlanKind kind, TenantControlPlane desired, Blueprint blueprint, ObservedMachineTenant observed) {
        ProvisioningSteps steps = new ProvisioningSteps(MACHINE, GATEWAYS, RECORDS, TIME);
        return new ProvisioningPlanner(steps, PROCESSES, desired, blueprint, observed)
                .plan(kind, Instant.EPOCH)
                .plan();
    }

    static Plan delete(TenantControlPlane spec, ObservedMachineTenant observed) {
        MachineSnapshots snapshots = new MachineSnapshots(
                GATEWAYS, MACHINE, RECORDS, TIME, failing(RandomGenerator.class), Optional.empty());
        DeletionSteps steps = new DeletionSteps(MACHINE, GATEWAYS, RECORDS, snapshots);
        return new DeletionPlanner(steps, PROCESSES, spec, observed).plan().plan();
    }

    private static <T> T failing(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                Planners.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    throw new AssertionError("a planner called " + method);
                }));
    }
}
