package io.hcp.e2e.cost;

import io.hcp.e2e.support.pods.TenantPods;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the processes in the pods of a tenant that has one replica and one etcd member. */
final class TenantProcesses {
    private static final Pattern POD = Pattern.compile("pod[0-9a-f]{8}[-_][-_0-9a-f]{27}");
    private static final List<String> PROGRAMS =
            List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler");

    private TenantProcesses() {}

    /**
     * Returns the PIDs by binary name. Identifies the tenant's pods by flags that contain its etcd member's host name.
     */
    static SortedMap<String, Long> of(String tenant) {
        return withFlag("://" + tenant + "-etcd-0.", PROGRAMS.size());
    }

    /** Like {@link #of}, for a tenant in a shared etcd. */
    static SortedMap<String, Long> sharing(String tenantId) {
        return withFlag("--etcd-prefix=/" + tenantId, PROGRAMS.size() - 1);
    }

    private static SortedMap<String, Long> withFlag(String text, int expected) {
        Map<Long, List<String>> all =
                ProcessHandle.allProcesses().collect(Collectors.toMap(ProcessHandle::pid, TenantPods::commandLine));
        all.values().removeIf(words -> words.isEmpty() || !PROGRAMS.contains(words.get(0)));
        Set<String> pods = all.entrySet().stream()
                .filter(one -> one.getValue().stream().anyMatch(word -> word.contains(text)))
                .flatMap(one -> pod(one.getKey()).stream())
                .collect(Collectors.toSet());
        SortedMap<String, Long> found = new TreeMap<>();
        all.forEach((pid, words) -> pod(pid).filter(pods::contains).ifPresent(any -> found.put(words.get(0), pid)));
        if (found.size() != expected) {
            throw new IllegalStateException("the pods with " + text + " run " + found.keySet());
        }
        return found;
    }

    private static Optional<String> pod(long pid) {
        try {
            return POD.matcher(Files.readString(Path.of("/proc/" + pid + "/cgroup")))
                    .results()
                    .map(MatchResult::group)
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty(); // the process has exited
        }
    }
}
