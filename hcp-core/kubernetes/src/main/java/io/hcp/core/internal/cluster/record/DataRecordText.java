package io.hcp.core.internal.cluster.record;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.threads.Memoized;
import io.hcp.core.internal.yaml.JsonText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Converts a {@link DataRecord} to and from JSON. Unknown fields are ignored, so that later versions can add some. */
public final class DataRecordText {
    /** The record is parsed for every status write and every step. */
    private static final Function<String, Optional<DataRecord>> PARSED = new Memoized<>(DataRecordText::parse);

    private DataRecordText() {}

    static String write(DataRecord record) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("tenantId", record.tenantId());
        tree.put("counter", record.counter());
        record.version().ifPresent(version -> tree.put("version", version.toString()));
        tree.put("rotation", record.keys().rotation());
        tree.put("rotationStep", record.keys().step());
        tree.put("encryptionKeys", record.encryption().keys());
        tree.put("encryptedResources", record.encryption().resources());
        if (!record.encrypting().isEmpty()) {
            tree.put("encrypting", record.encrypting());
        }
        tree.put("fingerprints", new TreeMap<>(record.fingerprints()));
        tree.put("restores", new TreeMap<>(record.restores()));
        record.lastRestore().unfinished().ifPresent(snapshot -> tree.put("restoring", snapshot));
        record.lastRestore().completedAt().ifPresent(time -> tree.put("restoredAt", time.toString()));
        record.location().ifPresent(location -> tree.put("location", location.tree()));
        return JsonText.write(tree);
    }

    /** Parses a record. Returns empty if the text is damaged, so that the other copies are used. */
    public static Optional<DataRecord> read(String text) {
        return PARSED.apply(text);
    }

    private static Optional<DataRecord> parse(String text) {
        ClusterObject tree = new ClusterObject(Kind.SECRET, Models.read(text));
        try {
            return tree.text("tenantId")
                    .filter(id -> tree.number("counter") > 0)
                    .map(id -> new DataRecord(
                            id,
                            tree.number("counter"),
                            new EncryptionState(tree.texts("encryptionKeys"), tree.texts("encryptedResources")),
                            texts(tree, "fingerprints"),
                            new KeyProgress((int) tree.number("rotation"), (int) tree.number("rotationStep")),
                            tree.text("version").map(KubernetesVersion::parse),
                            texts(tree, "restores"),
                            new RestoreProgress(tree.text("restoring"), tree.instant("restoredAt")),
                            tree.texts("encrypting"),
                            DataLocation.read(new ClusterObject(Kind.SECRET, tree.object("location")))));
        } catch (InvalidSpecException e) {
            return Optional.empty();
        }
    }

    private static Map<String, String> texts(ClusterObject tree, String field) {
        Map<String, String> texts = new TreeMap<>();
        tree.object(field).forEach((key, value) -> texts.put(key, String.valueOf(value)));
        return texts;
    }
}
