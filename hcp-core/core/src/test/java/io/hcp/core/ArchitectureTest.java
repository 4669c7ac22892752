package io.hcp.core;

import static com.tngtech.archunit.base.DescribedPredicate.anyElementThat;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameStartingWith;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArchitectureTest {
    private static final JavaClasses ALL = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.hcp.api", "io.hcp.pki", "io.hcp.konnectivity", "io.hcp.core");
    private static final JavaClasses MODULE = ALL.that(resideInAPackage("io.hcp.core.."));

    @Test
    void purePackages_worldOutside_isNotTouched() {
        DescribedPredicate<JavaClass> outside = resideInAPackage(HttpClient.class.getPackageName() + "..")
                .or(assignableTo(Files.class))
                .or(nameStartingWith("java.lang.Process"))
                .or(resideInAnyPackage(
                        "io.hcp.core.internal.local..",
                        "io.hcp.core.internal.component..",
                        "io.hcp.core.internal.execute..",
                        "io.hcp.core.internal.files..",
                        "io.hcp.core.internal.gateway..",
                        "io.hcp.core.internal.progress..",
                        "io.hcp.core.internal.time.."));
        noClasses()
                .that()
                .resideInAnyPackage(
                        "..internal.plan..",
                        "..internal.step..",
                        "..internal.blueprint..",
                        "..internal.catalog..",
                        "..internal.spec..",
                        "..internal.usage..",
                        "..internal.report..",
                        "..internal.cluster.datastore.cnpg.objects..",
                        "..internal.cluster.view..",
                        "..internal.cluster.request..",
                        "..internal.cluster.form..",
                        "..internal.cluster.pki..",
                        "..internal.cluster.plan..",
                        "..internal.cluster.record..",
                        "..internal.cluster.render..",
                        "..internal.cluster.crd..")
                .should()
                .dependOnClassesThat(outside)
                .check(MODULE);
    }

    @Test
    void engineAndSteps_worldOutside_isReachedThroughGatewaysAlone() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "..internal.engine..",
                        "..internal.execute..",
                        "..internal.machine..",
                        "..internal.sharing..",
                        "..internal.cluster..")
                .and()
                .resideOutsideOfPackage("..internal.cluster.fabric..")
                .should()
                .dependOnClassesThat(resideInAPackage(HttpClient.class.getPackageName() + "..")
                        .or(assignableTo(Files.class))
                        .or(nameStartingWith("java.lang.Process"))
                        .or(resideInAnyPackage(
                                "..internal.local..",
                                "..internal.component..",
                                "..internal.files..",
                                "..internal.tenant..",
                                "..internal.cluster.fabric..")))
                .check(MODULE);
    }

    @Test
    void publicMethods_internalTypes_areNotShown() {
        DescribedPredicate<JavaClass> internal = resideInAPackage("..internal..");
        methods()
                .that()
                .arePublic()
                .and()
                .areDeclaredInClassesThat()
                .resideInAPackage("io.hcp.core")
                .and()
                .areDeclaredInClassesThat()
                .arePublic()
                .should()
                .notHaveRawReturnType(internal)
                .andShould()
                .haveRawParameterTypes(not(anyElementThat(internal)))
                .check(MODULE);
    }

    @Test
    void module_heavyLibraries_areNotUsed() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "com.fasterxml..",
                        "tools.jackson..",
                        "io.netty..",
                        "com.google.common..",
                        "com.google.protobuf..")
                .check(MODULE);
    }

    /** An application that embeds only the local backend needs no Kubernetes client. */
    @Test
    void module_kubernetesClient_isUsedByTheBackendOfPodsAlone() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.hcp.core", "..internal.cluster..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.fabric8..")
                .check(MODULE);
        noClasses()
                .that()
                .resideOutsideOfPackages("io.hcp.core", "..internal.cluster.fabric..", "..internal.cluster.form..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.fabric8.kubernetes.client..")
                .check(MODULE);
    }

    /** Rendering code uses the Kubernetes model classes, but no client that could send requests. */
    @Test
    void rendering_kubernetesClient_isItsModelAlone() {
        noClasses()
                .that()
                .resideInAPackage("..internal.cluster.render..")
                .should()
                .dependOnClassesThat(resideInAPackage("io.fabric8..")
                        .and(not(resideInAnyPackage(
                                "io.fabric8.kubernetes.api.model..", "io.fabric8.kubernetes.api.builder.."))))
                .check(MODULE);
    }

    @Test
    void module_sleepAndOwnThreads_areNotUsed() {
        noClasses()
                .should()
                .callMethodWhere(target(owner(assignableTo(Thread.class))).and(target(nameMatching("sleep"))))
                .check(ALL);
        noClasses()
                .should()
                .callConstructorWhere(target(owner(assignableTo(Thread.class))))
                .check(ALL);
    }

    /** The application can occupy the common pool, which has a single thread on two processors. */
    @Test
    void module_commonPool_isNotUsed() {
        noClasses()
                .should()
                .accessTargetWhere(
                        DescribedPredicate.describe("it uses the common pool", ArchitectureTest::usesCommonPool))
                .check(ALL);
    }

    private static boolean usesCommonPool(JavaAccess<?> access) {
        return access.getTarget() instanceof CodeUnitAccessTarget target
                && target.getFullName()
                        .matches(
                                "java\\..*(Async|onExit|parallel|parallelStream|commonPool|delayedExecutor|SubmissionPublisher.<init>)\\(.*")
                && target.getRawParameterTypes().stream().noneMatch(type -> type.isEquivalentTo(Executor.class));
    }

    @Test
    void module_environment_isReadAtTheEntryAlone() {
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName(HostedControlPlanes.class.getName())
                .and()
                .doNotHaveFullyQualifiedName(ConsoleProgress.class.getName())
                .should()
                .callMethodWhere(target(owner(assignableTo(System.class))).and(target(nameMatching("getenv"))))
                .check(ALL);
    }

    @Test
    void packages_dependencies_haveOneDirection() {
        layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .layer("api")
                .definedBy("io.hcp.api..")
                .layer("pki")
                .definedBy("io.hcp.pki..")
                .layer("konnectivity")
                .definedBy("io.hcp.konnectivity..")
                .layer("description")
                .definedBy("..internal.spec..", "..internal.blueprint..", "..internal.catalog..", "..internal.worker..")
                .layer("render")
                .definedBy("..internal.cluster.render..", "..internal.cluster.view..")
                .layer("usage")
                .definedBy("..internal.usage..")
                .layer("snapshot")
                .definedBy("..internal.snapshot..", "..internal.snapshotstore..")
                .layer("move")
                .definedBy("..core.internal.move..")
                .layer("plan")
                .definedBy("..internal.plan..", "..internal.step..")
                .layer("time")
                .definedBy("..internal.time..")
                .layer("progress")
                .definedBy("..internal.progress..")
                .layer("gateway")
                .definedBy("..internal.gateway..")
                .layer("execute")
                .definedBy("..internal.execute..")
                .layer("engine")
                .definedBy("..internal.engine..")
                .layer("machine")
                .definedBy("..internal.machine..")
                .layer("local")
                .definedBy("..internal.local..")
                .layer("journal")
                .definedBy("..internal.journal..")
                .layer("tenant")
                .definedBy("..internal.tenant..")
                .layer("datastore")
                .definedBy("..internal.datastore..")
                .layer("sharing")
                .definedBy("..internal.sharing..")
                .layer("form")
                .definedBy("..internal.cluster.form..")
                .layer("record")
                .definedBy(
                        "..internal.cluster.record..",
                        "..internal.cluster.pki..",
                        "..internal.cluster.plan..",
                        "..internal.cluster.request..",
                        "..internal.cluster.datastore.cnpg.objects..")
                .layer("under")
                .definedBy("..internal.cluster.gateway..")
                .layer("pods")
                .definedBy(resideInAPackage("..internal.cluster..")
                        .and(not(resideInAnyPackage(
                                "..cluster.form..",
                                "..cluster.render..",
                                "..cluster.view..",
                                "..cluster.record..",
                                "..cluster.pki..",
                                "..cluster.plan..",
                                "..cluster.request..",
                                "..cnpg.objects..",
                                "..cluster.gateway..",
                                "..cluster.crd..",
                                "..cluster.install..",
                                "..cluster.fabric.."))))
                .layer("resource")
                .definedBy("..internal.cluster.crd..")
                .layer("install")
                .definedBy("..internal.cluster.install..")
                .layer("fabric")
                .definedBy("..internal.cluster.fabric..")
                .layer("entry")
                .definedBy("io.hcp.core")
                .whereLayer("api")
                .mayNotAccessAnyLayer()
                .whereLayer("pki")
                .mayOnlyAccessLayers("api")
                .whereLayer("konnectivity")
                .mayOnlyAccessLayers("api", "pki")
                .whereLayer("description")
                .mayOnlyAccessLayers("api", "pki", "konnectivity")
                .whereLayer("render")
                .mayOnlyAccessLayers("api", "konnectivity", "pki", "description", "form")
                .whereLayer("usage")
                .mayOnlyAccessLayers("api", "konnectivity")
                .whereLayer("snapshot")
                .mayOnlyAccessLayers("api", "pki", "description", "datastore")
                .whereLayer("plan")
                .mayOnlyAccessLayers("api", "konnectivity", "description", "snapshot")
                .whereLayer("move")
                .mayOnlyAccessLayers("api", "snapshot", "datastore", "plan", "progress")
                .whereLayer("time")
                .mayOnlyAccessLayers("api")
                .whereLayer("progress")
                .mayOnlyAccessLayers("api")
                .whereLayer("gateway")
                .mayOnlyAccessLayers("api", "konnectivity", "pki", "description", "usage")
                .whereLayer("execute")
                .mayOnlyAccessLayers("api", "konnectivity", "plan", "time", "progress")
                .whereLayer("engine")
                .mayOnlyAccessLayers(
                        "api",
                        "konnectivity",
                        "description",
                        "usage",
                        "snapshot",
                        "plan",
                        "time",
                        "progress",
                        "gateway",
                        "execute")
                .whereLayer("machine")
                .mayOnlyAccessLayers(
                        "api",
                        "konnectivity",
                        "pki",
                        "description",
                        "usage",
                        "snapshot",
                        "plan",
                        "time",
                        "progress",
                        "gateway",
                        "engine",
                        "datastore",
                        "sharing")
                .whereLayer("local")
                .mayOnlyAccessLayers(
                        "api",
                        "konnectivity",
                        "pki",
                        "description",
                        "usage",
                        "time",
                        "gateway",
                        "journal",
                        "tenant",
                        "datastore")
                .whereLayer("local")
                .mayOnlyBeAccessedByLayers("entry")
                .whereLayer("resource")
                .mayOnlyAccessLayers("api", "konnectivity", "description")
                .whereLayer("install")
                .mayOnlyAccessLayers("api", "konnectivity", "time", "record", "resource")
                .whereLayer("journal")
                .mayOnlyAccessLayers("api", "konnectivity", "description", "gateway")
                .whereLayer("tenant")
                .mayOnlyAccessLayers("api", "konnectivity", "pki", "description", "usage", "time")
                .whereLayer("datastore")
                .mayOnlyAccessLayers("api", "konnectivity", "pki", "description", "time")
                .whereLayer("sharing")
                .mayOnlyAccessLayers(
                        "api",
                        "konnectivity",
                        "description",
                        "snapshot",
                        "plan",
                        "time",
                        "gateway",
                        "engine",
                        "datastore")
                .whereLayer("form")
                .mayNotAccessAnyLayer()
                .whereLayer("record")
                .mayOnlyAccessLayers("api", "konnectivity", "pki", "description", "plan", "form", "render")
                .whereLayer("under")
                .mayOnlyAccessLayers(
                        "api", "konnectivity", "pki", "description", "usage", "gateway", "datastore", "form")
                .whereLayer("pods")
                .mayOnlyAccessLayers(
                        "api",
                        "konnectivity",
                        "pki",
                        "description",
                        "usage",
                        "snapshot",
                        "plan",
                        "time",
                        "progress",
                        "gateway",
                        "journal",
                        "engine",
                        "datastore",
                        "sharing",
                        "move",
                        "form",
                        "record",
                        "render",
                        "under",
                        "install")
                .whereLayer("fabric")
                .mayOnlyAccessLayers(
                        "api",
                        "konnectivity",
                        "pki",
                        "description",
                        "usage",
                        "time",
                        "gateway",
                        "datastore",
                        "tenant",
                        "form",
                        "under",
                        "resource",
                        "install")
                .whereLayer("fabric")
                .mayOnlyBeAccessedByLayers("entry")
                .check(ALL);
    }

    /** Checks each package by itself, and each package together with all packages below it. */
    @ParameterizedTest
    @ValueSource(strings = {"(**)", "core.internal.(*)..", "core.internal.(*).(*)..", "core.internal.(*).(*).(*).."})
    void packages_atAnyDepth_haveNoCycle(String slice) {
        slices().matching("io.hcp." + slice)
                .should()
                .beFreeOfCycles()
                .check(ALL.that(resideOutsideOfPackage("io.hcp.api..")));
    }
}
