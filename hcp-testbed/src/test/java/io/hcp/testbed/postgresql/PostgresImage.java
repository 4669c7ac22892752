package io.hcp.testbed.postgresql;

import io.hcp.testbed.Programs;
import io.hcp.testbed.under.image.DebianImage;
import io.hcp.testbed.under.image.Image;

/** PostgreSQL for the operator CloudNativePG, with what copies it to an object store. */
public final class PostgresImage {
    /** The operator takes the version from the tag. */
    public static final String NAME = "ghcr.io/cloudnative-pg/postgresql:15";

    private PostgresImage() {}

    /** Makes it, once per machine. */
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

    /** The image of kine, which tenants on PostgreSQL have in their pods. */
    public static Image kine() {
        return Image.of("docker.io/rancher/kine:v" + Programs.version("kine"), Programs.provide("kine"), "kine");
    }
}
