package io.hcp.core.internal.spec.rules.component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.AuditLevel;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.fixture.Tenants;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.spec.AcceptedSpec;
import io.hcp.core.internal.spec.ClusterDefaults;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.core.internal.spec.rules.ClusterRules;
import io.hcp.core.internal.spec.rules.LocalRules;
import io.hcp.core.internal.worker.JoinCheck;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values of {@code extraArgs} that would break joining, DNS, auditing or the start of a component. */
class InputsFlagsTest {
    private static final String VOLUMES = """
            additionalVolumes: [
              {name: files, configMap: {name: files}},
              {name: listed, secret: {secretName: listed, items: [{key: a, path: sub/a.yaml}]}},
              {name: empty, emptyDir: {}}, {name: written, emptyDir: {}}],
            additionalInitContainers: [
              {name: writer, image: "example.com/writer:1", volumeMounts: [{name: written, mountPath: /out}]}]""";
    private static final String MOUNTS = """
            volumeMounts: [
              {name: files, mountPath: /etc/files/}, {name: files, mountPath: /etc/single.yaml, subPath: a.yaml},
              {name: listed, mountPath: /etc/listed}, {name: empty, mountPath: /etc/empty},
              {name: written, mountPath: /etc/written}]""";

    private static TenantControlPlane tenant(String component, String flags) {
        return Documents.read("""
                {apiVersion: hcp.io/v1alpha1, kind: TenantControlPlane, metadata: {name: acme},
                 spec: {kubernetes: {version: 1.36.3}, addons: {coreDNS: {enabled: true}, kubeProxy: {enabled: true}},
                        controlPlane: {%s, %s: {%s, extraArgs: {%s}}}}}
                """.formatted(VOLUMES, component, MOUNTS, flags));
    }

    private static TenantControlPlane resolved(TenantControlPlane tenant) {
        return ClusterDefaults.resolve(tenant, Optional.empty());
    }

