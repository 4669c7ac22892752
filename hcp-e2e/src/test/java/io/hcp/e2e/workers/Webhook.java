package io.hcp.e2e.workers;

import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.Credential;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.under.UnderCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import java.util.stream.Collectors;

/** A real admission webhook in a tenant's pod: MetalLB's validator of IPAddressPools. */
final class Webhook {
    static final String NAMESPACE = "metallb-system";
    static final String REFUSAL = "admission webhook \"pools.example.com\" denied the request";

    private static final Duration LIFE = Duration.ofHours(2);
    private static final String HOST = "webhook." + NAMESPACE + ".svc";

    /** Inserted into MetalLB's Deployment, directly after its only container. */
    private static final String CERTIFICATE = """
                    volumeMounts:
                    - {name: certificate, mountPath: /tmp/k8s-webhook-server/serving-certs, readOnly: true}
                  volumes:
                  - name: certificate
                    secret: {secretName: webhook}
                  nodeSelector:
            """;

    private Webhook() {}

    static void deploy(Kubectl kubectl) {
        CertificateAuthority authority = CertificateAuthority.create("webhook", LIFE, Clock.systemUTC());
        Credential server =
                authority.issue(CertificateTemplate.server(HOST, LIFE).withDnsNames(HOST), Clock.systemUTC());
        var _ = kubectl.apply(manifests()).orThrow();
        String registered = kubectl.apply("""
            apiVersion: v1
            kind: Secret
            metadata: {name: webhook, namespace: metallb-system}
            type: kubernetes.io/tls
            data: {tls.crt: %s, tls.key: %s}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: webhook, namespace: metallb-system}
            spec: {selector: {component: controller}, ports: [{port: 443, targetPort: 9443}]}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: pools}
            webhooks:
            - name: pools.example.com
              admissionReviewVersions: [v1]
              sideEffects: None
              failurePolicy: Fail
              timeoutSeconds: 10
              clientConfig:
                caBundle: %s
                service: {name: webhook, namespace: metallb-system, path: /validate-metallb-io-v1beta1-ipaddresspool}
              rules:
              - {apiGroups: [metallb.io], apiVersions: [v1beta1], operations: [CREATE, UPDATE], resources: [ipaddresspools]}
            """.formatted(
                                base64(server.certificatePem()),
                                base64(server.keyPem()),
                                base64(authority.credential().certificatePem())))
                .orThrow();
        System.out.println("  " + registered.lines().collect(Collectors.joining(", ")));
    }

    static String pool(String addresses) {
        return """
                apiVersion: metallb.io/v1beta1
                kind: IPAddressPool
                metadata: {name: pool, namespace: %s}
                spec: {addresses: ["%s"]}
                """.formatted(NAMESPACE, addresses);
    }

    /**
     * Returns MetalLB's manifests in webhook-only mode and without the speaker DaemonSet, which this tenant does not
     * need.
     */
    private static String manifests() {
        try (InputStream in = Objects.requireNonNull(UnderCluster.class.getResourceAsStream("metallb.yaml"))) {
            String all = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return Arrays.stream(all.split("\n---\n"))
                    .filter(document -> !document.contains("kind: DaemonSet"))
                    .collect(Collectors.joining("\n---\n"))
                    .replace("--webhook-mode=disabled", "--webhook-mode=onlywebhook")
                    .replace("      nodeSelector:\n", CERTIFICATE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
