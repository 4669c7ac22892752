package io.hcp.core.internal.cluster.encryption;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.pki.KeyFiles;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.DataRecords;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.TenantRenderer;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.plan.Irreversible;
import io.hcp.core.internal.plan.StepTitles;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;

/** Creates the keys for encryption at rest. Each key has its own Secret, which is never overwritten. */
public record EncryptionKeySteps(
        TenantNames names, ObjectCache cache, TenantRenderer renderer, DataRecords dataRecords) {
    private static final int KEY_BYTES = 32;

    /** Creates the key that the spec asks for. */
    public ClusterStep createKey() {
        return ClusterStep.of(StepTitles.CREATE_KEY, Duration.ofMillis(100), context -> {
                    EncryptionState next = change(
                            context,
                            keys -> keys.with(context.spec().kubernetes().encryptionAtRest()));
                    return "key " + next.keys().getLast() + " for " + String.join(", ", next.resources());
                })
                .losing(Irreversible.ENCRYPTION);
    }
    /**
     * Changes the list of encryption keys in the tenant's stored state. The Secret of a new key is created before the
     * list is updated, because a listed key without a Secret counts as lost.
     */
    @CanIgnoreReturnValue
    public EncryptionState change(StepContext context, UnaryOperator<EncryptionState> change) {
        EncryptionState present = context.record().encryption();
        EncryptionState next = change.apply(present);
        next.storedKeys().stream()
                .filter(key -> !present.keys().contains(key))
                .forEach(key -> store(context.lease(), key, randomKey()));
        dataRecords.change(context.lease(), record -> record.withEncryption(next));
        context.editRecord(tenant -> tenant.withEncryption(next));
        return next;
    }
    /** Creates the missing key Secrets from the files of a snapshot. */
    public void importMissing(Lease lease, List<String> keys, KeyFiles files) {
        keys.stream()
                .filter(key -> cache.get(Kind.SECRET, names.encryptionKey(key)).isEmpty())
                .forEach(key -> store(lease, key, files.text(TenantSecrets.encryptionFile(key))));
    }

    private void store(Lease lease, String name, String key) {
        cache.createIfAbsent(lease, Models.tree(renderer.secrets().encryptionKey(name, key)));
    }

    private static String randomKey() {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return Base64.getEncoder().encodeToString(key);
    }
}
