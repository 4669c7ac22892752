package io.hcp.core.internal.cluster.credentials;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.snapshot.AgeEncryption;
import io.hcp.core.internal.spec.codec.GoDuration;
import io.hcp.core.internal.yaml.JsonText;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A view of a TenantJoinToken or TenantKubeconfig. No I/O. */
record CredentialRequest(ClusterObject object) {
    static final List<Kind> KINDS = List.of(Kind.JOIN_TOKEN, Kind.KUBECONFIG);

    /**
     * The label that links a Secret to its credential request. The value is the request's UID. The label is used both
     * in the under cluster and in the tenant cluster.
     */
    static final String LABEL = "hcp.io/issued-for";

    private static final String FINALIZER = "hcp.io/credential";
    private static final String EXPIRY = "hcp.io/expires-at";
    /**
     * The annotation with the name that the request had when its credential was issued. If a user copies the object
     * under another name, the names differ, and the copy counts as a new request.
     */
    private static final String ISSUED_AS = "hcp.io/issued-as";

    private static final String STATUS = "status";

    String uid() {
        return object.uid().orElseThrow();
    }

    String tenant() {
        return object.text("spec", "tenant").orElse("");
    }

    /** Returns the requested lifetime. The CRD supplies the default and enforces the limits. */
    Duration validFor() {
        return GoDuration.parse(object.text("spec", "validFor").orElseThrow());
    }

    String clusterRole() {
        return object.text("spec", "clusterRole").orElseThrow();
    }

    boolean isKubeconfig() {
        return object.kind().equals(Kind.KUBECONFIG);
    }

    /**
     * Returns the name of the request's Secret and Lease. The dot avoids collisions with the Secrets and Leases of
     * tenants.
     */
    String secretName() {
        return object.name() + (isKubeconfig() ? ".kubeconfig" : ".join-token");
    }

    /**
     * Returns the name of a kubeconfig's ServiceAccount. A later request with the same name gets a different account.
     */
    String accountName() {
        return object.name() + "-" + HexFormat.of().toHexDigits(uid().hashCode());
    }

    /** Returns the expiry, or empty until the credential is issued. */
    Optional<Instant> expiresAt() {
        return object.instant(STATUS, "expiresAt")
                .or(() -> object.instant("metadata", "annotations", EXPIRY)
                        .filter(any -> object.annotation(ISSUED_AS).equals(Optional.of(object.name()))));
    }

    /**
     * Returns a copy of the object with the finalizer added and the expiry stored in an annotation. Unlike the status,
     * the annotation survives a backup and restore.
     */
    ClusterObject withMetadata(Instant expiry) {
        return (hasFinalizer() ? object : withFinalizer(true))
                .with(expiry.toString(), "metadata", "annotations", EXPIRY)
                .with(object.name(), "metadata", "annotations", ISSUED_AS);
    }

    boolean isExpired(Instant now) {
        return expiresAt().filter(end -> !now.isBefore(end)).isPresent();
    }

    /**
     * Returns whether the tenant that issued the credential has been deleted. UIDs are compared, because a new tenant
     * may have the same name.
     */
    boolean hasOutlived(Optional<TenantState> tenant) {
        Optional<String> issuer = object.text(STATUS, "tenantUid");
        return issuer.isPresent() && !issuer.equals(tenant.map(TenantState::uid));
    }

    /**
     * Returns whether the credential was issued and needs no new check. A check is needed if the tenant's keys were
     * rotated since, or if the tenant's data or this request was restored from a backup.
     */
    boolean isCurrent(TenantState tenant) {
        return !hasOutlived(Optional.of(tenant))
                && object.text(STATUS, "observedUid").equals(object.uid())
                && object.instant(STATUS, "tenantRestoredAt").equals(tenant.restoredAt())
                && object.instant(STATUS, "tenantKeysChangedAt").equals(tenant.keysChangedAt());
    }

    boolean isWaiting() {
        return object.text(STATUS, "message").isPresent();
    }

    boolean hasFinalizer() {
        return object.texts("metadata", "finalizers").contains(FINALIZER);
    }

    ClusterObject withFinalizer(boolean requested) {
        List<String> finalizers = new ArrayList<>(object.texts("metadata", "finalizers"));
        finalizers.remove(FINALIZER);
        if (requested) {
            finalizers.add(FINALIZER);
        }
        return object.with(finalizers, "metadata", "finalizers");
    }

    /** Returns the public key for which the credential is encrypted in the status, if the user has asked for that. */
    Optional<String> recipient() {
        return object.text("spec", "recipient");
    }

    /** Returns the encrypted credential that the status has. */
    Optional<String> encrypted() {
        return object.text(STATUS, "encrypted");
    }

    /** Encrypts the entries of this request's Secret for {@link #recipient}. */
    Optional<String> encrypt(ClusterObject secret) {
        Map<String, String> entries = new TreeMap<>();
        secret.object("data")
                .forEach((key, value) -> entries.put(
                        key, new String(Base64.getDecoder().decode(value.toString()), StandardCharsets.UTF_8)));
        return recipient().map(key -> AgeEncryption.encryptText(JsonText.write(entries), key));
    }

    ClusterObject issued(TenantState tenant, Instant expiry, Optional<String> encrypted) {
        Map<String, Object> status = new TreeMap<>();
        encrypted.ifPresent(text -> status.put("encrypted", text));
        status.put("phase", "Issued");
        status.put("secretName", secretName());
        status.put("expiresAt", expiry.toString());
        status.put("observedUid", uid());
        status.put("tenantUid", tenant.uid());
        tenant.restoredAt().ifPresent(moment -> status.put("tenantRestoredAt", moment.toString()));
        tenant.keysChangedAt().ifPresent(moment -> status.put("tenantKeysChangedAt", moment.toString()));
        return object.with(status, STATUS);
    }

    ClusterObject waiting(String problem) {
        return object.with(object.isDeleting() ? "Revoking" : "Pending", STATUS, "phase")
                .with(problem, STATUS, "message");
    }

    /** Renders the Secret that delivers the credential to the user. */
    ClusterObject secret(IssuedCredential credential, TenantState tenant) {
        Map<String, String> data = new TreeMap<>();
        credential
                .entries()
                .forEach((key, text) ->
                        data.put(key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
        Map<String, String> owner = Map.of(
                "apiVersion",
                object.kind().apiVersion(),
                "kind",
                object.kind().name(),
                "name",
                object.name(),
                "uid",
                uid());
        return ClusterObject.named(Kind.SECRET, object.namespace(), secretName())
                .with(uid(), "metadata", "labels", LABEL)
                .with(credential.expiry().toString(), "metadata", "annotations", EXPIRY)
                .with(
                        tenant.keysChangedAt().map(Instant::toString).orElse(null),
                        "metadata",
                        "annotations",
                        TenantResource.KEYS_CHANGED_AT)
                .with(List.of(owner), "metadata", "ownerReferences")
                .with(data, "data");
    }

    /** Returns the expiry of the credential in a Secret, or empty if the Secret does not belong to this request. */
    Optional<Instant> expiryOf(ClusterObject secret) {
        return secret.instant("metadata", "annotations", EXPIRY)
                .filter(any -> secret.label(LABEL).equals(object.uid()));
    }

    /** Whether the credential in a Secret was issued with the tenant's current keys. */
    static boolean hasPresentKeys(ClusterObject secret, TenantState tenant) {
        return secret.instant("metadata", "annotations", TenantResource.KEYS_CHANGED_AT)
                .equals(tenant.keysChangedAt());
    }
}
