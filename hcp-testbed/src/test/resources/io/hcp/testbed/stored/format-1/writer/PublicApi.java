package io.hcp.testbed.stored;

import com.tngtech.archunit.thirdparty.org.objectweb.asm.AnnotationVisitor;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.ClassReader;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.ClassVisitor;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.ClassWriter;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.FieldVisitor;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.MethodVisitor;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.Opcodes;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.TypePath;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes the classes that programs of users are compiled with: what is public in them, and no code. */
public final class PublicApi {
    private static final int VISIBLE = Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED;
    private static final String TESTBED = "hcp-testbed/target/classes";
    private static final List<String> MODULES = List.of(
            "hcp-api", "hcp-pki", "hcp-konnectivity", "hcp-core", "hcp-core/core", "hcp-core/jackson", "hcp-datastore/etcd",
            "hcp-datastore/postgresql", "hcp-datastore/s3", "hcp-micrometer", "hcp-testbed", "hcp-testbed/fake");

    /** Of the testbed: programs, imagined machines and clusters, and real clusters. */
    private static final String OF_USERS = "io/hcp/(?!testbed/).*|io/hcp/testbed/(fake/|under/)?[^/]*";

    private final Map<String, byte[]> classes = new TreeMap<>();
    private final Map<String, List<String>> above = new TreeMap<>();
    private final Set<String> kept = new TreeSet<>();

    private PublicApi() {}

    /** Arguments: the directory of the format. */
    public static void main(String[] arguments) throws IOException {
        String testbed = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> entry.endsWith(TESTBED))
                .findFirst()
                .orElseThrow();
        PublicApi api = new PublicApi();
        for (String module : MODULES) {
            Path classes = Path.of(testbed.replace(TESTBED, module + "/target/classes"));
            if (Files.isDirectory(classes)) { // Not every commit has every module.
                api.read(classes);
            }
        }
        api.write(Path.of(arguments[0], "api.jar"));
    }

    private void read(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
                String name = directory.relativize(file).toString().replace(".class", "");
                if (name.matches(OF_USERS) && !name.contains("/internal/")) {
                    read(name, new ClassReader(Files.readAllBytes(file)));
                }
            }
        }
    }

    private void read(String name, ClassReader reader) {
        ClassWriter writer = new ClassWriter(0);
        int[] access = {reader.getAccess()};
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    @Override
                    public MethodVisitor visitMethod(
                            int flags, String method, String descriptor, String signature, String[] exceptions) {
                        return (flags & VISIBLE) == 0
                                ? null
                                : super.visitMethod(flags, method, descriptor, signature, exceptions);
                    }

                    @Override
                    public FieldVisitor visitField(
                            int flags, String field, String descriptor, String signature, Object value) {
                        return (flags & VISIBLE) == 0 && !field.equals("serialVersionUID")
                                ? null
                                : super.visitField(flags, field, descriptor, signature, value);
                    }

                    @Override
                    public void visitInnerClass(String inner, String outer, String simple, int flags) {
                        super.visitInnerClass(inner, outer, simple, flags);
                        if (name.equals(inner) || (name.startsWith(inner + "$") && (flags & VISIBLE) == 0)) {
                            access[0] = flags;
                        }
                    }

                    @Override
                    public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
                        return null;
                    }

                    @Override
                    public AnnotationVisitor visitTypeAnnotation(
                            int reference, TypePath path, String descriptor, boolean visible) {
                        return null;
                    }
                },
                ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        classes.put(name, writer.toByteArray());
        above.put(name, Stream.concat(Stream.of(reader.getSuperName()), Stream.of(reader.getInterfaces())).toList());
        if ((access[0] & VISIBLE) != 0) {
            kept.add(name);
        }
    }

    private void write(Path target) throws IOException {
        Deque<String> open = new ArrayDeque<>(kept);
        while (!open.isEmpty()) {
            above.getOrDefault(open.pop(), List.of()).stream()
                    .filter(classes::containsKey)
                    .filter(kept::add)
                    .forEach(open::push);
        }
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(target))) {
            jar.setLevel(9);
            for (String name : kept) {
                ZipEntry entry = new ZipEntry(name + ".class");
                entry.setTime(315_619_200_000L);
                jar.putNextEntry(entry);
                jar.write(classes.get(name));
            }
        }
        System.out.println(kept.size() + " classes");
    }
}
