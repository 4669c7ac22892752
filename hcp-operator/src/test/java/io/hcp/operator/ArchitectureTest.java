package io.hcp.operator;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.hcp.core.HostedControlPlanes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ArchitectureTest {
    private static final JavaClasses MODULE = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.hcp.operator");

    @Test
    void module_classesButMain_areNotPublic() {
        noClasses().that().doNotBelongToAnyOf(Main.class).should().bePublic().check(MODULE);
    }

    /** The released modules do not export their internal packages to the operator. */
    @Test
    void module_internalPackages_areNotUsed() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.hcp..internal..")
                .check(MODULE);
    }

    /** The compiler inlines constants, so ArchUnit does not see where they come from. */
    @Test
    void sources_internalPackages_areNotNamed() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file).content().doesNotContain(".internal."));
        }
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
