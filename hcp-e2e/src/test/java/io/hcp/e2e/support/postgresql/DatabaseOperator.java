package io.hcp.e2e.support.postgresql;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.e2e.support.pods.GoModules;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.Credential;
import io.hcp.testbed.Programs;
import io.hcp.testbed.cluster.NamespaceSecrets;
import io.hcp.testbed.under.image.Image;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Installs the CloudNativePG operator from its release manifest, with a locally built image. */
public final class DatabaseOperator {
    private static final String MODULE = "github.com/cloudnative-pg/cloudnative-pg";
    private static final String PROGRAM = "cloudnative-pg";
    private static final String NAMESPACE = "cnpg-system";
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private DatabaseOperator() {}

    public static Image image() {
        String architecture = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";
        String binary = "/operator/manager_" + architecture;
        return new Image(
                "ghcr.io/cloudnative-pg/cloudnative-pg:" + Programs.version(PROGRAM),
                Map.of(binary, Programs.provide(PROGRAM)),
                Map.of("/manager", binary),
                List.of("/manager"),
                List.of());
    }

    /**
     * Reads a manifest from the Go module that the binary was built from. Changes its pull policy, since the image is
     * local.
     */
    private static String manifest(String module, String version, String file) {
        try {
            return Files.readString(GoModules.directory(module, version).resolve(file))
                    .replace("imagePullPolicy: Always", "imagePullPolicy: IfNotPresent");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void install(KubernetesClient client) {
        String version = Programs.version(PROGRAM);
        install(client, manifest(MODULE, version, "releases/cnpg-" + version + ".yaml"), "cnpg-controller-manager");
    }

    /** Installs the Barman Cloud plugin, with certificates that cert-manager would issue. */
    public static void installPlugin(KubernetesClient client) {
        NamespaceSecrets secrets = new NamespaceSecrets(client, NAMESPACE);
        CertificateAuthority authority = CertificateAuthority.create("plugin", Duration.ofDays(1), Clock.systemUTC());
        Map.of(
                        "server",
                        CertificateTemplate.server("barman-cloud", Duration.ofDays(1))
                                .withDnsNames("barman-cloud"),
                        "client",
                        CertificateTemplate.client("barman-cloud-client", Duration.ofDays(1)))
                .forEach((end, template) -> {
                    Credential issued = authority.issue(template, Clock.systemUTC());
                    // The client and the server each trust the certificates in the other's tls.crt.
                    secrets.write(
                            "barman-cloud-" + end + "-tls",
                            "tls.crt",
                            issued.certificatePem() + authority.credential().certificatePem());
                    secrets.write("barman-cloud-" + end + "-tls", "tls.key", issued.keyPem());
                });
        String image = PostgresImage.barmanCloud().name();
        String manifest = manifest(
                        "github.com/cloudnative-pg/plugin-barman-cloud",
                        Programs.version("barman-cloud"),
                        "manifest.yaml")
                .replaceAll("image: \\S+", "image: " + image)
                .replaceAll(
                        "SIDECAR_IMAGE: \\|(\n    \\S+)+",
                        "SIDECAR_IMAGE: " + Base64.getEncoder().encodeToString(image.getBytes(StandardCharsets.UTF_8)));
        install(client, manifest, "barman-cloud");
    }

    private static void install(KubernetesClient client, String manifest, String deployment) {
        client.load(new ByteArrayInputStream(manifest.getBytes(StandardCharsets.UTF_8))).items().stream()
                .filter(object -> !object.getApiVersion().startsWith("cert-manager.io"))
                .forEach(object -> client.resource(object).forceConflicts().serverSideApply());
        var _ = client.apps()
                .deployments()
                .inNamespace(NAMESPACE)
                .withName(deployment)
                .waitUntilReady(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
}
