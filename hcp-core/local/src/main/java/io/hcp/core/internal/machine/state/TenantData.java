package io.hcp.core.internal.machine.state;

import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdIdentity;
import io.hcp.api.model.Component;
import io.hcp.api.model.Quantity;
import io.hcp.core.internal.blueprint.HealthCheck;
import io.hcp.core.internal.datastore.EtcdSpace;
import io.hcp.core.internal.gateway.Machine;
import io.hcp.core.internal.gateway.TenantGateways;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.snapshot.KeySpace;
import io.hcp.core.internal.snapshot.SnapshotHead;
import io.hcp.core.internal.snapshot.SnapshotReader;
import io.hcp.core.internal.snapshot.TenantKeys;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.value.EtcdQuota;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.Authority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.Credential;
import io.hcp.pki.TenantPki;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accesses the data that a tenant's API server stored, in a dedicated etcd or in the tenant's part of a shared
 * datastore.
 */
public record TenantData(Machine machine, TenantGateways gateways, TenantRecord tenant, Time time) {
    private static final Logger LOG = LoggerFactory.getLogger(TenantData.class);
    private static final String USER = "hcp-maintainer";
    private static final Duration CREDENTIAL_VALIDITY = Duration.ofHours(1);

    /** The timeout for calls that may trigger an etcd compaction. A compaction takes seconds for every 100,000 keys. */
    private static final Duration COMPACTION = Duration.ofMinutes(5);

    private <T, E extends Exception> T with(StorePart.Work<T, E> work) throws E {
        Optional<StorePart> part = StorePart.of(machine.dataStores(), tenant.spec());
        if (part.isPresent()) {
            return part.get().keys(work);
        }
        try (EtcdClient etcd = connect(dedicatedEtcd().withLimit(COMPACTION))) {
            return work.with(new TenantKeys(etcd.keys(), KeySpace.DEDICATED));
        }
    }

    private HealthCheck etcd() {
        return new MachineBlueprint(gateways.layout(), machine.dataStores())
                .of(tenant, Component.ETCD)
                .health();
    }

    /**
     * Returns the connection details for the dedicated etcd, with a newly issued, short-lived client certificate. A
     * dedicated etcd grants full access to any certificate that its CA signed.
     */
    private EtcdAddress dedicatedEtcd() {
        TenantPki pki = gateways.certificates().load();
        Credential credential = pki.authority(Authority.ETCD)
                .issue(CertificateTemplate.client(USER, CREDENTIAL_VALIDITY), time.clock());
        return EtcdAddress.of(
                List.of(etcd().url("")),
                pki.trustBundle(Authority.ETCD),
                new EtcdIdentity(credential.certificatePem(), credential.keyPem()));
    }

    private EtcdClient connect(EtcdAddress address) {
        return machine.dataStores().connect(address);
    }

    /** Returns the space usage of the dedicated etcd. Empty if the tenant has none, or the usage cannot be read. */
    Optional<EtcdSpace> space() {
        return space(() -> true);
    }

    /** Returns the space usage of the dedicated etcd, only if it is full and rejects writes. */
    Optional<EtcdSpace> shortage() {
        return space(() -> gateways.api().isFull(etcd())).filter(EtcdSpace::full);
    }

    private Optional<EtcdSpace> space(BooleanSupplier matters) {
        boolean runs =
                gateways.processes().running().stream().anyMatch(process -> process.component() == Component.ETCD);
        try {
            if (!runs || !tenant.bootstrapped() || !matters.getAsBoolean()) {
                return Optional.empty();
            }
            EtcdAddress address = dedicatedEtcd();
            try (EtcdClient etcd = connect(address)) {
                return Optional.of(EtcdSpace.of(etcd, address.endpoints(), quota()));
            }
        } catch (HcpException e) {
            LOG.debug(
                    "could not read the etcd space usage of tenant {}",
                    tenant.spec().name(),
                    e);
            return Optional.empty();
        }
    }

    private Quantity quota() {
        return EtcdQuota.of(tenant.spec().dataStore().etcd());
    }

    /** Reclaims space in the dedicated etcd, and returns a description of the resulting usage. */
    public String relieve() {
        EtcdAddress address = dedicatedEtcd();
        try (EtcdClient etcd = connect(address.withLimit(COMPACTION))) {
            return EtcdSpace.relieve(etcd, address.endpoints(), quota(), time)
                    .condition(false)
                    .message();
        }
    }

    /** Writes a snapshot. */
    public TenantSnapshot write(
            LongFunction<SnapshotHead> head, Runnable confirm, String recipient, OutputStream target)
            throws IOException {
        return with(keys -> keys.write(head, confirm, recipient, target));
    }

    /** Returns the current revision. The next write gets a higher one. */
    public long revision() {
        return this.<Long, RuntimeException>with(TenantKeys::revision);
    }

    /** Throws if the datastore does not respond. */
    public void requireReachable() {
        revision();
    }

    /** Replaces all of the tenant's data with the snapshot's. */
    public String replace(SnapshotReader snapshot) {
        return this.<String, RuntimeException>with(keys -> keys.replace(snapshot, time.instant()));
    }
}
