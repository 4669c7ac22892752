package io.hcp.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.Manifests;
import io.hcp.core.SnapshotFile;
import io.hcp.core.SnapshotKey;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.fake.FakeEtcd;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;

/** Base class for tests in which a call fails and the user follows the remedy. */
public abstract class RemediedPods {
    public static final Duration LIMIT = Duration.ofMinutes(30);
    public static final SnapshotKey KEY = SnapshotKey.generate();
    public static final String ID = "t234bcdfghjkmnpq";
    public static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.35.4")
            .tenantId(ID)
            .lifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN))
            .build();
    public static final TenantControlPlane THREE = ACME.withDataStore(d -> d.etcd(e -> e.members(3)));
    public static final String OWN = "TenantControlPlane acme";
    public static final String CLAIM = "PersistentVolumeClaim data-acme-etcd-";

    private static final Octets POD = Octets.utf8("/registry/pods/default/web");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    public Path directory;

    public UnderWorld world = new UnderWorld();

    protected void with(Consumer<HostedControlPlanes> work) {
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            work.accept(hcp);
        }
    }

    protected void apply(TenantControlPlane tenant) {
        with(hcp -> hcp.apply(tenant).awaitReady(LIMIT));
    }

    protected void reconcile() {
        with(hcp -> hcp.reconcile("acme").await(LIMIT));
    }

    protected void delete() {
        with(hcp -> hcp.delete("acme").await(LIMIT));
    }

    /** Creates a tenant with stored data and recorded volumes. */
    protected void create(TenantControlPlane tenant) {
        apply(tenant);
        FakeEtcd etcd = world.ownEtcd("acme-etcd");
        try (EtcdClient client =
                new ContractEtcd(etcd.connector(), etcd.endpoints(), ContractEtcd.newAuthority()).as("root")) {
            var _ = client.keys().put(List.of(new KeyValue(POD, Octets.utf8("running"), 0)));
        }
        reconcile();
    }

    /** Asserts that the tenant needs no changes and still has its data. */
    protected void assertIsWhole() {
        assertIsWhole("acme");
    }

    protected void assertIsWhole(String tenant) {
        with(hcp -> {
            hcp.get(tenant).orElseThrow().awaitReady(LIMIT);
            assertThat(hcp.plan(tenant).steps()).isEmpty();
        });
        assertThat(world.ownEtcd(tenant + "-etcd").entries(KeyRange.only(POD))).hasSize(1);
    }

    protected ClusterObject object(String id) {
        return Objects.requireNonNull(world.objects().get(id), id);
    }

    /** Changes objects directly, as {@code kubectl} would. */
    protected void outside(BiConsumer<ClusterObjects, Lease> work) {
        try (FakeUnderCluster cluster = world.open();
                Lease lease = cluster.acquire("kubectl")) {
            work.accept(cluster.objects(), lease);
        }
    }

    protected void edit(String id, UnaryOperator<ClusterObject> change) {
        outside((objects, lease) -> objects.replace(lease, change.apply(object(id))));
    }

    protected void setDeletionPolicy(String policy) {
        edit(OWN, resource -> resource.with(policy, "spec", "lifecycle", "deletionPolicy"));
    }

    protected void editStatus(UnaryOperator<ClusterObject> change) {
        outside((objects, lease) -> objects.replaceStatus(lease, change.apply(object(OWN))));
    }

    /** Restores an object from a backup, without the fields that the API server assigns. */
    protected void bringBack(ClusterObject object) {
        world.applyAsOther(object.with(null, "metadata", "uid")
                .with(null, "metadata", "resourceVersion")
                .with(null, "metadata", "deletionTimestamp")
                .with(null, "status"));
    }

    /** Returns the custom resource as a user would write it for {@code kubectl}. */
    @SuppressWarnings("unchecked")
    protected static ClusterObject described(TenantControlPlane tenant) {
        Map<String, Object> tree = new KubernetesSerialization().unmarshal(Manifests.toJson(tenant), Map.class);
        return new ClusterObject(Kind.TENANT, tree).with("tenants", "metadata", "namespace");
    }

    /** Removes the tenant's record (its stored internal state). */
    protected void loseRecord() {
        edit(OWN, resource -> resource.with(null, "metadata", "annotations", TenantResource.RECORD_ANNOTATION));
        editStatus(resource -> resource.with(null, "status", "record"));
    }

    protected SnapshotFile snapshot() {
        return snapshotTo("acme.age");
    }

    protected SnapshotFile snapshotTo(String fileName) {
        Path file = directory.resolve(fileName);
        with(hcp -> {
            try {
                var _ = hcp.get("acme").orElseThrow().snapshot(Files.newOutputStream(file), KEY.recipient());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return SnapshotFile.of(file, KEY.identity());
    }

    protected void restore(String tenant, SnapshotFile snapshot) {
        with(hcp -> hcp.restore(tenant, snapshot).awaitReady(LIMIT));
    }

    /** Makes a call that must fail, and returns the remedy. */
    protected String refused(ErrorKind kind, Runnable call) {
        HcpException refused = catchThrowableOfType(HcpException.class, call::run);
        assertThat(refused).isNotNull();
        assertThat(refused.kind()).as("%s", refused).isEqualTo(kind);
        return refused.remedy();
    }

    /** Extracts a value from a remedy with the pattern's capture group. */
    protected static String told(String remedy, String pattern) {
        Matcher matcher = Pattern.compile(pattern).matcher(remedy);
        assertThat(matcher.find()).as(remedy).isTrue();
        return matcher.group(1);
    }
}
