package io.hcp.testbed.cluster;

import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.pki.ServiceAccountKey;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.UnderWorld;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the keys that the pods of tenant acme started with, and records a violation if a pod could not verify or
 * decrypt another pod's data.
 */
public final class RunningKeys {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Pattern KEY = Pattern.compile("name: (\\w+-\\d+)");

    private final UnderWorld world;
    private final Map<String, Map<String, String>> started = new HashMap<>();
    private final Set<String> violations = new TreeSet<>();
    private final Set<String> checked = new HashSet<>();

    RunningKeys(UnderWorld world) {
        this.world = world;
        look();
    }

    FakeUnderCluster watch(FakeUnderCluster cluster) {
        cluster.later(POLL_INTERVAL, () -> {
            look();
            watch(cluster);
        });
        return cluster;
    }

    Set<String> violations() {
        look();
        return violations;
    }

    /** Returns a file of each replica that runs, as it was when the replica started. */
    public Set<String> ofReplicas(String file) {
        look();
        return pods("control-plane").stream().map(pod -> file(pod, file)).collect(Collectors.toSet());
    }

    /** Returns the encryption keys of each replica; the first key encrypts. */
    public Set<List<String>> encryptionKeys() {
        return ofReplicas("config.encryption.yaml").stream()
                .map(RunningKeys::keys)
                .collect(Collectors.toSet());
    }

    private static List<String> keys(String configuration) {
        return KEY.matcher(configuration).results().map(found -> found.group(1)).toList();
    }

    private void look() {
        List<String> replicas = pods("control-plane");
        List<String> members = pods("etcd");
        replicas.forEach(pod -> started.computeIfAbsent(pod, any -> files("acme-apiserver")));
        members.forEach(pod -> started.computeIfAbsent(pod, any -> files("acme-etcd-0")));
        if (!checked.add(replicas + " " + members + " " + version("acme-apiserver") + " " + version("acme-etcd-0"))) {
            return;
        }
        Map<String, String> server = files("acme-apiserver"); // certificates are reloaded
        for (String reader : replicas) {
            require(server.get("pki.apiserver.crt"), reader, "pki.ca-bundle.crt");
            require(server.get("pki.front-proxy-client.crt"), reader, "pki.front-proxy-ca-bundle.crt");
            require(files("acme-etcd-0").get("pki.etcd.server.crt"), reader, "pki.etcd.ca-bundle.crt");
            replicas.forEach(writer -> requireReadable(writer, reader));
        }
        members.forEach(
                member -> require(server.get("pki.apiserver-etcd-client.crt"), member, "pki.etcd.ca-bundle.crt"));
    }

    private void requireReadable(String writer, String reader) {
        try {
            var _ = ServiceAccountKey.parse(file(writer, "pki.sa.key"), file(reader, "pki.sa.pub"));
        } catch (HcpException e) {
            violations.add("a replica refuses the tokens of another");
        }
        keys(file(writer, "config.encryption.yaml")).stream()
                .limit(1)
                .filter(key -> !keys(file(reader, "config.encryption.yaml")).contains(key))
                .forEach(key -> violations.add("a replica cannot read key " + key));
    }

    private void require(@Nullable String leaf, String pod, String bundle) {
        if (leaf != null) {
            X500Principal issuer = certificates(leaf).get(0).getIssuerX500Principal();
            if (certificates(file(pod, bundle)).stream()
                    .noneMatch(one -> one.getSubjectX500Principal().equals(issuer))) {
                violations.add(bundle + " of a pod lacks " + issuer);
            }
        }
    }

    public static List<X509Certificate> certificates(String pem) {
        try {
            return CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException e) {
            throw new IllegalStateException(e);
        }
    }

    private String file(String pod, String name) {
        return started.getOrDefault(pod, Map.of()).getOrDefault(name, "");
    }

    private List<String> pods(String component) {
        return world.objects().values().stream()
                .filter(object -> object.kind().equals(Kind.POD)
                        && object.label("app.kubernetes.io/component").equals(Optional.of(component)))
                .map(pod -> pod.uid().orElseThrow())
                .toList();
    }

    private String version(String secret) {
        return Optional.ofNullable(world.objects().get("Secret " + secret))
                .flatMap(ClusterObject::resourceVersion)
                .orElse("");
    }

    private Map<String, String> files(String secret) {
        Map<String, String> files = new HashMap<>();
        Optional.ofNullable(world.objects().get("Secret " + secret))
                .ifPresent(found -> found.object("data")
                        .forEach((key, text) -> files.put(
                                key,
                                new String(Base64.getDecoder().decode(String.valueOf(text)), StandardCharsets.UTF_8))));
        return files;
    }
}
