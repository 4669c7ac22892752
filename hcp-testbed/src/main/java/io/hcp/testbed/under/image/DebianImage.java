package io.hcp.testbed.under.image;

import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds images from Debian packages, for programs that are not a single static binary. */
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
     * Returns an image that adds files to {@code base}. It is built once per machine.
     *
     * @param base an image from this class
     * @param name the name of the resulting image
     * @param file the archive's name in the cache, without {@code .tar}
     * @param script a bash script that puts the files into its working directory, which represents the image's root
     */
    public static Image extend(Image base, String name, String file, String script, List<String> entrypoint) {
        Path archive = Programs.cache().resolve("under").resolve(file + ".tar");
        if (!Files.exists(archive)) {
            String all = EXTEND.replace("FILE", archive.toString())
                    .replace("BASE", base.root().orElseThrow().toString())
                    .replace("SCRIPT", script);
            var _ = CommandLine.run(LIMIT, Map.of(), List.of("bash", "-euc", all))
                    .orThrow();
        }
        return new Image(name, Map.of(), Map.of(), entrypoint, List.of(), Optional.of(archive));
    }

    /**
     * Returns an image with Debian packages. It is built once per machine, which takes some minutes.
     *
     * @param name the image name with its tag
     * @param file the archive's name in the cache, without {@code .tar}
     * @param packages comma-separated package names
     * @param options additional options for {@code mmdebstrap}
     */
    public static Image provide(String name, String file, String packages, String... options) {
        Path archive = Programs.cache().resolve("under").resolve(file + ".tar");
        if (!Files.exists(archive)) {
            System.out.println("  making an image of " + packages + " from Debian's packages, once: some minutes");
            String script = MAKE.replace("FILE", archive.toString())
                    .replace("PACKAGES", packages)
                    .replace("OPTIONS", String.join(" ", options));
            var _ = CommandLine.run(LIMIT, Map.of("DEBIAN_FRONTEND", "noninteractive"), List.of("bash", "-euc", script))
                    .orThrow();
        }
        return new Image(name, Map.of(), Map.of(), List.of(), List.of("/bin/bash"), Optional.of(archive));
    }
}
