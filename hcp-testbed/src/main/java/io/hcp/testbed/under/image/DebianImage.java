package io.hcp.testbed.under.image;

import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Images of programs that are no single binary, from Debian's packages. */
public final class DebianImage {
    private static final Duration LIMIT = Duration.ofMinutes(15);

    private static final String MAKE = """
            command -v mmdebstrap > /dev/null || { apt-get update -qq && apt-get install -y -qq mmdebstrap; }
            mkdir -p "$(dirname FILE)"
            unshare --mount --pid --fork --mount-proc mmdebstrap --variant=essential --skip=output/dev --aptopt='APT::Install-Recommends "false"' \\
              --include=PACKAGES \\
              --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/man/*' \\
              --dpkgopt='path-exclude=/usr/share/locale/*' \\
              OPTIONS \\
              bookworm FILE.new.tar
            mv FILE.new.tar FILE""";

    private static final String EXTEND = """
            root=$(mktemp -d); trap 'rm -rf "$root"' EXIT
            chmod 755 "$root"; cd "$root"
            SCRIPT
            cp BASE FILE.new.tar
            tar --append --file FILE.new.tar --owner=0 --group=0 --mode=a+rX ./*
            mv FILE.new.tar FILE""";

    private DebianImage() {}

    /**
     * Adds files to an image of this class, once per machine.
     *
     * @param base that image
     * @param name the name of the new one
     * @param file what it is called in the cache
     * @param script what puts the files into the working directory, which stands for the root
     * @param entrypoint what it runs
     * @return the image
     */
    public static Image extend(Image base, String name, String file, String script, List<String> entrypoint) {
        Path archive = Programs.cache().resolve("under").resolve(file + ".tar");
        if (!Files.exists(archive)) {
            String all = EXTEND.replace("FILE", archive.toString())
                    .replace("BASE", base.root().orElseThrow().toString())
                    .replace("SCRIPT", script);
            String unused = CommandLine.run(LIMIT, Map.of(), List.of("bash", "-euc", all))
                    .orThrow();
        }
        return new Image(name, Map.of(), Map.of(), entrypoint, List.of(), Optional.of(archive));
    }

    /**
     * Makes an image, once per machine: that takes some minutes.
     *
     * @param name with its tag
     * @param file what it is kept as
     * @param packages their names, with commas between them
     * @param options more of {@code mmdebstrap}
     * @return the image
     */
    public static Image provide(String name, String file, String packages, String... options) {
        Path archive = Programs.cache().resolve("under").resolve(file + ".tar");
        if (!Files.exists(archive)) {
            System.out.println("  making an image of " + packages + " from Debian's packages, once: some minutes");
            String script = MAKE.replace("FILE", archive.toString())
                    .replace("PACKAGES", packages)
                    .replace("OPTIONS", String.join(" ", options));
            String unused = CommandLine.run(
                            LIMIT, Map.of("DEBIAN_FRONTEND", "noninteractive"), List.of("bash", "-euc", script))
                    .orThrow();
        }
        return new Image(name, Map.of(), Map.of(), List.of(), List.of("/bin/bash"), Optional.of(archive));
    }
}
