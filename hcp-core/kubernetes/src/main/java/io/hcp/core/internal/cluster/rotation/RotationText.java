package io.hcp.core.internal.cluster.rotation;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.RotationStage;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.pki.KeyFiles;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.rotation.RotationState.Served;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.core.internal.spec.form.RotationSchemas;
import io.hcp.core.internal.yaml.JsonText;
import java.time.Instant;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Converts a {@link RotationState} to and from its stored JSON. */
public final class RotationText {
    private RotationText() {}

    public static String write(RotationState state) {
        Map<String, Object> begunAt = new TreeMap<>();
        state.history().begunAt().forEach((key, moment) -> begunAt.put(key.toString(), moment.toString()));
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("number", state.number());
        tree.put("request", RotationSchemas.ROTATION.write(state.request()));
        tree.put("stage", state.stage().toString());
        tree.put("takenBack", state.rolledBack());
        state.issuedAt().ifPresent(moment -> tree.put("issuedAt", moment.toString()));
        tree.put("begunAt", begunAt);
        tree.put(
                "requests",
                state.history().requests().stream().map(RotationText::tree).toList());
        tree.put("leftOver", state.history().leftOver());
        return JsonText.write(tree);
    }

    private static Map<String, Object> tree(Served served) {
        return new TreeMap<>(Map.of(
                "key",
                served.key(),
                "uid",
                served.uid(),
                "rotation",
                served.rotation(),
                "takenBack",
                served.rolledBack()));
    }

    private static Served served(ClusterObject tree) {
        return new Served(
                tree.text("key").orElse(""),
                tree.text("uid").orElse(""),
                (int) tree.number("rotation"),
                Boolean.TRUE.equals(tree.tree().get("takenBack")));
    }

    /** Parses a state. Returns empty if the text is damaged. */
    public static Optional<RotationState> read(String text) {
        ClusterObject tree = new ClusterObject(Kind.SECRET, Models.read(text));
        Map<RotatedKey, Instant> begunAt = new EnumMap<>(RotatedKey.class);
        for (RotatedKey key : RotatedKey.values()) {
            tree.instant("begunAt", key.toString()).ifPresent(moment -> begunAt.put(key, moment));
        }
        List<Served> requests = tree.objects("requests").stream()
                .map(request -> served(new ClusterObject(Kind.SECRET, request)))
                .toList();
        try {
            return Stream.of(RotationStage.values())
                    .filter(stage -> tree.text("stage").equals(Optional.of(stage.toString())))
                    .findFirst()
                    .map(stage -> new RotationState(
                            (int) tree.number("number"),
                            Documents.read(RotationSchemas.ROTATION, tree.object("request")),
                            stage,
                            Boolean.TRUE.equals(tree.tree().get("takenBack")),
                            tree.instant("issuedAt"),
                            new RotationState.History(begunAt, requests, tree.texts("leftOver"))));
        } catch (InvalidSpecException e) {
            return Optional.empty();
        }
    }

    /** Returns the current or last rotation. Empty if there never was one, or if its JSON is damaged. */
    public static Optional<RotationState> of(TenantSecrets secrets) {
        return secrets.rotationText().flatMap(RotationText::read);
    }

    /** Returns whether a revocation has work left and is not paused. */
    public static boolean isRevoking(TenantSecrets secrets) {
        return of(secrets).filter(RotationState::isRevoking).isPresent();
    }

    /** Returns the rotation state that is stored among a snapshot's key files, if any. */
    public static Optional<RotationState> of(KeyFiles files) {
        return Optional.ofNullable(files.generations().get(TenantSecrets.ROTATION))
                .flatMap(RotationText::read);
    }
    /**
     * Returns an error if the tenant has rotated keys but its rotation state is missing or damaged. No rotation can
     * start in that case, because it is unknown which generation of the keys should stay.
     */
    public static Optional<HcpException> damage(TenantSecrets secrets) {
        return Optional.of(new HcpException(
                        ErrorKind.PKI_DAMAGED,
                        TenantSecrets.ROTATION + " in " + secrets.place(TenantSecrets.ROTATION)
                                + " is missing or damaged",
                        "restore the Secret from a backup"))
                .filter(any -> of(secrets).isEmpty() && !secrets.generations().isEmpty());
    }
}
