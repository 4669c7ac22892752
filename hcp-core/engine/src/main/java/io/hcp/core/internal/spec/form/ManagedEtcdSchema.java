package io.hcp.core.internal.spec.form;

import io.hcp.api.model.EtcdProfile;
import io.hcp.api.model.ManagedEtcd;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.Field;
import io.hcp.core.internal.spec.codec.ObjectCodec;
import io.hcp.core.internal.spec.codec.Schema;
import io.hcp.core.internal.spec.form.pod.PodSchemas;
import io.hcp.core.internal.spec.value.EtcdVersions;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The fields of {@code spec.managedEtcd} in a DataStore. Most are those of a tenant's own etcd. */
final class ManagedEtcdSchema {
    private static final Field<ManagedEtcd, Draft> MEMBERS = Field.optional(
            "members",
            "Number of etcd members: 1, 3 or 5. Each needs a node of its own. Can be increased. Defaults to 3.",
            Codecs.INTEGER.limited(count -> count.with("enum", List.of(1, 3, 5))),
            etcd -> etcd.profile().members().stream().boxed().findAny(),
            (draft, members) -> draft.profile.members(members));

    private static final List<Field<ManagedEtcd, Draft>> OTHERS = List.of(
            Field.optional(
                    "version",
                    "Version of etcd. Can be raised by one minor version at a time. Defaults to the version that runs.",
                    Codecs.text(Schema.text(EtcdVersions.FORMAT, 16)),
                    ManagedEtcd::version,
                    (draft, version) -> draft.etcd.version(version)),
            Field.optional(
                    "leafValidity",
                    "Lifetime of the members' certificates, from 1h to 8760h. Defaults to 8760h.",
                    Codecs.DURATION.limited(validity -> validity.between("1h", "8760h")),
                    ManagedEtcd::leafValidity,
                    (draft, validity) -> draft.etcd.leafValidity(validity)),
            Field.group(
                    "registrySettings",
                    "Registry and pull settings of the etcd image.",
                    PodSchemas.REGISTRY,
                    ManagedEtcd::registrySettings,
                    (draft, settings) -> draft.etcd.registrySettings(settings)));

    static final ObjectCodec<ManagedEtcd, Draft> ETCD = new ObjectCodec<>(Draft::new, Draft::build, fields());

    private ManagedEtcdSchema() {}

    static final class Draft {
        private final ManagedEtcd.Builder etcd = ManagedEtcd.builder();
        private final EtcdProfile.Builder profile = EtcdProfile.builder();

        private ManagedEtcd build() {
            return etcd.profile(profile.build()).build();
        }
    }

    private static List<Field<ManagedEtcd, Draft>> fields() {
        Stream<Field<ManagedEtcd, Draft>> shared = ControlPlaneSchemas.ETCD.fields().stream()
                .filter(field -> !field.name().equals(MEMBERS.name()))
                .map(field -> field.within(ManagedEtcd::profile, draft -> draft.profile));
        return Stream.of(Stream.of(MEMBERS), shared, OTHERS.stream())
                .flatMap(Function.identity())
                .toList();
    }
}
