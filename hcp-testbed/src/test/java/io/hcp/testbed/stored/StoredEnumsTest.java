package io.hcp.testbed.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.EncryptionProvider;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A switch over all constants of an enum stops compiling when one is added, which japicmp does not report. */
class StoredEnumsTest {
    @ParameterizedTest
    @ValueSource(strings = {"format-1", "format-2"})
    void enums_ofAReleasedVersion_haveTheSameConstants(String format, @TempDir Path directory) throws Exception {
        Path jar = StoredFiles.copy(format, "api.jar", directory);
        List<Class<?>> enums = new ArrayList<>();
        for (String name : publicClasses(jar)) {
            Class<?> type = Class.forName(name, false, getClass().getClassLoader());
            if (type.isEnum()) {
                enums.add(type);
            }
        }

        assertThat(enums)
                .contains(EncryptionProvider.class)
                .allSatisfy(type ->
                        assertThat(constants(type)).containsExactlyInAnyOrderElementsOf(releasedConstants(jar, type)));
    }

    private static List<String> publicClasses(Path jar) throws Exception {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .map(ZipEntry::getName)
                    .filter(file -> file.matches("io/hcp/(api|core|pki)/.*\\.class") && !file.contains("Immutable"))
                    .map(file -> file.replace(".class", "").replace('/', '.'))
                    .toList();
        }
    }

    private static List<String> constants(Class<?> type) {
        return Stream.of(type.getEnumConstants())
                .map(constant -> ((Enum<?>) constant).name())
                .toList();
    }

    /** The classes of that jar have no code, and so cannot be loaded. */
    private static List<String> releasedConstants(Path jar, Class<?> type) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        int exit = ToolProvider.findFirst("javap").orElseThrow().run(out, out, "-cp", jar.toString(), type.getName());
        assertThat(exit).as("%s", text).isZero();
        return Pattern.compile("public static final " + Pattern.quote(type.getName()) + " (\\w+);")
                .matcher(text.toString())
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
