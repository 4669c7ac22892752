package io.hcp.testbed.fake;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Resolves the Secret volumes of a simulated pod, as the kubelet does. */
final class MountedFiles {
    private static final String API_SERVER = "kube-apiserver-files";

    private MountedFiles() {}

    /**
     * Returns the API server's files by path, or no files for a pod without an API server. Returns empty if the pod
     * cannot start, because a Secret or one of its keys is missing.
     */
    static Optional<Map<String, String>> ofApiServer(UnderEntries entries, ClusterObject pod) {
        Map<String, String> files = new HashMap<>();
        for (ClusterObject volume : pod.parts("spec", "volumes")) {
            String name = volume.text("name").orElse("");
            for (ClusterObject source : name.endsWith("-files") ? sources(volume) : List.<ClusterObject>of()) {
                Optional<ClusterObject> secret = source.text("secretName")
                        .or(() -> source.text("name"))
                        .flatMap(found -> entries.live(Kind.SECRET + " " + found));
                for (ClusterObject item : source.parts("items")) {
                    Optional<String> content = secret.flatMap(
                            found -> found.text("data", item.text("key").orElseThrow()));
                    if (content.isEmpty()) {
                        return Optional.empty();
                    }
                    if (name.equals(API_SERVER)) {
                        files.put(
                                item.text("path").orElseThrow(),
                                new String(Base64.getMimeDecoder().decode(content.get()), StandardCharsets.UTF_8));
                    }
                }
            }
        }
        return Optional.of(files);
    }

    private static List<ClusterObject> sources(ClusterObject volume) {
        return Stream.concat(Stream.of(volume), volume.parts("projected", "sources").stream())
                .map(source -> new ClusterObject(Kind.POD, source.object("secret")))
                .toList();
    }
}
