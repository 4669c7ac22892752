package io.hcp.core.internal.cluster.crd;

import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.Schema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The CRDs of TenantJoinToken and TenantKubeconfig. */
final class CredentialCrds {
    static final List<String> PLURALS = List.of("tenantjointokens", "tenantkubeconfigs");

    private static final Schema TEXT = Schema.of("string");

    private CredentialCrds() {}

    static InstalledObject joinToken() {
        return crd(
                "TenantJoinToken",
                "A bootstrap token for joining nodes to a tenant cluster, stored in the Secret NAME.join-token.",
                spec("1m"));
    }

    static InstalledObject kubeconfig() {
        Map<String, Schema> spec = spec("10m");
        spec.put(
                "clusterRole",
                Schema.text("[A-Za-z0-9][-A-Za-z0-9_.:]*", Schema.MAX_SUBDOMAIN)
                        .with("default", "cluster-admin")
                        .withDescription(
                                "ClusterRole in the tenant cluster that the kubeconfig is granted. Defaults to cluster-admin."));
        return crd(
                "TenantKubeconfig", "A kubeconfig for a tenant cluster, stored in the Secret NAME.kubeconfig.", spec);
    }

    private static Map<String, Schema> spec(String shortest) {
        Map<String, Schema> spec = new LinkedHashMap<>();
        spec.put("tenant", RequestCrds.tenant());
        spec.put(
                "validFor",
                Codecs.DURATION
                        .schema()
                        .between(shortest, "720h")
                        .with("default", "1h")
                        .withDescription("Lifetime of the credential once it is issued, from " + shortest
                                + " to 720h. Defaults to 1h."));
        spec.put(
                "recipient",
                RequestCrds.recipient()
                        .withDescription(
                                "Public key (age recipient). If set, the credential is also delivered in status.encrypted, for clients that may not read Secrets."));
        return spec;
    }

    private static InstalledObject crd(String kind, String text, Map<String, Schema> spec) {
        Map<String, Schema> status = new LinkedHashMap<>();
        status.put("phase", TEXT.withDescription("Phase of the credential: Pending, Issued or Revoking."));
        status.put(
                "message",
                TEXT.withDescription("Human-readable description of the current problem, if any, and its remedy."));
        status.put("secretName", TEXT.withDescription("Name of the Secret that contains the credential."));
        status.put(
                "encrypted",
                TEXT.withDescription(
                        "Entries of the Secret as a JSON object, encrypted with age for spec.recipient, in Base64."));
        status.put("expiresAt", RequestCrds.moment("Time at which the credential expires."));
        status.put("observedUid", TEXT.withDescription("UID of this object when the credential was issued."));
        status.put("tenantUid", TEXT.withDescription("UID of the TenantControlPlane that issued the credential."));
        status.put(
                "tenantRestoredAt",
                RequestCrds.moment("Time of the tenant's last restore, as of when the credential was last checked."));
        status.put(
                "tenantKeysChangedAt",
                RequestCrds.moment("Time of the tenant's last key rotation, as of when the credential was issued."));
        return RequestCrds.asked(
                kind,
                text
                        + " Deleting this object revokes the credential. This object and the Secret are deleted when the credential expires.",
                RequestCrds.once(Schema.fields(spec, List.of("tenant"))),
                status,
                Crds.column("Secret", "string", ".status.secretName"),
                Crds.column("Expires", "string", ".status.expiresAt"));
    }
}
