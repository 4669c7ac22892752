package io.hcp.operator;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.hcp.core.HostedControlPlanes;
import org.junit.jupiter.api.Test;

class ArchitectureTest {
    private static final JavaClasses MODULE = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.hcp.operator");

    @Test
    void module_classesButMain_areNotPublic() {
        noClasses().that().doNotBelongToAnyOf(Main.class).should().bePublic().check(MODULE);
    }

    /** An administrator runs {@code recover}. */
    @Test
    void module_installing_isLeftToTheAdministrator() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(RecoverCommand.class)
                .should()
                .callMethod(HostedControlPlanes.class, "install")
                .check(MODULE);
    }
}
