package io.hcp.testbed.operator;

import io.hcp.api.model.AuditLevel;
import io.hcp.api.model.AuditPolicy;
import io.hcp.api.model.AuditStage;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.image.DebianImage;
import io.hcp.testbed.under.image.Image;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A cluster with nodes that has the operator's image, and logs its requests. */
final class OperatorCluster {
    static final String USER = "system:serviceaccount:hcp-system:hcp-operator";
    static final String EARLIER_MINOR = "1.35.4";

    private OperatorCluster() {}

    static AuditPolicy requests() {
        return AuditPolicy.builder()
                .addOmitStages(AuditStage.REQUEST_RECEIVED)
                .addRule(rule -> rule.level(AuditLevel.METADATA).addUser(USER))
                .build();
    }

    static UnderCluster start(List<Image> images) {
        Image base = DebianImage.provide(
                "java:17", "java-17", "openjdk-17-jre-headless", "--essential-hook='mkdir -p $1/usr/share/man/man1'");
        UnderCluster cluster =
                UnderCluster.start(options -> options.nodes(2).images(images).auditPolicy(requests()));
        cluster.importArchive(archive -> {
            Path baseArchive = archive.resolveSibling("base.tar");
            base.archive(baseArchive);
            String unused = CommandLine.run(
                            Duration.ofMinutes(15),
                            Map.of(),
                            List.of(
                                    Terminal.TOP.resolve("examples/run").toString(),
                                    "operator-image",
                                    Terminal.IMAGE,
                                    "--base=tar://" + baseArchive,
                                    "--archive=" + archive))
                    .orThrow();
        });
        return cluster;
    }
}
