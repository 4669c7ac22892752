package io.hcp.core.internal.cluster.client;

import io.hcp.api.JoinToken;
import io.hcp.api.client.TenantCredential;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.snapshot.AgeEncryption;
import io.hcp.core.internal.spec.codec.Codecs;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Requests a tenant's kubeconfigs and join tokens from the operator, which delivers them encrypted in the status. */
record CredentialClient(NamespaceClient client, String tenant, String tenantUid) {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Duration LONGEST = Duration.ofDays(30);
    private static final Pattern ROLE = Pattern.compile("[A-Za-z0-9][-A-Za-z0-9_.:]{0,252}");
    private static final List<Kind> KINDS = List.of(Kind.KUBECONFIG, Kind.JOIN_TOKEN);
    private static final String STATUS = "status";

    TenantCredential<String> kubeconfig(String clusterRole, Duration validFor) {
        if (!ROLE.matcher(clusterRole).matches()) {
            throw unknownRole(clusterRole);
        }
        TenantCredential<Map<String, Object>> issued = obtain(
                Kind.KUBECONFIG,
                "kubeconfig",
                Map.of("clusterRole", clusterRole, "validFor", validity(validFor, Duration.ofMinutes(10))));
        return new TenantCredential<>(issued.id(), issued.expiry(), Models.text(issued.value(), "kubeconfig"));
    }

    TenantCredential<JoinToken> joinToken(Duration validFor) {
        TenantCredential<Map<String, Object>> issued =
                obtain(Kind.JOIN_TOKEN, "join", Map.of("validFor", validity(validFor, Duration.ofMinutes(1))));
        // The command is: kubeadm join SERVER --token TOKEN --discovery-token-ca-cert-hash HASH ...
        List<String> words = List.of(Models.text(issued.value(), "command").split(" ", -1));
        JoinToken token = new JoinToken(
                Models.text(issued.value(), "token"),
                words.get(2),
                words.stream().filter(word -> word.startsWith("sha256:")).toList(),
                issued.expiry());
        return new TenantCredential<>(issued.id(), issued.expiry(), token);
    }

    private static Object validity(Duration validFor, Duration shortest) {
        if (validFor.compareTo(shortest) < 0 || validFor.compareTo(LONGEST) > 0) {
            throw new InvalidSpecException(Problem.of(
                    "ValidityOutOfRange", "validFor", validFor, "use a duration from " + shortest + " to 30 days"));
        }
        return Codecs.DURATION.write(Duration.ofSeconds(validFor.toSeconds()));
    }

    private static InvalidSpecException unknownRole(String clusterRole) {
        return new InvalidSpecException(Problem.of(
                "ClusterRoleUnknown",
                "clusterRole",
                clusterRole,
                "use a ClusterRole of the tenant cluster, such as view, edit or cluster-admin"));
    }

    private TenantCredential<Map<String, Object>> obtain(Kind kind, String purpose, Map<String, Object> fields) {
        return AgeEncryption.newKey((recipient, identity) -> {
            Map<String, Object> spec = new TreeMap<>(fields);
            spec.put("recipient", recipient);
            ClusterObject request = client.submit(kind, tenant, purpose, spec);
            try {
                ClusterObject issued = awaitIssued(request);
                String entries = AgeEncryption.decryptText(
                        issued.text(STATUS, "encrypted").orElseThrow(this::outdated), identity);
                return new TenantCredential<>(
                        issued.name(), issued.instant(STATUS, "expiresAt").orElseThrow(), Models.read(entries));
            } catch (HcpException e) {
                withdraw(request, e);
                throw e;
            }
        });
    }

    private ClusterObject awaitIssued(ClusterObject request) {
        ClusterObject found = client.await(request, LIMIT, state -> isIssued(state) || lacksRole(state))
                .filter(state -> !isIssued(state) || isOfTenant(state))
                .orElseThrow(() -> new HcpException(
                        ErrorKind.NOT_FOUND,
                        request + " or its tenant was deleted before the credential was issued",
                        "check that the tenant exists, then retry"));
        if (lacksRole(found)) {
            throw unknownRole(request.text("spec", "clusterRole").orElse(""));
        }
        if (!isIssued(found)) {
            throw client.timeout(request + " was not issued", LIMIT, found.text(STATUS, "message"));
        }
        return found;
    }

    private static boolean isIssued(ClusterObject request) {
        return request.text(STATUS, "phase").equals(Optional.of("Issued"));
    }

    private boolean isOfTenant(ClusterObject request) {
        return request.text(STATUS, "tenantUid").equals(Optional.of(tenantUid));
    }

    private static boolean lacksRole(ClusterObject request) {
        return request.text(STATUS, "message")
                .filter(message -> message.contains("spec.clusterRole:"))
                .isPresent();
    }

    private HcpException outdated() {
        return new HcpException(
                ErrorKind.BLOCKED,
                "the operator of namespace " + client.namespace() + " cannot deliver encrypted credentials",
                "upgrade the operator and its CRDs to the version of this library");
    }

    /** Deletes a request whose credential the caller will never get. */
    private void withdraw(ClusterObject request, HcpException failure) {
        boolean interrupted = Thread.interrupted();
        try {
            client.cluster().objects().deleteAsUser(request);
        } catch (HcpException e) {
            failure.addSuppressed(e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    Map<String, Instant> expiries() {
        Map<String, Instant> expiries = new TreeMap<>();
        KINDS.stream()
                .flatMap(kind -> client.requests(kind, tenant))
                .filter(this::isOfTenant)
                .forEach(request ->
                        request.instant(STATUS, "expiresAt").ifPresent(end -> expiries.put(request.name(), end)));
        return Collections.unmodifiableMap(expiries);
    }

    void revoke(String id) {
        List<ClusterObject> requests = KINDS.stream()
                .flatMap(kind -> client.requests(kind, tenant))
                .filter(request -> request.name().equals(id))
                .toList();
        requests.forEach(client.cluster().objects()::deleteAsUser);
        for (ClusterObject request : requests) {
            client.await(request, LIMIT, any -> false).ifPresent(left -> {
                throw client.timeout(request + " was not revoked", LIMIT, left.text(STATUS, "message"));
            });
        }
    }
}
