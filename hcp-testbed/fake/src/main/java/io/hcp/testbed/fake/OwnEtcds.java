package io.hcp.testbed.fake;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.testbed.fake.EtcdVolumes.Start;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Simulates the tenants' dedicated etcd clusters, by interpreting the arguments of the etcd pods. Callers must
 * synchronize on the {@link UnderWorld}.
 */
final class OwnEtcds {
    private static final Pattern FIRST_REVISION = Pattern.compile("--bump-revision=(\\d+)");
    private static final Pattern PEER_URL = Pattern.compile("=(https://[^,\\s\\]]+)");
    private static final Pattern CLAIM = Pattern.compile("data-((.+)-\\d+)");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\(([A-Z_]+)\\)");
    private static final String CLUSTER = "--initial-cluster=";

    private final Function<String, Optional<ClusterObject>> secrets;
    private final EtcdVolumes volumes;
    private final Map<String, String> pods = new HashMap<>();
    private final Map<String, FakeEtcd> latest = new HashMap<>();
    private final Set<String> seeded = new HashSet<>();

    /**
     * Creates a simulation that has no etcd clusters yet.
     *
     * @param secrets looks up a Secret by name
     */
    OwnEtcds(VirtualTime time, Function<String, Optional<ClusterObject>> secrets) {
        this.secrets = secrets;
        this.volumes = new EtcdVolumes(time, Optional.empty());
    }

    static String host(String service, String member) {
        return member + "." + service;
    }

    private static String service(String host) {
        return host.substring(host.indexOf('.') + 1);
    }

    /**
     * Returns the etcd cluster of the member with this host name. If that member is stopped, returns the cluster that
     * most recently ran behind the member's Service.
     */
    Optional<FakeEtcd> at(String host) {
        return volumes.at(host).or(() -> find(service(host)));
    }

    /** Returns the etcd cluster of the member in a pod; empty if the member is not running. */
    Optional<FakeEtcd> of(String pod) {
        return volumes.at(host(pod.substring(0, pod.lastIndexOf('-')), pod));
    }

    /** Returns the etcd cluster that most recently ran behind a Service. */
    Optional<FakeEtcd> find(String service) {
        return Optional.ofNullable(latest.get(service));
    }

    /** Returns the Services with a running member. A Service occurs once for each such member. */
    Stream<String> services() {
        return pods.keySet().stream().map(OwnEtcds::service);
    }

    /**
     * Starts the etcd members whose pods are in {@code up}, and stops the other members of the StatefulSet.
     *
     * @param set the name of the members' StatefulSet and Service
     * @param claims the UID of each member's PersistentVolumeClaim, by pod name
     */
    void settle(String set, Collection<ClusterObject> up, Map<String, String> claims) {
        Map<String, String> desired = up.stream()
                .collect(Collectors.toMap(
                        pod -> host(set, pod.name()), pod -> pod.uid().orElse("")));
        pods.entrySet().stream()
                .filter(pod -> service(pod.getKey()).equals(set))
                .filter(pod -> !pod.getValue().equals(desired.get(pod.getKey())))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(host -> {
                    volumes.stop(host);
                    pods.remove(host);
                });
        for (ClusterObject pod : up) {
            String host = host(set, pod.name());
            String claim = claims.getOrDefault(pod.name(), "");
            if (!pods.containsKey(host) && isMember(pod) && start(host, pod, claim)) {
                pods.put(host, pod.uid().orElse(""));
            }
        }
        claims.keySet().stream()
                .sorted()
                .flatMap(member -> volumes.at(host(set, member)).stream())
                .findFirst()
                .ifPresent(etcd -> latest.put(set, etcd));
    }

    /**
     * Returns whether a pod runs etcd. The check is needed because tests also create StatefulSets that run other
     * software.
     */
    static boolean isMember(ClusterObject pod) {
        return pod.object("spec").toString().contains(CLUSTER);
    }

