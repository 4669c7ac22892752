package io.hcp.testbed.fake;

import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Pods.Answer;
import io.hcp.pki.Authority;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.Generation;
import io.hcp.pki.ServiceAccountKey;
import io.hcp.pki.TenantPki;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Computes the responses of the API server in a simulated pod. */
final class ApiServerInPod {
    private static final Pattern VERSION = Pattern.compile(":v(\\d+\\.\\d+\\.\\d+)");
    private static final Pattern PREFIX = Pattern.compile("--etcd-prefix=/([\\w-]+)");

    private ApiServerInPod() {}

    static String version(ClusterObject pod) {
        String image = pod.objects("spec", "containers").stream()
                .filter(container -> "kube-apiserver".equals(container.get("name")))
                .map(container -> String.valueOf(container.get("image")))
                .findFirst()
                .orElse("");
        return VERSION.matcher(image)
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElse("");
    }

    /** Returns whether the pod's API server connects to the etcd members behind this Service. */
    static boolean usesEtcd(ClusterObject pod, String service) {
        return pod.objects("spec", "containers").stream()
                .flatMap(container -> new ClusterObject(Kind.POD, container).texts("args").stream())
                .anyMatch(argument -> argument.startsWith("--etcd-servers=") && argument.contains("." + service + ":"));
    }

    static Answer answer(UnderWorld world, ClusterObject pod) {
        boolean allowed =
                etcdUser(pod).map(world.etcdAt(firstEtcdHost(pod))::letWrite).orElse(true);
        String certificate = shown(world, pod, PodTopology.PORTS.apiServer()).orElse("");
        return new Answer(true, allowed, version(pod), certificate, allowed);
    }

    private static String firstEtcdHost(ClusterObject pod) {
        return pod.parts("spec", "containers").stream()
                .flatMap(container -> container.texts("args").stream())
                .filter(argument -> argument.startsWith("--etcd-servers=https://"))
                .map(argument -> argument.replaceFirst("[^/]*//([^:]*).*", "$1"))
                .findFirst()
                .orElse("");
    }

    /**
     * Returns the tenant ID from the pod's {@code --etcd-prefix} flag. In a shared etcd, that ID is also the user name
     * of the API server.
     */
    private static Optional<String> etcdUser(ClusterObject pod) {
        return pod.objects("spec", "containers").stream()
                .map(container -> String.valueOf(container.get("args")))
                .flatMap(arguments -> PREFIX.matcher(arguments).results())
                .map(found -> found.group(1))
                .findFirst();
    }

    /**
     * Returns the serial number of the certificate that the pod serves on {@code port}. The certificate is read from
     * the Secret of the component that listens on that port.
     */
    static Optional<String> shown(UnderWorld world, ClusterObject pod, int port) {
        ServingCertificate kept =
                ServingCertificate.of(pod.label("hcp.io/tenant").orElse(""), pod.name(), port);
        return world.get(Kind.SECRET, kept.secret())
                .flatMap(found -> found.text("data", kept.key()))
                .map(ServingCertificate::serial);
    }

    /** Returns whether the API server accepts a client certificate from the cluster CA in {@code authorities}. */
    static boolean trusts(UnderWorld world, ClusterObject pod, TenantPki authorities) {
        return accepts(world, pod, authorities.authority(Authority.CLUSTER));
    }

    /**
     * Returns whether a client with the CAs in {@code authorities} can open a TLS connection to the pod. That is the
     * case if the pod's CA bundle contains any of the cluster CAs that the client trusts.
     */
    static boolean isKnown(UnderWorld world, ClusterObject pod, TenantPki authorities) {
        return authorities.generations(Authority.CLUSTER).accepted().stream()
                .anyMatch(one -> accepts(world, pod, one.value()));
    }

    private static boolean accepts(UnderWorld world, ClusterObject pod, CertificateAuthority authority) {
        return trustBundle(world, pod).contains(authority.credential().certificatePem());
    }

    /** The API server reloads this file. If its Secret is lost, the pod keeps the file that it has. */
    private static String trustBundle(UnderWorld world, ClusterObject pod) {
        return world.get(Kind.SECRET, pod.label("hcp.io/tenant").orElse("") + "-apiserver")
                .flatMap(secret -> secret.text("data", "pki.ca-bundle.crt"))
                .map(encoded -> new String(Base64.getMimeDecoder().decode(encoded), StandardCharsets.UTF_8))
                .or(() -> world.apiServers().file(pod, "pki/ca-bundle.crt"))
                .orElse("");
    }

    /** Returns the IDs of the keys with which the API server verifies ServiceAccount tokens. */
    static List<String> tokenKeys(UnderWorld world, ClusterObject pod, TenantPki authorities) {
        String accepted = world.apiServers().file(pod, "pki/sa.pub").orElse("");
        return authorities.serviceAccountKeys().all().stream()
                .map(Generation::value)
                .filter(key -> accepted.contains(key.publicKeyPem()))
                .map(ServiceAccountKey::keyId)
                .toList();
    }
}
