package io.hcp.core;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.status.StatusWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules for the feature packages of the Kubernetes backend, as {@code docs/architecture.md} describes them. */
class FeaturePackagesTest {
    private static final String ROOT = "io.hcp.core.internal.cluster";
    private static final JavaClasses BACKEND = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(ROOT);
    private static final Set<String> BASE = Set.of(
            "form", "view", "gateway", "fabric", "crd", "install", "render", "record", "pki", "plan", "request",
            "state", "status", "step", "rollout", "members");

    /** The types that a feature offers to other features. All its other types are internal. */
    private static final Map<String, String> EXPORTS = Map.ofEntries(
            Map.entry("adoption", "AdoptionStage OpenAdoption"),
            Map.entry("client", "ClusterDirectory"),
            Map.entry(
                    "certificates",
                    "CaSteps CertificateStatus CertificateSteps NamedCertificates SecretExposure ServedCertificates WithdrawnTrust"),
            Map.entry("consistency", "DataCheck"),
            Map.entry("credentials", "CredentialReconciler SupersededTokens TenantCredentials"),
            Map.entry("datastore", "ClusterDataStores DataStoreReconciler DataStoreSteps StoreTenants"),
            Map.entry("deletion", "DeletionPlanner DeletionSteps LastSnapshot PodRemoval"),
            Map.entry("encryption", "EncryptionKeySteps KmsCoverage"),
            Map.entry(
                    "endpoint",
                    "ChosenNames EgressChoice EndpointPlanner EndpointSteps FreeEndpoint PublishedEndpoint RoutedNames ServiceState"),
            Map.entry(
                    "etcd",
                    "EmptyEtcd EtcdConnections EtcdPlanner EtcdSpaceMonitor EtcdSpaceReport EtcdStart EtcdSteps MemberReadiness StrandedMembers UnreadyMembers VolumeBlockers VolumeSteps"),
            Map.entry("failover", "NodeFailover ReplicaSpread TenantPlacement"),
            Map.entry("hibernation", "HibernationPlanner"),
            Map.entry("manifests", "ManifestSteps"),
            Map.entry("operation", "ChangeRequests Requests"),
            Map.entry("probe", "ProbeFindings ProbeResult QuotaSteps StoredAmount TenantProbe"),
            Map.entry(
                    "provisioning",
                    "BootstrapSteps ControlPlaneSteps Provisioner ProvisioningBlockers ProvisioningPlanner ReadinessSteps RenderRevisionUpgrade RequestedChanges RolloutSteps SleepChange SpecReferences SpecResolver SpecSteps TenantInspector TenantObserver VersionChange"),
            Map.entry("rotation", "RotationPlanner RotationState RotationStore RotationText"),
            Map.entry("snapshot", "Schedules"),
            Map.entry("upgrade", "UpgradePath"));

    @Test
    void features_typesOfOtherFeatures_areExactlyTheExportedOnes() {
        Set<String> used = BACKEND.stream()
                .filter(type -> !packageOf(type).isEmpty())
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream()
                        .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                        .filter(target ->
                                isFeature(target) && !packageOf(target).equals(packageOf(type))))
                .map(target -> packageOf(target) + "." + outermost(target).getSimpleName())
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(used)
                .containsExactlyInAnyOrderElementsOf(EXPORTS.entrySet().stream()
                        .flatMap(feature ->
                                Stream.of(feature.getValue().split(" ", -1)).map(type -> feature.getKey() + "." + type))
                        .toList());
    }

    @Test
    void basePackages_features_areNotUsed() {
        List<String> uses = BACKEND.stream()
                .filter(type -> BASE.contains(packageOf(type)))
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(dependency -> isFeature(dependency.getTargetClass()))
                .map(dependency -> dependency.getDescription())
                .toList();

        assertThat(uses).isEmpty();
    }

    @Test
    void status_ofTenants_isWrittenByOneClass() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(StatusWriter.class)
                .should()
                .accessTargetWhere(target(owner(JavaClass.Predicates.equivalentTo(TenantResourceClient.class)))
                        .and(target(nameMatching("editStatus"))))
                .check(BACKEND);
    }

    @Test
    void planners_gateways_areNotCalled() {
        noClasses()
                .that()
                .haveSimpleNameEndingWith("Planner")
                .or()
                .haveSimpleNameEndingWith("Blockers")
                .should()
                .accessTargetWhere(
                        target(owner(resideInAPackage("..gateway.."))).and(target(nameMatching("(?!name$).*"))))
                .check(new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .importPackages(ROOT, "io.hcp.core.internal.machine"));
    }

    private static boolean isFeature(JavaClass type) {
        return !packageOf(type).isEmpty() && !BASE.contains(packageOf(type));
    }
    /** Returns the first package below the root; empty for the root itself, and for types outside of it. */
    private static String packageOf(JavaClass type) {
        String name = type.getPackageName();
        return name.startsWith(ROOT + ".") ? name.substring(ROOT.length() + 1).split("\\.", -1)[0] : "";
    }

    private static JavaClass outermost(JavaClass type) {
        return type.getEnclosingClass().map(FeaturePackagesTest::outermost).orElse(type);
    }
}
