package io.hcp.e2e.kamaji;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.api.model.DataStore;
import io.hcp.api.model.SharedEtcd;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.core.Manifests;
import io.hcp.core.internal.cluster.adoption.KamajiTenant;
import io.hcp.core.internal.cluster.adoption.SavedObjects;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.yaml.JsonText;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.e2e.support.workers.StepLog;
import io.hcp.pki.Credential;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.kamaji.KamajiFiles;
import io.hcp.testbed.under.UnderCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Recreates a recorded Kamaji tenant, with its objects and its etcd, in the under cluster. Kamaji's operator does not
 * run, which is equivalent to a paused tenant.
 */
final class RecordedTenant implements AutoCloseable {

    static final String NAMESPACE = "kam";
    static final Duration LIMIT = Duration.ofMinutes(5);

    private static final String ADDRESS = "10.203.240.3";
    private static final String RESOURCE = "tenantcontrolplanes.kamaji.clastix.io/acme";
    private static final String METADATA = "metadata";

    /** Overrides Kamaji's {@code imagePullPolicy: Always}, because the under cluster has no registry. */
    private static final String NO_PULLS = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: no-pulls}
            spec:
              reinvocationPolicy: Never
              matchConstraints:
                resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
              mutations:
              - patchType: ApplyConfiguration
                applyConfiguration:
                  expression: >-
                    Object{spec: Object.spec{containers: object.spec.containers.map(c,
                      Object.spec.containers{name: c.name, imagePullPolicy: "IfNotPresent"})}}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicyBinding
            metadata: {name: no-pulls}
            spec: {policyName: no-pulls}
            """;

    private final Kubectl under;
    private final RecordedEtcd etcd;
    private final HostedControlPlanes hcp;
    private final List<ClusterObject> recorded = new ArrayList<>();
    private final List<ClusterObject> credentials = read("datastore-secrets.yaml");

    /** Creates the tenant, and prepares its adoption in Java: hcp's CRDs, and the converted DataStore. */
    static RecordedTenant withDataStore(UnderCluster cluster, Path directory) throws IOException {
        RecordedTenant tenant = new RecordedTenant(cluster, directory);
        tenant.hcp.install();
        tenant.describeDataStore(tenant.credentials.get(0), tenant.credentials.get(1));
        return tenant;
    }

    /** Creates only what Kamaji has. */
    RecordedTenant(UnderCluster cluster, Path directory) throws IOException {
        under = new Kubectl(cluster.kubeconfig());
        run("create", "namespace", NAMESPACE);
        run("create", "--filename=" + KamajiFiles.tenant().resolve("definitions.yaml"));
        var _ = under.apply(NO_PULLS).orThrow();
        etcd = new RecordedEtcd(
                Credential.parse(entry(credentials.get(0), "ca.crt"), entry(credentials.get(0), "ca.key")), directory);
        hcp = HostedControlPlanes.on(
                KubernetesBackend.using(cluster.client()).inNamespace(NAMESPACE).etcd(new GrpcEtcdConnector()),
                new StepLog());
        createObjects();
        run("create", "namespace", "kamaji-system");
        for (ClusterObject object : Stream.concat(credentials.stream(), read("datastore.yaml").stream())
                .toList()) {
            create(object.with(null, METADATA, "finalizers"));
        }
        awaitKamajisPods();
    }

    private void createObjects() throws IOException {
        ClusterObject resource = read("tenantcontrolplane.yaml").get(0);
        create(resource);
        run(
                "patch",
                RESOURCE,
                "--subresource=status",
                "--type=merge",
                "--patch=" + JsonText.write(Map.of("status", resource.object("status"))));
        Map<String, Object> annotations = Map.of(
                "annotations", resource.object(METADATA, "annotations")); // kubectl has overwritten one annotation
        run("patch", RESOURCE, "--type=merge", "--patch=" + JsonText.write(Map.of(METADATA, annotations)));
        recorded.add(resource);
        occupyEarlierAddresses();
        String uid = live(resource).uid().orElseThrow();
        for (ClusterObject object : Stream.concat(read("secrets.yaml").stream(), read("objects.yaml").stream())
                .toList()) {
            Map<String, Object> owner =
                    new TreeMap<>(object.objects(METADATA, "ownerReferences").get(0));
            owner.put("uid", uid);
            recorded.add(object.with(List.of(owner), METADATA, "ownerReferences"));
            create(recorded.getLast());
        }
        assertThat(address("acme")).isEqualTo(ADDRESS);
    }

    /**
     * Occupies the addresses below the recorded one, because MetalLB assigns the lowest free address and the recorded
     * Service requests no specific one.
     */
    private void occupyEarlierAddresses() {
        for (int number = 0; number < 4; number++) {
            run("create", "service", "loadbalancer", "earlier-" + number, "--tcp=80");
            if (address("earlier-" + number).equals(ADDRESS)) {
                run("delete", "service", "earlier-" + number);
                return;
            }
        }
    }

    private String address(String service) {
        return await().atMost(LIMIT)
                .until(
                        () -> under.run(
                                        "--namespace=" + NAMESPACE,
                                        "get",
                                        "service",
                                        service,
                                        "--output=jsonpath={.status.loadBalancer.ingress[0].ip}")
                                .orThrow(),
                        address -> !address.isEmpty());
    }

    private void describeDataStore(ClusterObject authority, ClusterObject root) throws IOException {
        DataStore store = Manifests.fromKamaji(
                        Files.readString(KamajiFiles.tenant().resolve("datastore.yaml")))
                .dataStores()
                .get(0);
        SharedEtcd shared = store.etcd().orElseThrow();
        Map<String, Object> keys = authority.object("data");
        create(ClusterObject.named(Kind.SECRET, NAMESPACE, shared.administrator())
                .with(root.object("data"), "data")
                .with(keys.get("ca.crt"), "data", "ca.crt"));
        create(ClusterObject.named(Kind.SECRET, NAMESPACE, shared.signer())
                .with(keys.get("ca.crt"), "data", "tls.crt")
                .with(keys.get("ca.key"), "data", "tls.key"));
        hcp.apply(store);
    }

    private void awaitKamajisPods() {
        var _ = under.run(LIMIT, "--namespace=" + NAMESPACE, "rollout", "status", "deployment/acme", "--timeout=280s")
                .orThrow();
    }

    HostedControlPlanes hcp() {
        return hcp;
    }

    /** Converts the original Kamaji manifest, as its author wrote it, to a spec. */
    static TenantControlPlane description() throws IOException {
        return Manifests.fromKamaji(Files.readString(KamajiFiles.tenant().resolve("as-written.yaml")))
                .tenants()
                .get(0);
    }

    /** Returns an entry of one of Kamaji's Secrets, as it was recorded. */
    String secret(String name, String entry) {
        return entry(
                recorded.stream()
                        .filter(object -> object.name().equals(name))
                        .findFirst()
                        .orElseThrow(),
                entry);
    }

    String kubeconfig() {
        return secret("acme-admin-kubeconfig", "admin.conf");
    }

    /** Returns the manager of each ready pod behind the Service: {@code hcp} or {@code kamaji}. */
    List<String> serving() {
        String names = under.run(
                        "--namespace=" + NAMESPACE,
                        "get",
                        "endpointslices",
                        "--selector=kubernetes.io/service-name=acme",
                        "--output=jsonpath={.items[*].endpoints[?(@.conditions.ready==true)].targetRef.name}")
                .orThrow();
        return Stream.of(names.split(" "))
                .filter(name -> !name.isEmpty())
                .map(pod -> get("pod/" + pod).label(KamajiTenant.NAME_LABEL).isPresent() ? "kamaji" : "hcp")
                .toList();
    }

    /**
     * Asserts that Kamaji's objects equal the recorded ones, that its pods serve, and that no object of the library is
     * left. Returns the number of recorded objects.
     */
    int assertIsAsRecorded() {
        for (ClusterObject object : recorded) {
            assertThat(comparable(live(object))).as(object.name()).isEqualTo(comparable(object));
        }
        assertThat(serving()).containsExactly("kamaji", "kamaji");
        assertThat(names("hcp.io/tenant")).isEmpty();
        assertThat(hcp.list()).isEmpty();
        return recorded.size();
    }

    /** Returns the names of the objects that match a label selector. */
    List<String> names(String selector) {
        return under.run(
                        "--namespace=" + NAMESPACE,
                        "get",
                        "secrets,configmaps,services,serviceaccounts,pods,replicasets,deployments,poddisruptionbudgets",
                        "--selector=" + selector,
                        "--output=name")
                .orThrow()
                .lines()
                .toList();
    }

    /** Returns the object without the fields that the API server and the Deployment controller maintain. */
    private static Map<String, Object> comparable(ClusterObject object) {
        return SavedObjects.creatable(object)
                .with(null, METADATA, "annotations", "deployment.kubernetes.io/revision")
                .tree();
    }

    private ClusterObject live(ClusterObject object) {
        String kind = object.text("kind").orElseThrow();
        return get(kind.equals("TenantControlPlane") ? RESOURCE : kind + "/" + object.name());
    }

    private ClusterObject get(String id) {
        return new ClusterObject(
                Kind.POD,
                Models.read(under.run("--namespace=" + NAMESPACE, "get", id, "--output=json")
                        .orThrow()));
    }

    private void create(ClusterObject object) throws IOException {
        Path file = Files.writeString(
                Files.createTempFile("hcp-", ".json"),
                JsonText.write(SavedObjects.creatable(object).tree()));
        try {
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(
                            () -> { // a new CRD is not served immediately
                                CommandLine.Result result = under.run("create", "--filename=" + file);
                                assertThat(result.exitCode())
                                        .as(result.output())
                                        .isZero();
                            });
        } finally {
            Files.delete(file);
        }
    }

    private void run(String... arguments) {
        var _ = under.run(Stream.concat(Stream.of("--namespace=" + NAMESPACE), Stream.of(arguments))
                        .toArray(String[]::new))
                .orThrow();
    }

    @SuppressWarnings("unchecked")
    private static List<ClusterObject> read(String file) throws IOException {
        String text = Files.readString(KamajiFiles.tenant().resolve(file));
        ClusterObject document = new ClusterObject(
                Kind.POD, (Map<String, Object>) new Load(LoadSettings.builder().build()).loadFromString(text));
        List<Map<String, Object>> items = document.objects("items");
        return items.isEmpty()
                ? List.of(document)
                : items.stream().map(item -> new ClusterObject(Kind.POD, item)).toList();
    }

    private static String entry(ClusterObject secret, String entry) {
        return new String(Base64.getDecoder().decode(secret.text("data", entry).orElseThrow()), StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        hcp.close();
        etcd.close();
        under.close();
    }
}
