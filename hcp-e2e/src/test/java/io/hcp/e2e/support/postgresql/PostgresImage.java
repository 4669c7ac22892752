package io.hcp.e2e.support.postgresql;

import io.hcp.testbed.Programs;
import io.hcp.testbed.under.image.DebianImage;
import io.hcp.testbed.under.image.Image;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** PostgreSQL images for CloudNativePG, with Barman Cloud for backups to an object store. */
public final class PostgresImage {
    /** CloudNativePG reads the PostgreSQL version from the tag. */
    public static final String NAME = "ghcr.io/cloudnative-pg/postgresql:15";

    private PostgresImage() {}

    /** Returns the image, which is built once per machine. */
    public static Image provide() {
        return DebianImage.provide(
                NAME,
                "postgresql-15",
                "postgresql-15,barman-cli-cloud,python3-boto3,python3-snappy,ca-certificates",
                "--dpkgopt='path-exclude=/usr/lib/*/libLLVM*'",
                "--dpkgopt='path-exclude=/usr/lib/postgresql/*/lib/bitcode/*'",
                "--dpkgopt='path-exclude=/usr/lib/postgresql/*/lib/llvmjit*'",
                "--customize-hook='chroot \"$1\" usermod --uid 26 --gid 26 postgres'",
                "--customize-hook='ln -s /usr/lib/postgresql/15/bin/* \"$1/usr/local/bin/\"'",
                "--customize-hook='rm -rf \"$1\"/var/lib/postgresql/15'");
    }

    /**
     * Returns an image with conda-forge's PostgreSQL first on {@code PATH}. Debian's release can be more recent than
     * conda-forge's, which makes pg_upgrade fail.
     */
    static Image ofMajor(int major) {
        return DebianImage.extend(provide(), name(major), "postgresql-conda-" + major, """
                micromamba create --quiet --yes --prefix "$PWD/opt/postgresql" --relocate-prefix /opt/postgresql \\
                    --override-channels --channel conda-forge --always-copy postgresql=%d
                mkdir -p usr/local/bin
                for program in opt/postgresql/bin/{pg*,postgres,psql,initdb,vacuumdb}; do ln -s "/$program" usr/local/bin/; done""".formatted(major), List.of());
    }

    public static String name(int major) {
        return "ghcr.io/cloudnative-pg/postgresql:" + major + "-conda";
    }

    /** The Barman Cloud plugin and its sidecar, with the last Barman that runs on Debian's Python. */
    static Image barmanCloud() {
        String version = Programs.version("barman-cloud");
        return DebianImage.extend(
                provide(),
                "ghcr.io/cloudnative-pg/plugin-barman-cloud:v" + version,
                "barman-cloud-" + version,
                """
                cp %s manager
                pip install --quiet --no-deps --target opt/barman 'barman>=3.18,<3.20'
                mkdir -p usr/local/bin
                sed -i '1s|.*|#!/usr/bin/python3\\nimport sys; sys.path.insert(0, "/opt/barman")|' opt/barman/bin/*
                cp opt/barman/bin/barman-cloud-* usr/local/bin/""".formatted(Programs.provide("barman-cloud")),
                List.of("/manager"));
    }

    /** All images that the scenarios with CloudNativePG and two major versions need. */
    public static List<Image> all() {
        return List.of(kine(), DatabaseOperator.image(), ofMajor(15), ofMajor(18), barmanCloud());
    }

    /** The image of kine, which tenants on PostgreSQL have in their pods. Like the upstream image, it has BusyBox. */
    public static Image kine() {
        return new Image(
                "docker.io/rancher/kine:v" + Programs.version("kine"),
                Map.of("/bin/kine", Programs.provide("kine"), "/bin/busybox", Path.of("/bin/busybox")),
                Stream.of("sh", "wget", "grep", "cat")
                        .collect(Collectors.toMap(applet -> "/bin/" + applet, applet -> "busybox")),
                List.of("/bin/kine"),
                List.of());
    }
}
