package io.hcp.core.internal.cluster.datastore.etcd;

import io.hcp.api.model.DataStore;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.spec.ManagedEtcdSpec;
import io.hcp.core.internal.spec.form.DataStoreSchema;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.core.internal.spec.value.EtcdVersions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the library remembers about a DataStore's etcd. It is stored in annotations of the Secret with the members' CA,
 * because that Secret survives a backup and a restore, and the status does not.
 */
record EtcdState(ClusterObject secret) {
    static final String PHASE = "hcp.io/etcd-phase";

    private static final String VERSION = "hcp.io/etcd-version";
    private static final String REVISION = "hcp.io/render-revision";

    private static final String DATA_ID = "hcp.io/etcd-data-id";
    private static final String SPEC = "hcp.io/etcd-spec";
    private static final String RESTORES = "hcp.io/restores";
    private static final int KEPT_RESTORES = 50;

    /** Until the phase is {@code Serving}, etcd refuses tenants, and its volumes hold nothing that must be kept. */
    enum Phase {
        CREATING("Creating"),
        RESTORING("Restoring"),
        /** The DataStore has tenants, but its etcd and CAs were gone. */
        LOST("Lost"),
        /** Set by the user, to give up lost data. */
        DISCARDED("Discarded"),
        SERVING("Serving");

        private final String text;

        Phase(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** Returns the phase. If the annotation is missing or damaged, the volumes count as having data. */
    Phase phase() {
        return Stream.of(Phase.values())
                .filter(phase -> secret.annotation(PHASE).equals(Optional.of(phase.toString())))
                .findFirst()
                .orElse(Phase.SERVING);
    }

    /** Returns the etcd version that all members have run. */
    Optional<String> version() {
        return secret.annotation(VERSION).filter(version -> version.matches(EtcdVersions.FORMAT));
    }

    /** Returns the version of the rendering rules. It is fixed, so that a newer library restarts no member. */
    int revision() {
        return secret.annotation(REVISION)
                .filter(text -> text.matches("[1-9][0-9]{1,3}"))
                .map(Integer::parseInt)
                .orElse(Blueprint.RENDER_REVISION);
    }

    EtcdState with(Phase phase) {
        return new EtcdState(
                secret.withAnnotation(PHASE, phase.toString()).withAnnotation(REVISION, String.valueOf(revision())));
    }

    /** Returns the IDs of the latest restores that have finished, the newest first. */
    List<String> restores() {
        return secret.annotation(RESTORES)
                .map(ids -> List.of(ids.split(",", -1)))
                .orElse(List.of());
    }

    EtcdState restoredBy(String id) {
        String ids = Stream.concat(Stream.of(id), restores().stream())
                .limit(KEPT_RESTORES)
                .collect(Collectors.joining(","));
        return new EtcdState(secret.withAnnotation(RESTORES, ids));
    }

    /** Returns an ID that changes whenever etcd starts on new volumes. */
    String dataId() {
        return secret.annotation(DATA_ID).orElse("");
    }

    EtcdState withDataId(String id) {
        return new EtcdState(secret.withAnnotation(DATA_ID, id));
    }

    /** Returns the last spec that all members have run. */
    Optional<ManagedEtcdSpec> applied() {
        return secret.annotation(SPEC)
                .map(text -> Documents.read(DataStoreSchema.DATA_STORE, text))
                .flatMap(ManagedEtcdSpec::of);
    }

    /** Records that etcd serves with this spec. */
    EtcdState serving(ManagedEtcdSpec spec) {
        // With the size that the next check reads from the volumes, so that this check has nothing to write.
        ManagedEtcdSpec running = spec.running(
                spec.version(), spec.asTenant().dataStore().etcd().storage().size());
        DataStore store = DataStore.builder()
                .name(spec.store())
                .managedEtcd(running.etcd())
                .build();
        return new EtcdState(with(Phase.SERVING)
                .secret()
                .withAnnotation(VERSION, spec.version())
                .withAnnotation(SPEC, Documents.toYaml(DataStoreSchema.DATA_STORE, store)));
    }
}
