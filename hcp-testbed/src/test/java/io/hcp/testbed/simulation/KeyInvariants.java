package io.hcp.testbed.simulation;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.testbed.fake.FakeApiServer;
import io.hcp.testbed.fake.UnderWorld;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The invariants about keys: nothing is stored unencrypted, nothing revoked is accepted, no foreign Secret is mounted.
 */
final class KeyInvariants {
    private static final Pattern PEM = Pattern.compile("(?s)-----BEGIN.*?-----END");
    private static final String BUNDLE = "pki.ca-bundle.crt";

    private final UnderWorld world;
    private final Trace trace;
    private final RestoredPods restoredPods;
    /** The CA certificates and public keys that the API servers have trusted. */
    private final Set<String> seen = new HashSet<>();

    private final Set<String> withdrawn = new HashSet<>();
    private int finishedRotations;
    private boolean encrypted;
    /** API servers reload the trust bundle, so a restored copy is in effect until the library replaces it. */
    private Optional<String> restoredBundle = Optional.empty();

    KeyInvariants(UnderWorld world, Trace trace, RestoredPods restoredPods) {
        this.world = world;
        this.trace = trace;
        this.restoredPods = restoredPods;
    }

    /** Called when the tenant is deleted with its keys. */
    void forget() {
        seen.clear();
        withdrawn.clear();
        finishedRotations = 0;
        encrypted = false;
    }

    void olderCopyRestored() {
        restoredBundle = file(world.objects(), "acme-apiserver", BUNDLE);
    }

    /** From now on, the library must have repaired a restored trust bundle. */
    void requireRepaired() {
        restoredBundle = Optional.empty();
    }

    void check(Map<String, ClusterObject> objects) {
        List<ClusterObject> replicas = objects.values().stream()
                .filter(pod -> pod.kind().equals(Kind.POD)
                        && new PodView(pod).isReplica()
                        && new PodView(pod).tenant().equals(Platform.NAME))
                .toList();
        replicas.forEach(pod -> Violation.require(
                new PodView(pod).secrets().stream().noneMatch(name -> name.startsWith("globe")),
                "a pod mounts another tenant's Secret",
                pod::name));
        List<ClusterObject> checked =
                replicas.stream().filter(pod -> !restoredPods.isExempt(pod)).toList();
        checkEncryption(
                objects,
                checked.stream()
                        .flatMap(pod -> world.apiServers().of(pod).stream())
                        .toList());
        checkTrust(objects, checked);
    }

    private void checkEncryption(Map<String, ClusterObject> objects, List<FakeApiServer> servers) {
        boolean allEncrypt =
                servers.stream().allMatch(server -> server.writeKey().isPresent());
        Optional.ofNullable(objects.get(Model.TENANT)).ifPresent(tenant -> {
            boolean asked = tenant.object("spec", "kubernetes").containsKey("encryptionAtRest")
                    && !tenant.texts("spec", "kubernetes", "encryptionAtRest", "resources")
                            .equals(List.of("configmaps"));
            encrypted = asked && (encrypted || (allEncrypt && !servers.isEmpty() && Simulation.isReady(tenant)));
        });
        Violation.require(!encrypted || allEncrypt, "a replica stores Secrets unencrypted", servers::size);
    }

    private void checkTrust(Map<String, ClusterObject> objects, List<ClusterObject> replicas) {
        Optional<String> bundle = file(objects, "acme-apiserver", BUNDLE);
        Set<String> tokenKeys =
                pems(replicas.stream().flatMap(pod -> world.apiServers().file(pod, "pki/sa.pub").stream()));
        Set<String> cas = pems(bundle.stream());
        if (tokenKeys.isEmpty() || cas.isEmpty()) {
            return;
        }
        Violation.require(
                Collections.disjoint(tokenKeys, withdrawn),
                "a revoked service account key is accepted",
                replicas::size);
        Violation.require(
                bundle.equals(restoredBundle) || Collections.disjoint(cas, withdrawn),
                "a revoked CA is accepted",
                cas::size);
        Set<String> trusted = Stream.concat(tokenKeys.stream(), cas.stream()).collect(Collectors.toSet());
        file(objects, "acme.generations", TenantSecrets.ROTATION)
                .map(text -> new ClusterObject(Kind.SECRET, Models.read(text)))
                .filter(rotation -> rotation.text("stage").equals(Optional.of("Done"))
                        && rotation.number("number") > finishedRotations)
                .ifPresent(rotation -> {
                    requireSameTokenKeys(replicas);
                    finishedRotations = (int) rotation.number("number");
                    seen.stream().filter(key -> !trusted.contains(key)).forEach(withdrawn::add);
                    trace.occurred("rotation done");
                });
        seen.addAll(trusted);
    }

    /** Counts every replica whose pod exists, also one that is out of its Service or terminating on a lost node. */
    private void requireSameTokenKeys(List<ClusterObject> replicas) {
        Violation.require(
                replicas.stream()
                                .flatMap(pod -> world.apiServers().file(pod, "pki/sa.pub").stream())
                                .distinct()
                                .count()
                        == 1,
                "a rotation ended while a replica may still run with the old keys",
                replicas::size);
    }

    private static Set<String> pems(Stream<String> files) {
        return files.flatMap(text -> PEM.matcher(text).results())
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    private static Optional<String> file(Map<String, ClusterObject> objects, String secret, String key) {
        return Optional.ofNullable(objects.get(Kind.SECRET + " " + secret))
                .flatMap(found -> found.text("data", key))
                .map(encoded -> new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8));
    }
}
