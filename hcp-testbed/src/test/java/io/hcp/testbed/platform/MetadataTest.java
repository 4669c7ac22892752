package io.hcp.testbed.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hcp.api.TenantSummary;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.FieldChange;
import io.hcp.api.plan.Plan;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.Manifests;
import io.hcp.core.SnapshotBucket;
import io.hcp.core.SnapshotDirectory;
import io.hcp.core.SnapshotKey;
import io.hcp.core.Snapshots;
import io.hcp.testbed.fake.FakeBucket;
import io.hcp.testbed.fake.FakeCluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MetadataTest extends BothBackends {
    private static final SnapshotKey KEY = SnapshotKey.generate();
    private static final TenantControlPlane LABELLED = ACME.withLabel("customer", "c1")
            .withLabel("app.kubernetes.io/instance", "platform")
            .withAnnotation("example.com/note", "line 1\nline 2");

    @ParameterizedTest
    @EnumSource
    void apply_addsLabels_andOnlyAnUpdateRemovesThem(On backend) {
        HostedControlPlanes library = on(backend);
        library.create(LABELLED).awaitReady(LIMIT);

        Plan plan = library.plan(ACME.withLabel("tier", "gold"));
        assertThat(plan.changes()).extracting(FieldChange::path).containsExactly("metadata.labels[\"tier\"]");
        assertThat(plan.touches()).isEmpty();
        library.apply(plan).awaitReady(LIMIT);
        assertThat(library.list("customer=c1,tier=gold")).hasSize(1);
        assertThat(library.plan(ACME).isEmpty()).isTrue();

        TenantControlPlane current = library.get("acme").orElseThrow().spec();
        library.apply(library.planUpdate(current, spec -> spec.withLabels(Map.of("tier", "gold"))))
                .awaitReady(LIMIT);
        library.update("acme", spec -> spec.withAnnotations(Map.of())).awaitReady(LIMIT);

        assertThat(library.list("customer")).isEmpty();
        assertThat(library.summaries("tier in (gold, silver),!customer"))
                .extracting(TenantSummary::labels, TenantSummary::annotations)
                .containsExactly(tuple(Map.of("tier", "gold"), Map.of()));
    }

    @ParameterizedTest
    @EnumSource
    void restore_bringsBackLabels_andACopyLacksThoseOfGitOps(On backend, @TempDir Path directory) {
        HostedControlPlanes library = on(backend);
        Snapshots snapshots = library.snapshots(SnapshotDirectory.at(directory));
        library.create(LABELLED).awaitReady(LIMIT);
        String snapshot = snapshots.take("acme", KEY.recipient());
        library.delete("acme").await(LIMIT);

        snapshots.restore("acme", snapshot, KEY.identity()).awaitReady(LIMIT);
        snapshots.restore("copy", snapshot, KEY.identity()).awaitReady(LIMIT);

        assertThat(library.summaries(""))
                .extracting(TenantSummary::labels, TenantSummary::annotations)
                .containsExactly(
                        tuple(LABELLED.labels(), LABELLED.annotations()),
                        tuple(Map.of("customer", "c1"), LABELLED.annotations()));
    }

    @Test
    void restore_inPlace_keepsTheCurrentLabels(@TempDir Path directory) {
        Snapshots snapshots = hcp.snapshots(SnapshotDirectory.at(directory));
        hcp.create(LABELLED).awaitReady(LIMIT);
        String snapshot = snapshots.take("acme", KEY.recipient());
        hcp.update("acme", spec -> spec.withLabel("customer", "c2")).awaitReady(LIMIT);

        snapshots.restore("acme", snapshot, KEY.identity()).awaitReady(LIMIT);

        assertThat(stored("acme").labels()).containsEntry("customer", "c2");
    }

    @Test
    void recovery_inAnotherCluster_bringsBackLabels(@TempDir Path spool) {
        SnapshotBucket bucket = SnapshotBucket.in(new FakeBucket(), spool);
        hcp.create(LABELLED).awaitReady(LIMIT);
        hcp.snapshots(bucket).take("acme", KEY.recipient());

        try (FakeCluster second = FakeCluster.start();
                HostedControlPlanes library = HostedControlPlanes.on(second.backend())) {
            assertThat(bucket.recovery(KEY.identity()).run(library)).hasSize(1);
            assertThat(library.get("acme").orElseThrow().spec().labels()).isEqualTo(LABELLED.labels());
        }
    }

    @Test
    void manifest_forAnotherNamespace_isRefusedOnlyWhereNamespacesExist() {
        TenantControlPlane foreign = Manifests.read("""
                apiVersion: hcp.io/v1alpha1
                kind: TenantControlPlane
                metadata:
                  name: acme
                  namespace: other
                  labels: {customer: c1}
                  annotations: {hcp.io/record: "{}", kubectl.kubernetes.io/last-applied-configuration: "{}"}
                spec: {kubernetes: {version: 1.35.4}}
                """);
        assertThat(foreign).isEqualTo(ACME.withNamespace("other").withLabel("customer", "c1"));
        assertThat(Manifests.read(Manifests.toYaml(foreign))).isEqualTo(foreign);

        assertFails(ErrorKind.INVALID_SPEC, "metadata.namespace is \"other\"", () -> hcp.plan(foreign));
        assertFails(ErrorKind.INVALID_SPEC, "metadata.namespace", () -> hcp.apply(foreign));
        assertFails(ErrorKind.INVALID_SPEC, "metadata.namespace", () -> hcp.create(foreign));
        assertFails(
                ErrorKind.INVALID_SPEC,
                "metadata.namespace",
                () -> hcp.adoptions().plan(foreign));
        assertThat(hcp.list()).isEmpty();

        hcp.apply(foreign.withNamespace("tenants")).awaitReady(LIMIT);
        assertThat(hcp.plan(foreign.withNamespace("tenants")).isEmpty()).isTrue();
        assertThat(on(On.LOCAL).apply(foreign).awaitReady(LIMIT).spec().namespace())
                .isEmpty();
    }

    @Test
    void manifest_withUnquotedLabelValues_isStillRead() {
        assertThat(Manifests.read("""
                        apiVersion: hcp.io/v1alpha1
                        kind: TenantControlPlane
                        metadata: {name: acme, labels: {version: 1, beta: true}}
                        spec: {kubernetes: {version: 1.35.4}}
                        """).labels()).isEqualTo(Map.of("version", "1", "beta", "true"));
    }

    @ParameterizedTest
    @EnumSource
    void create_invalidMetadata_namesTheKey(On backend) {
        HostedControlPlanes library = on(backend);
        assertFails(ErrorKind.INVALID_SPEC, "labels[a b]", () -> library.create(ACME.withLabel("a b", "c")));
        assertFails(ErrorKind.INVALID_SPEC, "labels[a]", () -> library.create(ACME.withLabel("a", "b c")));
        assertFails(
                ErrorKind.INVALID_SPEC, "KeyReserved", () -> library.create(ACME.withAnnotation("hcp.io/record", "")));
        assertFails(
                ErrorKind.INVALID_SPEC,
                "AnnotationsTooLarge",
                () -> library.create(ACME.withAnnotation("a", "x".repeat(300_000))));
    }
}
