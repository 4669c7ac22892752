package io.hcp.core.internal.spec.form;

import io.hcp.core.internal.spec.codec.Codec;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.codec.Schema;
import java.util.Optional;

/**
 * Reads a value in {@code metadata}. Numbers and booleans are taken as text, because released versions ignored these
 * fields, and so accepted manifests with {@code version: 2}.
 */
final class MetadataText implements Codec<String> {
    static final MetadataText CODEC = new MetadataText();

    private MetadataText() {}

    @Override
    public Object write(String value) {
        return value;
    }

    @Override
    public Optional<String> read(Object tree, String path, Problems problems) {
        return Codecs.TEXT.read(
                tree instanceof Number || tree instanceof Boolean ? tree.toString() : tree, path, problems);
    }

    @Override
    public Schema schema() {
        return Codecs.TEXT.schema();
    }
}
