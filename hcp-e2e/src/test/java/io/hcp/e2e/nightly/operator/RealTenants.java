package io.hcp.e2e.nightly.operator;

import static io.hcp.testbed.Overrides.instead;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.hcp.api.ControlPlane;
import io.hcp.api.model.AuditLevel;
import io.hcp.api.model.AuditPolicy;
import io.hcp.api.model.AuditStage;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.cluster.fabric.tenant.BriefConnections;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.Endpoints;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.tenant.TenantClient;
import io.hcp.core.internal.usage.StoredSize;
import io.hcp.pki.TenantPki;
import io.hcp.testbed.Programs;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.UnderWorld;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Local control planes that stand in for the tenants of an in-memory under cluster with a virtual clock. Each shares
 * its CA with the simulated tenant, so that the library's requests to that tenant can go to the real API server.
 */
final class RealTenants implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(40);
    private static final String LOCAL = "127.0.0.1";

    private final Path directory;
    private final HostedControlPlanes hcp;
    private final Map<String, ControlPlane> tenants = new TreeMap<>();
    private final List<Read> reads = new ArrayList<>();

    /**
     * One probe of a tenant by the library.
     *
     * @param at the virtual time
     * @param requests the number of responses received
     */
    record Read(String tenant, Instant at, int requests) {}

    RealTenants(List<String> names) throws IOException {
        directory = Files.createTempDirectory("hcp-real-").toRealPath();
        hcp = HostedControlPlanes.local(options -> options.dataDirectory(directory));
        AuditPolicy everything = AuditPolicy.builder()
                .addOmitStages(AuditStage.REQUEST_RECEIVED)
                .addRule(rule -> rule.level(AuditLevel.METADATA))
                .build();
        names.forEach(name -> tenants.put(
                name,
                hcp.apply(TenantControlPlane.builder()
                        .name(name)
                        .kubernetesVersion(Programs.KUBERNETES_VERSION)
                        .kubernetes(kubernetes -> kubernetes.auditPolicy(everything))
                        .build())));
        tenants.values().forEach(tenant -> tenant.awaitReady(LIMIT));
    }

    ControlPlane tenant(String name) {
        return Objects.requireNonNull(tenants.get(name), name);
    }

    Path auditLog(String name) {
        return directory.resolve("tenants").resolve(name).resolve("logs").resolve("audit.log");
    }

    List<Read> reads() {
        return List.copyOf(reads);
    }

    /** Stores the CA of each real tenant as a Secret in the in-memory under cluster. */
    void describe(UnderWorld world) throws IOException {
        for (Map.Entry<String, ControlPlane> tenant : tenants.entrySet()) {
            Path pki = directory.resolve("tenants").resolve(tenant.getKey()).resolve("pki");
            Secret authority = new SecretBuilder()
                    .withApiVersion("v1")
                    .withNewMetadata()
                    .withName("real-" + tenant.getKey())
                    .withNamespace("tenants")
                    .endMetadata()
                    .addToData("tls.crt", base64(pki.resolve("ca.crt")))
                    .addToData("tls.key", base64(pki.resolve("ca.key")))
                    .build();
            world.applyAsOther(Models.tree(authority));
        }
    }

    private static String base64(Path file) throws IOException {
        return Base64.getEncoder().encodeToString(Files.readAllBytes(file));
    }

    TenantControlPlane described(String name) {
        return TenantControlPlane.builder()
                .name(name)
                .kubernetesVersion(Programs.KUBERNETES_VERSION)
                .networkProfile(network -> network.port(tenant(name).endpoint().getPort()))
                .pki(pki -> pki.authorities(authorities -> authorities.cluster("real-" + name)))
                .build();
    }

    /** Wraps the in-memory under cluster so that reads and writes inside tenants go to the real tenants. */
    UnderCluster in(FakeUnderCluster cluster, UnderWorld world) {
        Pods pods = instead(
                Pods.class,
                cluster.pods(),
                "write",
                arguments -> write((String) arguments[1], (TenantPki) arguments[2], (List<?>) arguments[3]));
        Endpoints endpoints = new CountingEndpoints(world);
        return instead(
                UnderCluster.class,
                instead(UnderCluster.class, cluster, "pods", arguments -> pods),
                "endpoints",
                arguments -> endpoints);
    }

    /** Sends the requests of probes to the real tenants, and counts them. */
    private final class CountingEndpoints implements Endpoints {
        private final Endpoints real = new BriefConnections(Clock.systemUTC());
        private final UnderWorld world;

        CountingEndpoints(UnderWorld world) {
            this.world = world;
        }

        @Override
        public List<HttpAnswer> read(URI server, TenantPki authorities, List<String> paths) {
            List<HttpAnswer> responses = real.read(onLoopback(server), authorities, paths);
            reads.add(new Read(at(server.getPort()), world.time().instant(), responses.size()));
            return responses;
        }

        /** The request for the metrics ends a probe, so it counts for the tenant's last one. */
        @Override
        public StoredSize stored(URI server, TenantPki authorities) {
            int last = reads.stream().map(Read::tenant).toList().lastIndexOf(at(server.getPort()));
            Read probe = reads.get(last);
            reads.set(last, new Read(probe.tenant(), probe.at(), probe.requests() + 1));
            return real.stored(onLoopback(server), authorities);
        }

        private static URI onLoopback(URI server) {
            return URI.create("https://" + LOCAL + ":" + server.getPort());
        }
    }

    private String at(int port) {
        return tenants.entrySet().stream()
                .filter(tenant -> tenant.getValue().endpoint().getPort() == port)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
    }

    private Object write(String pod, TenantPki authorities, List<?> objects) {
        String name = tenants.keySet().stream()
                .filter(tenant -> pod.startsWith(tenant + "-"))
                .findFirst()
                .orElseThrow();
        TenantClient.overOneConnection(() -> authorities, Clock.systemUTC())
                .write(
                        tenant(name).endpoint(),
                        objects.stream().map(TenantObject.class::cast).toList());
        return true;
    }

    @Override
    public void close() throws IOException {
        tenants.keySet().forEach(name -> hcp.delete(name).await(LIMIT));
        hcp.close();
        try (Stream<Path> tree = Files.walk(directory)) {
            for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        }
    }
}
