package io.hcp.core.internal.spec.form;

import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.KonnectivityAgentProfile;
import io.hcp.api.model.PodProfile;
import io.hcp.core.internal.spec.codec.ObjectCodec;
import io.hcp.core.internal.spec.form.pod.PodSchemas;
import io.hcp.core.internal.yaml.JsonText;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Computes short digests of parts of a spec. The digests reveal changes that a comparison of the generated Kubernetes
 * objects would miss, such as reordered list items or a field that was removed from a list item. Running tenants store
 * these digests, so the same spec must have the same digest in all library versions.
 */
public final class Fingerprints {
    private static final Pattern PLACEMENT = Pattern.compile("affinity|topologySpreadConstraints");
    private static final Pattern ADDITIONS = Pattern.compile(
            "additional(?:Containers|InitContainers|Volumes)|\\w+\\.volumeMounts|kmsPlugin\\.(?:command|livenessProbe)");
    private static final Pattern ALL = Pattern.compile("");

    private Fingerprints() {}

    /** Returns the digest of the affinity and topology spread constraints, or empty if there are none. */
    public static Optional<String> ofPlacement(PodProfile pods) {
        return of(PodSchemas.PODS, pods, PLACEMENT);
    }

    /** Returns the digest of the additional containers, volumes and mounts, or empty if there are none. */
    public static Optional<String> ofAdditions(ControlPlaneProfile profile) {
        return of(ControlPlaneSchemas.CONTROL_PLANE, profile, ADDITIONS);
    }

    /** Returns the digest of the Konnectivity agent settings, or empty if there are none. */
    public static Optional<String> ofAgent(KonnectivityAgentProfile agent) {
        return of(NodeSchemas.AGENT, agent, ALL);
    }

    private static <T> Optional<String> of(ObjectCodec<T, ?> codec, T model, Pattern fields) {
        SortedMap<String, Object> values = new TreeMap<>();
        codec.visit(codec.write(model), "", (path, value) -> {
            if (!path.isEmpty() && fields.matcher(path).lookingAt()) {
                values.put(path, value);
            }
        });
        return values.isEmpty() ? Optional.empty() : Optional.of(digest(JsonText.write(values)));
    }

    /** Returns the first eight bytes of the SHA-256 of a text, in hexadecimal. */
    public static String digest(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, 8);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not support SHA-256", e);
        }
    }
}
