package io.hcp.core.internal.cluster.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.hcp.api.Installation;
import io.hcp.api.Installation.Action;
import io.hcp.api.Installation.Change;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.fixture.VirtualTime;
import io.hcp.core.internal.cluster.crd.InstalledObject;
import io.hcp.core.internal.cluster.crd.InstalledObjects;
import io.hcp.core.internal.cluster.crd.NamespacePolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InstallerTest {
    private static final String DEFINITION = "tenantcontrolplanes.hcp.io";

    private final Cluster cluster = new Cluster();
    private final Installer installer = new Installer(cluster, new VirtualTime());

    @Test
    void install_emptyCluster_createsCrdsFirstAndWaitsUntilTheyAreServed() {
        cluster.servedAfter = 3;

        Installation done = installer.install();

        assertThat(done.changes()).extracting(Change::action).containsOnly(Action.CREATE);
        assertThat(cluster.writes)
                .containsExactly(
                        "create " + DEFINITION,
                        "create datastores.hcp.io",
                        "create tenantsnapshots.hcp.io",
                        "create tenantoperations.hcp.io",
                        "create tenantsnapshotschedules.hcp.io",
                        "create tenantjointokens.hcp.io",
                        "create tenantkubeconfigs.hcp.io",
                        "create hcp",
                        "create hcp-tenants",
                        "create hcp-usage",
                        "create hcp-databases",
                        "create hcp-client",
                        "create hcp-view",
                        "create hcp-edit");
        assertThat(cluster.servedAfter).isZero();
    }

    @Test
    void install_withNamespacePolicy_makesItLast() {
        Installer more = new Installer(cluster, new VirtualTime(), NamespacePolicy.objects());

        assertThat(more.plan().changes().stream().skip(14).map(Change::toString))
                .containsExactly(
                        "create ValidatingAdmissionPolicy hcp-namespaces-with-data",
                        "create ValidatingAdmissionPolicyBinding hcp-namespaces-with-data-binding");
        more.install();
        assertThat(more.plan().isEmpty()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1.30.14", "v1.30.9-gke.1127000", "1.9.11"})
    @Tag("remedy")
    void install_olderKubernetes_isRefusedBeforeAnythingIsWritten(String version) {
        cluster.version = version;

        assertThatThrownBy(installer::install)
                .isInstanceOfSatisfying(
                        HcpException.class, e -> assertThat(e.kind()).isEqualTo(ErrorKind.UNSUPPORTED))
                .hasMessageContaining("runs Kubernetes " + version)
                .hasMessageContaining("Remedy: upgrade the under cluster to Kubernetes 1.31 or later");
        assertThat(cluster.writes).isEmpty();

        cluster.version = "v1.31.0-eks-a737599";
        assertThat(installer.install().isEmpty()).isFalse();
    }

    @Test
    void install_policyThatIsNotServed_isRefusedBeforeAnythingIsWritten() {
        cluster.unserved = "ValidatingAdmissionPolicy"; // before Kubernetes 1.30
        Installer more = new Installer(cluster, new VirtualTime(), NamespacePolicy.objects());

        assertThatThrownBy(more::install)
                .isInstanceOfSatisfying(
                        HcpException.class, e -> assertThat(e.kind()).isEqualTo(ErrorKind.UNSUPPORTED))
                .hasMessageContaining("ValidatingAdmissionPolicy")
                .hasMessageContaining("Remedy: use Kubernetes 1.30 or later for the under cluster")
                .hasMessageContaining("protectNamespaces()");
        assertThat(cluster.writes).isEmpty();
        assertThat(installer.install().isEmpty()).isFalse(); // as the remedy says
    }

    @Test
    void install_again_writesNothing() {
        installer.install();
        cluster.writes.clear();

        assertThat(installer.install().isEmpty()).isTrue();
        assertThat(cluster.writes).isEmpty();
        assertThat(installer.plan().toString())
                .startsWith("none   CustomResourceDefinition " + DEFINITION
                        + "\nnone   CustomResourceDefinition datastores.hcp.io\n")
                .endsWith("\nnone   ClusterRole hcp-edit");
    }

    @Test
    void install_newerRevision_isKept() {
        installer.install();
        cluster.writes.clear();
        cluster.annotate(DEFINITION, "99");
        cluster.get(DEFINITION).getAdditionalProperties().put("spec", Map.of("unknown", "to us"));

        assertThat(installer.install().changes().get(0).toString())
                .isEqualTo("keep   CustomResourceDefinition " + DEFINITION
                        + ": the installed revision 99 is newer than this library's revision "
                        + InstalledObjects.REVISION);
        assertThat(cluster.writes).isEmpty();
    }

    @Test
    void install_revisionThatCannotBeRead_isOlder() {
        installer.install();
        cluster.writes.clear();
        cluster.annotate(DEFINITION, "v2");

        assertThat(installer.plan().changes().get(0).reason())
                .isEqualTo("from revision 0 to " + InstalledObjects.REVISION);
        installer.install();
        assertThat(cluster.writes).containsExactly("replace " + DEFINITION);
        assertThat(installer.plan().isEmpty()).isTrue();
    }

    @Test
    void install_conflict_retries() {
        cluster.conflicts = 2;

        assertThat(installer.install().changes()).extracting(Change::action).containsOnly(Action.CREATE);

        Cluster busy = new Cluster();
        busy.conflicts = 100;
        assertThatThrownBy(() -> new Installer(busy, new VirtualTime()).install())
                .isInstanceOfSatisfying(
                        HcpException.class, e -> assertThat(e.kind()).isEqualTo(ErrorKind.CONFLICT));
        assertThat(busy.conflicts).isEqualTo(95);
    }

    @Test
    @Tag("remedy")
    void install_foreignRole_isBlockedBeforeAnythingIsWritten() {
        installer.install();
        cluster.writes.clear();
        cluster.objects.remove(DEFINITION);
        cluster.get("hcp-edit").getMetadata().setLabels(Map.of("app.kubernetes.io/managed-by", "Helm"));

        assertThatThrownBy(installer::install)
                .hasMessageContaining("ClusterRole hcp-edit already exists and was not installed by this library")
                .hasMessageContaining("it has no label app.kubernetes.io/managed-by=hcp")
                .hasMessageContaining("Remedy: if nothing else depends on it, add that label");
        assertThat(cluster.writes).isEmpty();

        cluster.get("hcp-edit").getMetadata().setLabels(Map.of("app.kubernetes.io/managed-by", "hcp"));
        installer.install();
        assertThat(installer.plan().isEmpty()).isTrue();
    }

    @Test
    @Tag("remedy")
    void install_namesAreTaken_isBlockedWithTheReason() {
        cluster.namesTaken = true;

        assertThatThrownBy(installer::install)
                .isInstanceOfSatisfying(
                        HcpException.class, e -> assertThat(e.kind()).isEqualTo(ErrorKind.BLOCKED))
                .hasMessageContaining("\"tcp\" is already in use")
                .hasMessageContaining("Remedy: remove the conflicting names from spec.names of the other CRD");

        cluster.namesTaken = false;
        installer.install();
        assertThat(installer.plan().isEmpty()).isTrue();
    }

    @Test
    void install_neverServed_endsInTime() {
        cluster.servedAfter = Integer.MAX_VALUE;

        assertThatThrownBy(installer::install)
                .isInstanceOfSatisfying(
                        HcpException.class, e -> assertThat(e.kind()).isEqualTo(ErrorKind.TIMEOUT))
                .hasMessageContaining("is not established after 60 s");
    }

    /** An under cluster in memory. */
    private static final class Cluster implements InstallationObjects {
        private final Map<String, GenericKubernetesResource> objects = new HashMap<>();
        private final List<String> writes = new ArrayList<>();
        private int conflicts;
        private int servedAfter;
        private boolean namesTaken;
        private String unserved = "";
        private String version = "v1.36.3";

        GenericKubernetesResource get(String name) {
            return Objects.requireNonNull(objects.get(name));
        }

        void annotate(String name, String revision) {
            Map<String, String> annotations = new HashMap<>();
            annotations.put("hcp.io/crd-revision", revision);
            get(name).getMetadata().setAnnotations(annotations);
        }

        @Override
        public Optional<GenericKubernetesResource> find(InstalledObject desired) {
            Optional<GenericKubernetesResource> found = Optional.ofNullable(objects.get(desired.name()));
            found.ifPresent(this::judge);
            return found;
        }

        private void judge(GenericKubernetesResource object) {
            boolean served = servedAfter == 0;
            servedAfter = Math.max(0, servedAfter - 1);
            object.setAdditionalProperty(
                    "status",
                    Map.of(
                            "conditions",
                            List.of(
                                    Map.of(
                                            "type",
                                            "NamesAccepted",
                                            "status",
                                            namesTaken ? "False" : "True",
                                            "message",
                                            "\"tcp\" is already in use"),
                                    Map.of("type", "Established", "status", served ? "True" : "False"))));
        }

        @Override
        public GenericKubernetesResource create(GenericKubernetesResource object) {
            return write("create ", object);
        }

        @Override
        public GenericKubernetesResource replace(GenericKubernetesResource object) {
            return write("replace ", object);
        }

        @Override
        public String version() {
            return version;
        }

        @Override
        public boolean isServed(InstalledObject desired) {
            return !desired.kind().equals(unserved);
        }

        private GenericKubernetesResource write(String verb, GenericKubernetesResource object) {
            if (object.getKind().equals(unserved)) {
                throw new HcpException(ErrorKind.UNSUPPORTED, "there is no " + unserved, "use another version");
            }
            if (conflicts > 0) {
                conflicts--;
                throw new HcpException(ErrorKind.CONFLICT, "somebody else was faster", "try again");
            }
            writes.add(verb + object.getMetadata().getName());
            objects.put(object.getMetadata().getName(), object);
            return object;
        }
    }
}