    private boolean start(String host, ClusterObject pod, String claim) {
        Matcher first =
                FIRST_REVISION.matcher(pod.objects("spec", "initContainers").toString());
        boolean seeds = first.find() && seeded.add(pod.uid().orElse(""));
        // A real etcdutl refuses to restore a snapshot over existing data, and no pod starts without its Secrets.
        if (seeds && (volumes.on(claim).isPresent() || lacksSecret(pod))) {
            seeded.remove(pod.uid().orElse(""));
            return false;
        }
        List<String> arguments = arguments(pod, seeds ? "initContainers" : "containers");
        boolean started = volumes.start(
                claim,
                new Start(
                        host,
                        cluster(arguments),
                        arguments.contains("--initial-cluster-state=existing"),
                        arguments.contains("--force-new-cluster=true")));
        if (started && seeds) {
            volumes.at(host)
                    .filter(etcd -> etcd.settled().revision() < Long.parseLong(first.group(1)))
                    .ifPresent(etcd -> etcd.forgetAndGoOn(Long.parseLong(first.group(1))));
        }
        return started;
    }

    private boolean lacksSecret(ClusterObject pod) {
        return pod.parts("spec", "volumes").stream()
                .flatMap(volume -> volume.text("secret", "secretName").stream())
                .map(secrets)
                .anyMatch(Optional::isEmpty);
    }

    private static Set<String> cluster(List<String> arguments) {
        return arguments.stream()
                .filter(argument -> argument.startsWith(CLUSTER))
                .flatMap(argument ->
                        PEER_URL.matcher(argument.substring(CLUSTER.length())).results())
                .map(url -> url.group(1))
                .collect(Collectors.toSet());
    }

    /**
     * Returns a container's arguments with variables expanded to their current values, as the kubelet does at each
     * container start.
     */
    private List<String> arguments(ClusterObject pod, String containers) {
        ClusterObject container =
                new ClusterObject(Kind.POD, pod.objects("spec", containers).get(0));
        return container.texts("args").stream()
                .map(argument -> VARIABLE.matcher(argument)
                        .replaceAll(variable -> Matcher.quoteReplacement(
                                value(container, variable).orElse(variable.group()))))
                .toList();
    }

    private Optional<String> value(ClusterObject container, MatchResult variable) {
        return container.objects("env").stream()
                .map(entry -> new ClusterObject(Kind.POD, entry))
                .filter(entry -> entry.text("name").equals(Optional.of(variable.group(1))))
                .findFirst()
                .flatMap(entry -> entry.text("valueFrom", "secretKeyRef", "name")
                        .flatMap(secrets)
                        .flatMap(secret -> secret.text(
                                "data",
                                entry.text("valueFrom", "secretKeyRef", "key").orElse(""))))
                .map(text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
    }

    /**
     * Fills the volumes of these PersistentVolumeClaims with the data of etcd clusters that are already bootstrapped.
     */
    void restore(Collection<ClusterObject> claims) {
        Map<String, Map<String, String>> services = new HashMap<>();
        for (ClusterObject claim : claims) {
            Matcher member = CLAIM.matcher(claim.name());
            if (member.matches()) {
                services.computeIfAbsent(member.group(2), service -> new HashMap<>())
                        .put(host(member.group(2), member.group(1)), claim.uid().orElse(""));
            }
        }
        services.values().forEach(volumes::restore);
    }

    boolean hasData(String claim) {
        return volumes.hasMember(claim);
    }

    /** Copies a volume's data to another volume. */
    void copy(String from, String to) {
        volumes.copy(from, to);
    }

    /**
     * Returns whether the etcd member in a pod is ready. Always true for a pod that does not run etcd.
     */
    boolean serves(String service, ClusterObject pod) {
        return volumes.serves(host(service, pod.name())) || !isMember(pod);
    }

    /** Returns whether a member behind this Service is ready. */
    boolean serves(String service) {
        return pods.keySet().stream().anyMatch(host -> service(host).equals(service) && volumes.serves(host));
    }
}
