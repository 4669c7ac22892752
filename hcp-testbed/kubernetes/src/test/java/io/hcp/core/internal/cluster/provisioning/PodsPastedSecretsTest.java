package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.Manifests;
import io.hcp.core.SnapshotKey;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.testbed.cluster.RequestedPods;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fields.FieldSamples;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A credential that was pasted into the wrong place appears in no error, plan, status or event. */
class PodsPastedSecretsTest extends RequestedPods {
    /** Each credential has this part. It is near the start, since long values are cut. */
    private static final String MARK = "hunter2";

    static Stream<String> secrets() {
        return Stream.of(
                "AGE-SECRET-KEY-1HUNTER2QQPQYSZQGPQYQSZQGPQYQSZQGPQYQSZQGPQYQSZQGPQYQSZQG",
                "-----BEGIN PRIVATE KEY-----\nMIhunter2BMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg\n-----END PRIVATE KEY-----\n",
                "eyJhunter2OiJSUzI1NiJ9.eyJzdWIiOiJ4In0.c2ln",
                "abcdef.hunter2123456789",
                "q8hunter2JqXvAbCdEfGh0123KlMnOpQrStUvWxYz45=",
                "https://admin:hunter2@db.example:5432",
                "users: [{user: {token: hunter2}}]");
    }

    /** Returns what a user or a log would show of a call. */
    private static String shown(Supplier<Object> call) {
        try {
            return call.get().toString();
        } catch (HcpException e) {
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            return trace.toString();
        }
    }

    /** Calls back with a copy of the whole document for each node, in which the secret replaces the node or is added to it as a key. */
    private static void paste(
            String secret, Object node, String path, UnaryOperator<Object> whole, BiConsumer<String, Object> each) {
        each.accept(path, whole.apply(secret));
        if (node instanceof Map<?, ?> fields) {
            each.accept(path + " (key)", whole.apply(with(fields, secret, "x")));
            fields.forEach((key, value) ->
                    paste(secret, value, path + "." + key, inner -> whole.apply(with(fields, key, inner)), each));
        } else if (node instanceof List<?> items && !items.isEmpty()) {
            paste(secret, items.getLast(), path + "[]", inner -> whole.apply(List.of(inner)), each);
        }
    }

    private static Map<Object, Object> with(Map<?, ?> fields, Object key, Object value) {
        Map<Object, Object> copy = new LinkedHashMap<>(fields);
        copy.put(key, value);
        return copy;
    }

    private static List<String> leaks(String secret, List<String> documents, Function<String, Object> use) {
        KubernetesSerialization json = new KubernetesSerialization();
        Set<String> tried = new HashSet<>();
        List<String> leaks = new ArrayList<>();
        for (String document : documents) {
            paste(secret, json.unmarshal(document, Map.class), "", tree -> tree, (path, tree) -> {
                String text = tried.add(path) ? shown(() -> use.apply(json.asJson(tree))) : "";
                text.lines()
                        .filter(line -> line.toLowerCase(Locale.ROOT).contains(MARK))
                        .findFirst()
                        .ifPresent(line -> leaks.add(path + ": " + line));
            });
        }
        return leaks;
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("secrets")
    void plan_secretInAnyFieldOfATenant_doesNotShowIt(String secret) {
        TenantControlPlane base = FieldSamples.base("acme");
        List<String> documents = FieldSamples.all().stream()
                .map(sample -> Manifests.toJson(sample.change().apply(base)))
                .toList();

        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            assertThat(leaks(secret, documents, text -> hcp.plan(Manifests.read(text))))
                    .isEmpty();
        }
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("secrets")
    void apply_secretInAnyFieldOfADataStore_doesNotShowIt(String secret) {
        List<String> documents = Stream.of(
                        "etcd: {endpoints: ['https://db.example:2379'], administrator: {secretName: a}, signer: {secretName: b}}",
                        "postgresql: {server: 'db.example:5432', login: Password, database: d, serverCa: {secretName: c},"
                                + " administrator: {secretName: a}, signer: {secretName: b}}",
                        "cloudNativePg: {storage: {size: 1Gi}, imageName: 'pg:17', parameters: {a: b}, backup: {destinationPath: 's3://a/b',"
                                + " endpointUrl: 'https://s3.example', region: r, credentials: {secretName: a}}}")
                .map(spec ->
                        "apiVersion: hcp.io/v1alpha1\nkind: DataStore\nmetadata: {name: shared}\nspec: {" + spec + "}")
                .toList();
        documents.forEach(
                document -> assertThat(Manifests.readDataStore(document).name()).isEqualTo("shared"));

        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            assertThat(leaks(secret, documents, text -> hcp.apply(Manifests.readDataStore(text))))
                    .isEmpty();
        }
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("secrets")
    void read_secretBreaksTheYaml_doesNotShowIt(String secret) {
        for (String form : List.of(
                "%s",
                "spec: %s: [",
                "spec: *%s",
                "spec: !%s a",
                "spec: \"\\q%s\"",
                "%%%s\n---",
                "{%1$s: 1, %1$s: 2}",
                "spec: !!int %s")) {
            String text = form.formatted(secret);

            assertThat(shown(() -> Manifests.read(text))).as(form).doesNotContainIgnoringCase(MARK);
            assertThat(shown(() -> Manifests.fromKamaji(text).notes())).as(form).doesNotContainIgnoringCase(MARK);
        }
    }

    @Test
    @Tag("remedy")
    void apply_privateKeyAsRecipient_saysSoWithoutShowingIt() {
        TenantControlPlane tenant = ACME.withLifecycle(
                l -> l.deletionPolicy(DeletionPolicy.SNAPSHOT).snapshotRecipient(KEY.identity()));

        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            assertThatThrownBy(() -> hcp.apply(tenant))
                    .hasMessageContainingAll(
                            "spec.lifecycle.snapshotRecipient", "this is the private key", "use its recipient")
                    .hasMessageNotContaining(KEY.identity());

            hcp.apply(tenant.withLifecycle(l -> l.snapshotRecipient(KEY.recipient())))
                    .awaitReady(LIMIT);
        }
    }

    @Test
    void toString_privateKeyAsRecipient_doesNotShowIt() {
        String pasted = KEY.identity();

        assertThat(new SnapshotKey(pasted, pasted).toString()).doesNotContain(KEY.identity());
        assertThat(ACME.withLifecycle(l -> l.snapshotRecipient(KEY.identity())).toString())
                .doesNotContain(KEY.identity());
    }

    @Test
    void status_privateKeyAsRecipient_doesNotShowIt() {
        begin();
        world.applyAsOther(ClusterObject.named(Kind.SNAPSHOT, "tenants", "now")
                .with(Map.of("tenant", "acme", "recipient", KEY.identity()), "spec"));
        pass(Duration.ofSeconds(10));
        world.applyAsOther(leavingSnapshot().with(KEY.identity(), "spec", "lifecycle", "snapshotRecipient"));
        pass(Duration.ofSeconds(10));

        assertThat(status("TenantSnapshot now", "message")).contains("this is the private key");
        assertThat(phase("acme")).isEqualTo("Blocked");
        assertThat(world.objects().values())
                .noneMatch(object -> object.object("status").toString().contains(KEY.identity()));
        assertThat(world.events()).noneMatch(event -> event.contains(KEY.identity()));
    }
}