    private static List<Problem> problems(TenantControlPlane tenant) {
        return SpecValidator.problems(resolved(tenant), ClusterRules.ALL);
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvFileSource(resources = "flag-values.txt", delimiter = '|')
    @Tag("remedy")
    void check_harmfulValue_isRefusedUntilCorrected(String component, String flags, String code, String corrected) {
        assertThat(problems(tenant(component, flags))).singleElement().satisfies(problem -> {
            assertThat(problem.code()).isEqualTo(code);
            assertThat(problem.path()).startsWith("spec.controlPlane." + component + ".extraArgs[");
            assertThat(problem.remedy()).doesNotEndWith("...");
        });
        assertThat(problems(tenant(component, corrected))).isEmpty();
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvFileSource(resources = "flag-values.txt", delimiter = '|')
    void check_valueThatTheTenantAlreadyHas_isTolerated(String component, String flags) {
        TenantControlPlane stored = resolved(tenant(component, flags));

        assertThatNoException()
                .isThrownBy(() -> SpecValidator.check(
                        stored.withControlPlane(plane -> plane.replicas(3)),
                        ClusterRules.ALL,
                        () -> List.of(new AcceptedSpec(stored, 8))));
    }

    @ParameterizedTest(name = "1a: {0}")
    @CsvSource(delimiter = '|', textBlock = """
            *,-nodeipam                    | *,-nodeipam,bootstrapsigner,tokencleaner
            *,-tokencleaner                | *,-tokencleaner,bootstrapsigner
            *,-bootstrap-signer-controller | *,-bootstrap-signer-controller,tokencleaner
            *,tokencleaner,bootstrapsigner | *,tokencleaner,bootstrapsigner
            """)
    void render_controllers_keepThoseOfTokensUnlessNamed(String written, String rendered) {
        TenantControlPlane tenant = tenant("controllerManager", "controllers: '" + written + "'");

        assertThat(Blueprint.controllers(tenant, Blueprint.RENDER_REVISION)).hasToString(rendered);
        assertThat(Blueprint.controllers(tenant, Blueprint.MERGES_SETTINGS - 1)).hasToString(written);
    }

    @Test
    @DisplayName("1b: an audit webhook needs a policy")
    void check_auditWebhookWithoutPolicy_namesTheField() {
        TenantControlPlane tenant = tenant("apiServer", "audit-webhook-config-file: /etc/files/webhook.conf");

        assertThat(problems(tenant))
                .singleElement()
                .extracting(Problem::remedy)
                .asString()
                .contains("kubernetes.auditPolicy");
        assertThat(problems(tenant.withKubernetes(
                        k -> k.auditPolicy(p -> p.addRule(r -> r.level(AuditLevel.METADATA))))))
                .isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            3a | controllerManager | cloud-provider: openstack                   | write external
            3b | apiServer         | admission-control-config-file: /etc/extra/a | apiServer.volumeMounts
            4a | controllerManager | allocate-node-cidrs: "false"                | networkProfile.allocateNodeCidrs
            4d | apiServer         | authorization-config: /etc/files/a          | kubernetes.authorization.webhooks
            4d | apiServer         | authorization-mode: "Node,RBAC,Webhook"     | kubernetes.authorization.webhooks
            """)
    void check_refusedFlag_saysWhatToWrite(String input, String component, String flags, String remedy) {
        assertThat(problems(tenant(component, flags)))
                .as(input)
                .singleElement()
                .extracting(Problem::remedy)
                .asString()
                .contains(remedy);
    }

    @Test
    void check_fileOutsideOfMounts_isAcceptedForProcessesAndOwnImages() {
        TenantControlPlane tenant = Tenants.plain("1.36.3")
                .withControlPlane(c -> c.apiServer(a -> a.putExtraArg("tracing-config-file", "/etc/tracing.yaml")));

        assertThat(SpecValidator.problems(tenant, LocalRules.ALL)).isEmpty();
        assertThat(problems(tenant("apiServer", "tracing-config-file: /etc/tracing.yaml")
                        .withControlPlane(
                                c -> c.registrySettings(r -> r.putImage("kube-apiserver", i -> i.tagSuffix("-own"))))))
                .isEmpty();
    }

    @Test
    void check_controllerThatAMinorRemoved_isRefusedOnlyThere() {
        TenantControlPlane tenant = tenant("controllerManager", "controllers: '*,-route'");

        assertThat(problems(tenant)).isEmpty();
        assertThat(problems(tenant.withKubernetesVersion("1.37.2")))
                .extracting(Problem::code)
                .containsExactly("ControllerUnknown");
    }

    @ParameterizedTest(name = "1a: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            controllerManager | controllers: "*,-nodeipam"           | 9  | begin the list with "bootstrapsigner,"
            controllerManager | controllers: "*,-bootstrapsigner"    | 10 | begin the list with "bootstrapsigner,"
            controllerManager | controllers: "*,-csrsigning"         | 10 | begin the list with "csrsigning,"
            apiServer         | enable-bootstrap-token-auth: "false" | 10 | [enable-bootstrap-token-auth] is false
            apiServer         | anonymous-auth: "0"                  | 10 | [anonymous-auth] is false
            """)
    void joinCheck_joiningCannotWork_refuses(String component, String flags, int revision, String message) {
        assertThatExceptionOfType(HcpException.class)
                .isThrownBy(() -> JoinCheck.require(tenant(component, flags), revision))
                .withMessageContaining(message)
                .satisfies(e -> assertThat(e.kind()).isEqualTo(ErrorKind.BLOCKED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"bootstrapsigner,*,-nodeipam", "bootstrapsigner,*,-csrapproving"})
    void joinCheck_earlierRevisionWithTheSigner_accepts(String controllers) {
        assertThatNoException()
                .isThrownBy(
                        () -> JoinCheck.require(tenant("controllerManager", "controllers: '" + controllers + "'"), 2));
    }
}
