package io.hcp.core.internal.cluster.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.Quantity;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.view.ClaimView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.testbed.cluster.RemediedPods;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Base class for tests that enlarge the volumes of tenant acme. */
abstract class GrowingPods extends RemediedPods {
    static final String SET = "StatefulSet acme-etcd";
    static final String QUOTA_FLAG = "--quota-backend-bytes=" + (8L << 30);

    static TenantControlPlane of(int members) {
        return members == 1 ? ACME : THREE;
    }

    static TenantControlPlane sized(TenantControlPlane spec, String size) {
        return spec.withDataStore(d -> d.etcd(e -> e.storage(s -> s.size(size))));
    }

    /** Returns the spec with 20Gi, and with a quota that the default volume has no room for. */
    static TenantControlPlane larger(TenantControlPlane spec) {
        return sized(spec, "20Gi").withDataStore(d -> d.etcd(e -> e.quotaBackendBytes("8Gi")));
    }

    List<String> steps(TenantControlPlane spec) {
        List<String> ids = new ArrayList<>();
        with(hcp -> hcp.plan(spec).steps().forEach(step -> ids.add(step.id())));
        return ids;
    }

    List<PodView> members() {
        return world.objects().values().stream()
                .filter(object -> object.id().startsWith("Pod acme-etcd-"))
                .map(PodView::new)
                .toList();
    }

    List<String> memberUids() {
        return members().stream().map(PodView::uid).toList();
    }

    Optional<Quantity> capacity(String member) {
        return new ClaimView(object("PersistentVolumeClaim data-" + member)).capacity();
    }

    void assertVolumesHave(String size, int members) {
        assertThat(new StatefulSetView(object(SET)).volumeSize()).contains(Quantity.parse(size));
        assertThat(members())
                .hasSize(members)
                .allSatisfy(pod -> assertThat(capacity(pod.name())).contains(Quantity.parse(size)));
    }

    void assertIsLarger(int members) {
        assertVolumesHave("20Gi", members);
        assertThat(members()).allMatch(pod -> pod.mentions(QUOTA_FLAG));
        assertIsWhole();
    }
}
