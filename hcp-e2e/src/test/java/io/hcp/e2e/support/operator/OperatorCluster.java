package io.hcp.e2e.support.operator;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.AuditLevel;
import io.hcp.api.model.AuditPolicy;
import io.hcp.api.model.AuditStage;
import io.hcp.e2e.runner.Checkout;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Prerequisite;
import io.hcp.testbed.operator.Terminal;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.image.DebianImage;
import io.hcp.testbed.under.image.Image;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Starts an under cluster that has the operator's image on its nodes, and an audit log of the operator's requests. */
public final class OperatorCluster {
    static final String USER = "system:serviceaccount:hcp-system:hcp-operator";
    public static final String EARLIER_MINOR = "1.35.4";

    private OperatorCluster() {}

    public static AuditPolicy requests() {
        return AuditPolicy.builder()
                .addOmitStages(AuditStage.REQUEST_RECEIVED)
                .addRule(rule -> rule.level(AuditLevel.METADATA).addUser(USER))
                .build();
    }

    public static UnderCluster start(int nodes, List<Image> images) {
        Prerequisite.needs(UnderCluster.obstacle().map(HcpException::getMessage));
        Image base = javaImage();
        UnderCluster cluster = UnderCluster.start(
                options -> options.nodes(nodes).images(images).auditPolicy(requests()));
        try {
            cluster.importArchive(archive -> buildImage(base, archive));
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
        return cluster;
    }

    /** Returns a base image with conda-forge's Java runtime, because Debian 12 has no Java 25. */
    public static Image javaImage() {
        Image debian = DebianImage.provide("debian:12", "debian-12", "libstdc++6");
        return DebianImage.extend(debian, "java:25", "java-25", """
                micromamba create --quiet --yes --prefix "$PWD/opt/java" --relocate-prefix /opt/java \\
                    --override-channels --channel conda-forge --always-copy openjdk=25
                rm -rf opt/java/{include,fonts,share} opt/java/lib/jvm/{jmods,lib/src.zip}
                mkdir -p usr/local/bin
                ln -s /opt/java/lib/jvm/bin/java usr/local/bin/""", List.of("/bin/bash"));
    }

    private static void buildImage(Image base, Path archive) {
        Path baseArchive = archive.resolveSibling("base.tar");
        base.archive(baseArchive);
        String script = Checkout.TOP.resolve("examples/run").toString();
        List<String> command = List.of(
                script, "operator-image", Terminal.IMAGE, "--base=tar://" + baseArchive, "--archive=" + archive);
        var _ = CommandLine.run(Duration.ofMinutes(15), Map.of(), command).orThrow();
    }
}
