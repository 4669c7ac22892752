package io.hcp.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.internal.cluster.crd.InstalledObject;
import io.hcp.core.internal.cluster.crd.InstalledObjects;
import io.hcp.core.internal.cluster.crd.NamespacePolicy;
import io.hcp.core.internal.cluster.crd.OperatorRoles;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.yaml.PortableYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the chart has the library's CRDs and roles. {@code -Dhcp.goldens=write} generates them. */
class ChartTest {
    @Test
    void crds_ofTheChart_areThoseThatInstallCreates() throws IOException {
        assertGenerated("chart/crds/definitions.yaml", InstalledObjects.crds());
    }

    @Test
    void roles_ofTheChart_areDerivedFromThoseOfTheLibrary() throws IOException {
        String adoption = PortableYaml.write(OperatorRoles.adoption().tree()).replaceFirst("(?s).*\nrules:\n", "");
        assertGenerated(
                "chart/templates/roles.yaml",
                OperatorRoles.all().stream()
                        .map(role -> PortableYaml.write(role.tree())
                                + (role.name().equals(OperatorRoles.TENANTS)
                                        ? "{{- if .Values.kamajiAdoption }}\n" + adoption + "{{- end }}\n"
                                        : "")));
    }

    @Test
    void clusterApiCrds_ofTheChart_haveTheFieldsOfATenant() throws IOException {
        assertGenerated(
                "chart/files/cluster-api/crds.yaml", ClusterApiCrds.all().map(PortableYaml::write));
    }

    @Test
    void namespacePolicy_ofTheChart_isThatOfTheLibrary() throws IOException {
        assertGenerated("chart/files/namespace-policy.yaml", NamespacePolicy.objects());
    }

    @Test
    void names_thatTheOperatorUses_areThoseOfTheChart() {
        assertThat(Operator.NAME).isEqualTo(OperatorRoles.NAME);
        assertThat(NamespacePermissions.CLUSTER_ROLE).isEqualTo(OperatorRoles.TENANTS);
        assertThat(List.of(Kind.TENANT, Kind.DATA_STORE, Kind.KUBECONFIG, Kind.JOIN_TOKEN))
                .allMatch(kind -> kind.apiVersion().equals(NamespacePermissions.API_VERSION))
                .extracting(Kind::name)
                .isEqualTo(NamespacePermissions.WITH_FINALIZERS);
    }

    private static void assertGenerated(String name, List<InstalledObject> objects) throws IOException {
        assertGenerated(name, objects.stream().map(object -> PortableYaml.write(object.tree())));
    }

    private static void assertGenerated(String name, Stream<String> documents) throws IOException {
        Path file = Path.of(name);
        String yaml = documents.collect(
                Collectors.joining("---\n", "# Generated from the library by ChartTest. Do not edit.\n", ""));
        if (System.getProperty("hcp.goldens", "").equals("write")) {
            Files.writeString(file, yaml);
        }
        assertThat(file).hasContent(yaml);
    }
}
