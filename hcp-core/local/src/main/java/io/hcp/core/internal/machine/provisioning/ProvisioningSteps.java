package io.hcp.core.internal.machine.provisioning;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.Machine;
import io.hcp.core.internal.gateway.TenantGateways;
import io.hcp.core.internal.machine.state.MachineAddons;
import io.hcp.core.internal.machine.state.MachineBlueprint;
import io.hcp.core.internal.machine.state.Observation;
import io.hcp.core.internal.machine.state.RecordEditor;
import io.hcp.core.internal.machine.state.RecoveredEncryption;
import io.hcp.core.internal.machine.state.TenantData;
import io.hcp.core.internal.machine.step.LocalStep;
import io.hcp.core.internal.machine.step.StepContext;
import io.hcp.core.internal.plan.Irreversible;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.sharing.StoreUsers;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.Authority;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The steps that write a tenant's {@code tenant.yaml}, certificates, keys and add-ons. */
public record ProvisioningSteps(Machine machine, TenantGateways gateways, RecordEditor records, Time time) {
    LocalStep bringBack() {
        return LocalStep.of(StepTitles.BRING_BACK, Duration.ofMillis(100), context -> {
            String id = context.desired().tenantId().orElseThrow();
            gateways.storage().bringBack(context.lease(), id);
            return "data of tenant id " + id;
        });
    }

    /**
     * Stores the spec and the ports in {@code tenant.yaml}. If that file was lost but the tenant's data still exists,
     * the new file marks the tenant as bootstrapped and lists the existing encryption keys.
     */
    LocalStep record() {
        return record(context -> {
            boolean replaces = context.from().isEmpty()
                    && gateways.certificates().exist()
                    && new Observation(gateways, machine, time).isDatastorePresent(context.desired());
            RecoveredEncryption encryption = new RecoveredEncryption(gateways.encryptionKeys());
            return replaces ? next -> encryption.addTo(next).asBootstrapped() : UnaryOperator.identity();
        });
    }

    /** Stores the spec and the ports in {@code tenant.yaml}, and applies {@code change} in the same write. */
    public LocalStep record(Function<StepContext, UnaryOperator<TenantRecord>> change) {
        return LocalStep.of(StepTitles.RECORD, Duration.ofMillis(100), context -> {
            TenantControlPlane desired = context.desired();
            StoreUsers users = RecordEditor.storeUsers(machine);
            new TenantPorts(machine.ports(), gateways.records(), context.lease())
                    .record(
                            desired,
                            context.from(),
                            change.apply(context),
                            () -> users.requireRoom(machine.dataStores(), desired));
            return "ports " + records.require().ports().asList();
        });
    }

    LocalStep createCertificates() {
        return LocalStep.of("create certificates", Duration.ofSeconds(1), context -> {
            gateways.certificates().create(context.lease(), records.require().spec());
            return describeClusterCa(gateways);
        });
    }

    public static String describeClusterCa(TenantGateways gateways) {
        return "cluster CA "
                + gateways.certificates()
                        .load()
                        .authority(Authority.CLUSTER)
                        .certificate()
                        .getSerialNumber()
                        .toString(16);
    }

    public LocalStep reissueCertificates() {
        return LocalStep.of("reissue certificates", Duration.ofMillis(500), context -> {
            TenantControlPlane spec = records.require().spec();
            List<String> outdated = gateways.certificates().outdated(spec);
            gateways.certificates().reissue(context.lease(), spec);
            return outdated.isEmpty() ? "all certificates were up to date" : "issued " + String.join(", ", outdated);
        });
    }

    /**
     * Creates an encryption key. The key file is written before the key is listed in {@code tenant.yaml}, because a
     * listed key without a file is treated as lost.
     */
    public LocalStep createKey() {
        return LocalStep.of(StepTitles.CREATE_KEY, Duration.ofMillis(100), context -> createKeys(context.lease()))
                .withIrreversible(Optional.of(Irreversible.ENCRYPTION));
    }

    private String createKeys(Lease lease) {
        TenantRecord stored = records.require();
        EncryptionState next =
                stored.encryption().with(stored.spec().kubernetes().encryptionAtRest());
        List<String> fresh = next.keys().stream()
                .filter(key -> !stored.encryption().keys().contains(key))
                .toList();
        fresh.forEach(key -> gateways.encryptionKeys().create(lease, key));
        records.edit(lease, record -> record.withEncryption(next));
        return "key " + next.keys().getLast() + " for " + String.join(", ", next.resources());
    }

    /** Gives the tenant access to its part of a shared datastore. */
    public LocalStep admit() {
        return LocalStep.of(
                StepTitles.ADMIT,
                Duration.ofMillis(500),
                context -> part(context).admit());
    }

    LocalStep revokeLogins() {
        return LocalStep.of(
                StepTitles.REVOKE_LOGINS,
                Duration.ofMillis(500),
                context -> part(context).revokeFormerLogins());
    }

    LocalStep reclaimSpace() {
        return LocalStep.of(
                StepTitles.RECLAIM_SPACE,
                Duration.ofSeconds(5),
                context -> new TenantData(machine, gateways, records.require(), time).relieve());
    }

    /** Writes the bootstrap RBAC, and the objects that kubeadm reads. */
    public LocalStep bootstrap() {
        return LocalStep.of(StepTitles.BOOTSTRAP, Duration.ofSeconds(1), context -> {
            URI apiServer = MachineBlueprint.apiServer(records.require(), gateways.layout());
            gateways.api().bootstrap(context.lease(), apiServer);
            addons().writeJoining();
            records.edit(context.lease(), TenantRecord::asBootstrapped);
            return "at " + apiServer;
        });
    }

    public LocalStep writeAddons() {
        return LocalStep.of(MachineAddons.STEP_ID, Duration.ofSeconds(1), context -> addons().write(context.lease()));
    }

    private StorePart part(StepContext context) {
        return StorePart.of(machine.dataStores(), context.desired()).orElseThrow();
    }

    private MachineAddons addons() {
        return new MachineAddons(gateways, machine.dataStores(), records, time);
    }
}
