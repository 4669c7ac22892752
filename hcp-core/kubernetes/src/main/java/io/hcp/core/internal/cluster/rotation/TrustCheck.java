package io.hcp.core.internal.cluster.rotation;

import io.hcp.core.internal.cluster.certificates.WithdrawnTrust;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.core.internal.cluster.gateway.TenantConnection;
import io.hcp.pki.Authority;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.Generation;
import io.hcp.pki.KeyGenerations;
import io.hcp.pki.Stage;
import io.hcp.pki.TenantPki;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a tenant accepts all of its valid CAs and keys, and rejects those that a rotation has withdrawn.
 *
 * @param pods connects to the tenant's replicas
 * @param now CAs that have expired by this time are skipped
 */
public record TrustCheck(Pods pods, TenantPki pki, Instant now) {

    /**
     * A withdrawn CA is tested only if it is among this many most recent CAs. Earlier rotations have already tested the
     * older CAs.
     */
    private static final int GENERATIONS = 3;

    /**
     * Connects to one replica with a client certificate from each recent CA generation, and returns the problems found.
     */
    public List<String> replica(String pod) {
        List<String> wrong = new ArrayList<>();
        List<Generation<CertificateAuthority>> all =
                pki.generations(Authority.CLUSTER).all();
        for (Generation<CertificateAuthority> one : all) {
            boolean withdrawn = one.stage() == Stage.WITHDRAWN;
            boolean matters = !withdrawn || one.number() > all.getLast().number() - GENERATIONS;
            if (matters
                    && one.value().certificate().getNotAfter().toInstant().isAfter(now)
                    && !answers(pod, one.number(), withdrawn)) {
                wrong.add("pod %s does not %s generation %d of the cluster CA"
                        .formatted(pod, withdrawn ? "reject" : "accept", one.number()));
            }
        }
        if (!new TokenKeys(pods.connect(pod, pki), pki.serviceAccountKeys()).areAccepted()) {
            wrong.add("pod " + pod + " does not accept exactly the expected service-account keys");
        }
        return wrong;
    }

    /**
     * Returns whether the replica responds as expected to a client certificate from this CA generation. Both 401 and
     * 403 count as a rejection. A 403 occurs because a client sends no certificate if the server does not list its CA,
     * which makes the request anonymous.
     */
    private boolean answers(String pod, int generation, boolean withRefusal) {
        pods.leave(pod);
        try {
            int code = pods.connect(pod, new KeyGenerations(pki).signingAlone(Authority.CLUSTER, generation))
                    .send("GET", "/api/v1", "")
                    .code();
            return withRefusal ? code == 401 || code == 403 : code == 200;
        } finally {
            pods.leave(pod);
        }
    }

    /**
     * Checks the ConfigMaps from which pods and aggregated API servers read the CAs. Returns a message for each
     * ConfigMap that has the wrong CAs.
     */
    public List<String> objects(String pod) {
        TenantConnection api = pods.connect(pod, pki);
        List<String> wrong = new ArrayList<>(api
                .list(
                        "/api/v1/configmaps?fieldSelector=metadata.name%3Dkube-root-ca.crt",
                        map -> Optional.of(
                                        "ConfigMap " + Models.text(map, "metadata", "namespace") + "/kube-root-ca.crt")
                                .filter(any -> !trusts(Models.text(map, "data", "ca.crt"), Authority.CLUSTER)))
                .stream()
                .flatMap(Optional::stream)
                .toList());
        api.get(WithdrawnTrust.AGGREGATION + "/" + WithdrawnTrust.AGGREGATION_NAME)
                .filter(map -> !WithdrawnTrust.AGGREGATION_KEYS.entrySet().stream()
                        .allMatch(entry -> trusts(Models.text(map, "data", entry.getValue()), entry.getKey())))
                .ifPresent(map -> wrong.add("ConfigMap kube-system/" + WithdrawnTrust.AGGREGATION_NAME));
        return wrong.stream()
                .map(object -> object + " does not contain exactly the expected CAs")
                .toList();
    }

    private boolean trusts(String bundle, Authority authority) {
        return pki.generations(authority).all().stream()
                .filter(one ->
                        one.value().certificate().getNotAfter().toInstant().isAfter(now))
                .allMatch(one -> compact(bundle)
                                .contains(compact(one.value().credential().certificatePem()))
                        != (one.stage() == Stage.WITHDRAWN));
    }

    private static String compact(String pem) {
        return pem.replaceAll("\\s", "");
    }
}
