package io.hcp.core.internal.cluster;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.pki.SecretTexts;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.cluster.record.RotationState;
import io.hcp.core.internal.cluster.record.RotationText;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.SecretObjects;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.util.Map;
import java.util.Optional;

/** Reads and writes the state of a tenant's rotation, together with the generations of its keys. */
record RotationRecord(TenantCache cache, UnderCluster cluster, Time time) {
    /** Reads it anew: it can be paused or taken back without the tenant's lease. */
    Optional<RotationState> read() {
        return cache.readSecrets().rotation();
    }

    /** Writes a state in place of the one in these Secrets; throws with kind {@code CONFLICT} if that has changed. */
    void write(Lease lease, SecretTexts from, RotationState state, Map<String, String> generations) {
        Map<String, String> texts = from.generations();
        texts.putAll(generations);
        texts.put(SecretTexts.ROTATION, RotationText.write(state));
        ClusterObject rendered =
                Models.tree(new SecretObjects(new ObjectMetadata(cache.names(), Optional.empty())).generations(texts));
        ClusterObject present = from.secrets().get(rendered.name());
        if (present == null) {
            cluster.objects().create(lease, rendered);
        } else {
            cluster.objects().replace(lease, present.with(rendered.object("data"), "data"));
        }
    }

    /** Records on the Secret of the first authority that it no longer stands alone. */
    void markRotated(Lease lease, int number) {
        SecretTexts secrets = cache.secrets();
        if (secrets.lastRotation() != number) {
            cache.seen(cluster.objects()
                    .replace(
                            lease,
                            secrets.clusterAuthority()
                                    .orElseThrow()
                                    .with(String.valueOf(number), "metadata", "annotations", SecretTexts.ROTATED)));
        }
    }

    /** Shows the state that was read last on the tenant's own object. */
    void tell(Lease lease) {
        cache.resource().known().flatMap(any -> cache.secrets().rotation()).ifPresent(state -> {
            cache.resource().edit(lease, own -> annotated(own, state));
            new ObservedStatus(cache, cluster, time).set(lease, state.condition());
        });
    }

    private static ClusterObject annotated(ClusterObject own, RotationState state) {
        ClusterObject marked = own.with(state.id() + " " + state.stage(), "metadata", "annotations", OwnObject.KEYS);
        return state.issuedAt()
                .filter(any -> state.hasUsers())
                .map(moment -> marked.with(moment.toString(), "metadata", "annotations", OwnObject.KEYS_CHANGED_AT))
                .orElse(marked);
    }
}
