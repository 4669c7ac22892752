package io.hcp.testbed.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.CertificateConfig;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.gateway.Records;
import io.hcp.core.internal.spec.SpecDefaults;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.pki.LeafDefinition;
import io.hcp.testbed.fake.TenantState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The expected state of one tenant, derived from the requests. Immutable.
 *
 * @param known the tenant, if it exists
 * @param aside retained tenants, by tenant id
 */
record TenantModel(Optional<Known> known, Map<String, Known> aside) {
    static final TenantModel NONE = new TenantModel(Optional.empty(), Map.of());

    /**
     * A tenant.
     *
     * @param submitted the spec as submitted
     * @param spec the spec with defaults resolved; has no id until one is observed
     * @param encryption the current and former encryption settings
     * @param authorities the identity of its CAs, once observed
     * @param keys the identities of its observed encryption keys
     */
    record Known(
            TenantControlPlane submitted,
            TenantControlPlane spec,
            EncryptionState encryption,
            Optional<String> authorities,
            Map<String, String> keys) {
        private static final IpAddress LOOPBACK = IpAddress.parse("127.0.0.1");
        private static final IpAddress LOOPBACK_V6 = IpAddress.parse("::1");

        static Known of(TenantControlPlane submitted, Optional<Known> before) {
            TenantControlPlane resolved = SpecDefaults.resolve(submitted, before.map(Known::spec));
            boolean v4 = resolved.networkProfile().serviceCidrs().get(0).isIpv4();
            return new Known(
                    submitted,
                    resolved.withNetworkProfile(n -> n.address(v4 ? LOOPBACK : LOOPBACK_V6)),
                    before.map(Known::encryption)
                            .orElse(EncryptionState.NONE)
                            .with(submitted.kubernetes().encryptionAtRest()),
                    before.flatMap(Known::authorities),
                    before.map(Known::keys).orElse(Map.of()));
        }

        /**
         * Returns a copy with the observed id, CAs and keys; fails if the CAs or keys differ from those observed
         * before.
         */
        Known seen(TenantState state) {
            TenantRecord record = state.record().map(Records.Stored::record).orElseThrow();
            authorities.ifPresent(identity -> assertThat(state.authorities()).contains(identity));
            assertThat(state.encryptionKeys()).containsAllEntriesOf(keys);
            return new Known(
                    submitted,
                    spec.withTenantId(record.spec().tenantId()),
                    encryption,
                    state.authorities(),
                    state.encryptionKeys());
        }

        boolean isDescribedBy(TenantRecord record) {
            TenantControlPlane stored = record.spec();
            return spec.withTenantId(spec.tenantId().or(stored::tenantId)).equals(stored);
        }

        /** Fails unless the state is complete and matches the spec. */
        void assertComplete(TenantState state) {
            TenantRecord record = state.record().map(Records.Stored::record).orElseThrow();
            assertThat(record.spec().withTenantId(spec.tenantId())).isEqualTo(spec);
            assertThat(record.encryption()).isEqualTo(encryption);
            assertThat(record.servedVersion()).contains(spec.kubernetesVersion());
            assertThat(record.bootstrapped()).isTrue();
            assertThat(record.deleting()).isFalse();
            assertThat(state.datastore()).isEqualTo(spec.dataStore().name().isEmpty());
            assertThat(state.roles()).hasSize(4);
            assertThat(state.authorities()).isPresent();
            assertThat(state.encryptionKeys().keySet()).containsAll(encryption.keys());
            for (LeafDefinition desired : CertificateConfig.definitions(record.spec())) {
                LeafDefinition issued = state.leaves().get(desired.path()).definition();
                assertThat(issued.algorithm()).isEqualTo(desired.algorithm());
                assertThat(issued.template().commonName())
                        .isEqualTo(desired.template().commonName());
                assertThat(issued.template().dnsNames())
                        .isEqualTo(desired.template().dnsNames());
                assertThat(issued.template().ipAddresses())
                        .isEqualTo(desired.template().ipAddresses());
            }
        }
    }

    TenantModel apply(TenantControlPlane submitted) {
        Optional<Known> before = known.or(() -> submitted.tenantId().map(aside::get));
        Map<String, Known> left = new HashMap<>(aside);
        if (known.isEmpty()) {
            submitted.tenantId().ifPresent(left::remove);
        }
        return new TenantModel(Optional.of(Known.of(submitted, before)), left);
    }

    /** Returns the model after an interrupted change is finished. */
    TenantModel reconcile() {
        return known.map(tenant -> apply(tenant.submitted())).orElse(this);
    }

    /** Returns the intermediate state in which retained data is recovered, but the new spec is not stored yet. */
    TenantModel bringBack(String id) {
        Map<String, Known> left = new HashMap<>(aside);
        Known back = left.remove(id);
        return new TenantModel(Optional.of(back), left);
    }

    /** A tenant that never had CAs is not retained. */
    TenantModel delete() {
        Map<String, Known> more = new HashMap<>(aside);
        known.filter(tenant -> tenant.authorities().isPresent())
                .filter(tenant -> tenant.spec()
                        .lifecycle()
                        .deletionPolicy()
                        .filter(DeletionPolicy.RETAIN::equals)
                        .isPresent())
                .ifPresent(tenant -> more.put(tenant.spec().tenantId().orElseThrow(), tenant));
        return new TenantModel(Optional.empty(), more);
    }

    /** Returns a copy with the recorded encryption state, which may lack the key that the spec asks for. */
    TenantModel notYet(EncryptionState noted) {
        return new TenantModel(
                known.map(tenant -> new Known(tenant.submitted, tenant.spec, noted, tenant.authorities, tenant.keys)),
                aside);
    }

    /** Returns the possible states before and during a request. */
    List<TenantModel> stages(RequestedChange ask) {
        if (!(ask instanceof RequestedChange.Apply apply)) {
            return List.of(this, reconcile(), delete());
        }
        List<TenantModel> stages = new ArrayList<>(List.of(this, apply(apply.described())));
        apply.described()
                .tenantId()
                .filter(id -> known.isEmpty() && aside.containsKey(id))
                .ifPresent(id -> stages.add(bringBack(id)));
        return List.copyOf(stages);
    }

    /** Records the observed random values; fails if the state belongs to another tenant. */
    TenantModel seen(TenantState state) {
        return new TenantModel(known.map(tenant -> tenant.seen(state)), aside);
    }

    /** Fails if a retained tenant has changed since it was last observed. */
    void assertAside(SortedMap<String, TenantState> retained) {
        aside.forEach((id, tenant) -> {
            TenantState state = retained.get(tenant.submitted().name() + "-" + id);
            assertThat(state).as("what was put aside as %s", id).isNotNull();
            tenant.authorities()
                    .ifPresent(identity -> assertThat(state.authorities()).contains(identity));
            assertThat(state.encryptionKeys()).containsAllEntriesOf(tenant.keys());
            assertThat(tenant.isDescribedBy(
                            state.record().map(Records.Stored::record).orElseThrow()))
                    .isTrue();
        });
    }
}
