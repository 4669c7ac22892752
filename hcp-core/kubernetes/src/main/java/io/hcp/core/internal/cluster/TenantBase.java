package io.hcp.core.internal.cluster;

import io.hcp.core.internal.cluster.datastore.ClusterDataStores;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.rollout.ApiServers;
import io.hcp.core.internal.cluster.rollout.ImageTrial;
import io.hcp.core.internal.cluster.rollout.PodDiagnostics;
import io.hcp.core.internal.cluster.rollout.Rollout;
import io.hcp.core.internal.cluster.rollout.TrialPod;
import io.hcp.core.internal.cluster.rollout.WorkloadWatch;
import io.hcp.core.internal.cluster.state.AdmittedDrift;
import io.hcp.core.internal.cluster.state.CertificateStore;
import io.hcp.core.internal.cluster.state.DataRecords;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.ObservedChanges;
import io.hcp.core.internal.cluster.state.ServerSideApply;
import io.hcp.core.internal.cluster.state.TenantReader;
import io.hcp.core.internal.cluster.state.TenantRenderer;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.status.Events;
import io.hcp.core.internal.cluster.status.StatusWriter;
import io.hcp.core.internal.time.Time;

/**
 * Wires up the low-level collaborators of one tenant, such as its object cache, renderer and status writer, which all
 * features share. This class has no logic and is visible only in this package.
 */
final class TenantBase {
    final TenantNamespace namespace;
    final UnderCluster cluster;
    final ClusterObjects objects;
    final Time time;
    final IssuingClock clock;
    final ClusterDataStores stores;
    final TenantNames names;
    final TenantResourceClient resource;
    final StatusWriter status;
    final ClusterJournal journal;
    final ObservedChanges changes = new ObservedChanges();
    final ObjectCache cache;
    final TenantWorkloads workloads;
    final TenantReader reader;
    final CertificateStore certificates;
    final TenantRenderer renderer;
    final AdmittedDrift drift;
    final ServerSideApply applier;
    final DataRecords dataRecords;
    final ApiServers apiServers;
    final PodDiagnostics diagnostics;
    final WorkloadWatch watch;
    final Rollout rollout;
    final ImageTrial images;

    TenantBase(TenantNamespace namespace, String tenant) {
        this.namespace = namespace;
        cluster = namespace.cluster();
        objects = cluster.objects();
        time = namespace.time();
        clock = new IssuingClock(cluster, time);
        stores = new ClusterDataStores(cluster, time);
        names = new TenantNames(cluster.namespace(), tenant);
        resource = new TenantResourceClient(tenant, cluster, time);
        status = new StatusWriter(resource, new Events(objects), time);
        journal = new ClusterJournal(resource, status, cluster, time);
        cache = new ObjectCache(names, objects, resource, changes, journal::forget);
        workloads = new TenantWorkloads(names, objects);
        reader = new TenantReader(names, objects, resource, cache, workloads);
        certificates = new CertificateStore(cache, stores, clock, namespace.renewal());
        renderer = new TenantRenderer(workloads, resource, cache, stores);
        drift = new AdmittedDrift(objects);
        applier = new ServerSideApply(cache, objects, drift);
        dataRecords = new DataRecords(resource, cache);
        apiServers = new ApiServers(cluster, time, resource, cache, workloads, certificates);
        diagnostics = new PodDiagnostics(workloads, objects);
        watch = new WorkloadWatch(cluster, time, cache, journal::waitingFor, diagnostics);
        rollout = new Rollout(names, clock, cache, journal, watch, apiServers);
        images = new ImageTrial(
                workloads,
                cache,
                renderer,
                journal,
                namespace.failedChanges(),
                new TrialPod(cluster, time, journal::waitingFor));
    }
    /** Frees the cached data that is needed only while an operation runs. */
    void trim() {
        cache.trim();
        certificates.trim();
        renderer.trim();
    }
}
