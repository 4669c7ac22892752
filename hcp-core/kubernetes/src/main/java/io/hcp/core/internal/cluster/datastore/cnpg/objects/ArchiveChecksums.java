package io.hcp.core.internal.cluster.datastore.cnpg.objects;

import io.hcp.core.internal.cluster.form.ClusterObject;
import java.util.Optional;

/** When the AWS SDK of Barman sends checksums to an object store other than AWS S3. No I/O. */
public enum ArchiveChecksums {
    /** Sends checksums with every upload. Many object stores reject these requests. */
    SDK_DEFAULT,
    WHEN_REQUIRED;

    /** Marks a PostgreSQL cluster that has {@link #WHEN_REQUIRED}. */
    static final String ANNOTATION = "hcp.io/archive-checksums";

    /** Keeps the setting of a cluster whose archive works, because a change restarts its instances. */
    public static ArchiveChecksums of(Optional<ClusterObject> cluster) {
        boolean worksWithDefault = cluster.filter(
                        live -> live.annotation(ANNOTATION).isEmpty())
                .filter(live -> !live.object("spec", "backup").isEmpty()
                        || !live.objects("spec", "plugins").isEmpty())
                .filter(live -> live.conditionMessage(ArchiveConditions.ARCHIVING, "False")
                        .isEmpty())
                .isPresent();
        return worksWithDefault ? SDK_DEFAULT : WHEN_REQUIRED;
    }
}
