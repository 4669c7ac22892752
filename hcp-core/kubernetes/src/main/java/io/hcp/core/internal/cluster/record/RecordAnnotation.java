package io.hcp.core.internal.cluster.record;

import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.blueprint.Ports;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.CollectionCodecs;
import io.hcp.core.internal.spec.codec.Field;
import io.hcp.core.internal.spec.codec.ObjectCodec;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.core.internal.threads.Memoized;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The library's internal state for a tenant, which is stored in an annotation of the custom resource. This state cannot
 * be derived from anything else and must not be lost. A wrong render revision would change the pods, and a wrong
 * encryption state would make the data unreadable.
 *
 * @param renderRevision the version of the rules that turn the spec into Kubernetes objects
 * @param servedVersion the Kubernetes version of the API server that was started last
 * @param encryption the keys and resources that are or were used for encryption at rest
 * @param restoring the id of the snapshot whose restore has started but not finished
 */
public record RecordAnnotation(
        int renderRevision,
        Optional<KubernetesVersion> servedVersion,
        EncryptionState encryption,
        Optional<String> restoring) {
    private static final ObjectCodec<RecordAnnotation, Draft> CODEC = new ObjectCodec<>(
            Draft::new,
            Draft::build,
            List.of(
                    Field.required(
                            "renderRevision",
                            "The revision of the rendering rules that the tenant uses.",
                            Codecs.INTEGER,
                            RecordAnnotation::renderRevision,
                            (draft, revision) -> draft.renderRevision = revision),
                    Field.optional(
                            "servedVersion",
                            "The version whose API server was started last.",
                            Codecs.VERSION,
                            RecordAnnotation::servedVersion,
                            (draft, version) -> draft.servedVersion = Optional.of(version)),
                    Field.collection(
                            "encryptionKeys",
                            "The names of the keys that objects are or were encrypted with, oldest first.",
                            CollectionCodecs.list(Codecs.TEXT),
                            annotation -> annotation.encryption().keys(),
                            (draft, keys) -> draft.encryptionKeys = keys),
                    Field.collection(
                            "encryptedResources",
                            "The resources that were ever encrypted.",
                            CollectionCodecs.list(Codecs.TEXT),
                            annotation -> annotation.encryption().resources(),
                            (draft, resources) -> draft.encryptedResources = resources),
                    Field.optional(
                            "restoring",
                            "The id of the snapshot that is being restored.",
                            Codecs.TEXT,
                            RecordAnnotation::restoring,
                            (draft, snapshot) -> draft.restoring = Optional.of(snapshot))));

    /**
     * Parses the annotation and caches the result. Most tenants have the same annotation text, and the text is parsed
     * for every step and every status write.
     */
    private static final Function<String, RecordAnnotation> PARSED =
            new Memoized<>(text -> Documents.read(CODEC, text));

    static RecordAnnotation of(TenantRecord record) {
        return new RecordAnnotation(
                record.renderRevision(), record.servedVersion(), record.encryption(), record.restoring());
    }

    /**
     * Combines this state with a spec into a {@link TenantRecord}. The tenant counts as bootstrapped if its endpoint
     * was published, because the bootstrap RBAC objects are written before or together with the endpoint.
     */
    TenantRecord with(TenantControlPlane spec, Optional<String> published, boolean deleting) {
        return new TenantRecord(
                spec,
                Ports.UNASSIGNED,
                encryption,
                renderRevision,
                servedVersion,
                published.isPresent(),
                published,
                deleting,
                restoring);
    }

    /** Parses the result of {@link #text}. */
    static RecordAnnotation parse(String text) {
        return PARSED.apply(text);
    }

    /** Returns the annotation's value, which is JSON. */
    public String text() {
        return Documents.toJson(CODEC, this);
    }

    public RecordAnnotation withServedVersion(KubernetesVersion version) {
        return new RecordAnnotation(renderRevision, Optional.of(version), encryption, restoring);
    }

    RecordAnnotation withRestoring(Optional<String> snapshot) {
        return new RecordAnnotation(renderRevision, servedVersion, encryption, snapshot);
    }

    /** The mutable builder for the codec. */
    private static final class Draft {
        private int renderRevision;
        private Optional<KubernetesVersion> servedVersion = Optional.empty();
        private List<String> encryptionKeys = List.of();
        private List<String> encryptedResources = List.of();
        private Optional<String> restoring = Optional.empty();

        private RecordAnnotation build() {
            return new RecordAnnotation(
                    renderRevision, servedVersion, new EncryptionState(encryptionKeys, encryptedResources), restoring);
        }
    }
}
