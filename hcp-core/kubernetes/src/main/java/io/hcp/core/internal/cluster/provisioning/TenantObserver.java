package io.hcp.core.internal.cluster.provisioning;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.StepState;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.datastore.ClusterDataStores;
import io.hcp.core.internal.cluster.etcd.StrandedMembers;
import io.hcp.core.internal.cluster.failover.ReplicaSpread;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.pki.KeyRollout;
import io.hcp.core.internal.cluster.pki.PodFiles;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.plan.NodeRepairs;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.plan.TenantContent;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.ClientEndpoint;
import io.hcp.core.internal.cluster.render.DesiredObjects;
import io.hcp.core.internal.cluster.render.ObjectRenderer;
import io.hcp.core.internal.cluster.render.TenantObjects;
import io.hcp.core.internal.cluster.state.AdmittedDrift;
import io.hcp.core.internal.cluster.state.CertificateStore;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.KeyAnnotations;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.TenantRenderer;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.status.Refusal;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.gateway.JournalEntry;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.plan.StoreState;
import io.hcp.core.internal.spec.TenantRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compares a tenant's existing objects with a spec. The result is the input of the planners. */
public record TenantObserver(
        TenantWorkloads workloads,
        CertificateStore certificates,
        TenantRenderer renderer,
        AdmittedDrift drift,
        ClusterDataStores stores,
        ClusterJournal journal,
        StrandedMembers stranded,
        ReplicaSpread spread) {
    /** The state of the Secrets that pods mount. */
    private record Files(Optional<String> damage, List<String> outdated, List<String> drifted) {
        static final Files UP_TO_DATE = new Files(Optional.empty(), List.of(), List.of());
    }

    public ObservedClusterTenant observe(StoredTenant stored, TenantControlPlane desired, TenantContent content) {
        Optional<TenantRecord> record = stored.record();
        boolean usable = !record.map(TenantRecord::deleting).orElse(false) && !stored.isLost();
        Optional<StoreState> store = usable ? stores.tenants().observe(desired) : Optional.empty();
        Files files = usable
                        && new ClientEndpoint(desired).isKnown()
                        && stored.secrets().hasAuthorities()
                ? files(stored, desired)
                : Files.UP_TO_DATE;
        Optional<JournalEntry> last = journal.known();
        return new ObservedClusterTenant(
                record,
                stored.isWhole(),
                stored.isLost(),
                stored.retainedId(),
                stored.secrets().caPresence(),
                files.damage(),
                files.outdated(),
                files.drifted(),
                record.map(known -> missingKeys(stored.secrets(), known)).orElse(List.of()),
                stored.volumes(),
                stored.live(),
                staleMembers(stored),
                isUnfinished(stored, last),
                last.<Map<String, Duration>>map(JournalEntry::took).orElseGet(Map::of),
                complete(content, stored, desired, last),
                store,
                sharesKey(stored, desired),
                Map.of(),
                stored.served(),
                usable ? new NodeRepairs(stranded.find(stored), spread.find(stored, desired)) : NodeRepairs.NONE);
    }
    /**
     * Extends the probe's result with objects in the tenant that the stored state shows to be outdated, such as
     * ConfigMap {@code kubeadm-config} after an upgrade.
     */
    private static TenantContent complete(
            TenantContent probed, StoredTenant stored, TenantControlPlane desired, Optional<JournalEntry> last) {
        TenantContent content = stored.resource()
                .flatMap(tenant -> tenant.object().annotation(TenantResource.UNCHECKED_CREDENTIALS))
                .map(any -> probed.withUncheckedRoles())
                .orElse(probed);
        return isKubeadmConfigOutdated(stored, desired, last)
                ? content.withOutdated("ConfigMap kubeadm-config")
                : content;
    }

    private static boolean isKubeadmConfigOutdated(
            StoredTenant stored, TenantControlPlane desired, Optional<JournalEntry> last) {
        Optional<TenantControlPlane> served = stored.record()
                .filter(TenantRecord::bootstrapped)
                .map(TenantRecord::servedSpec)
                .filter(before -> new ClientEndpoint(before).isKnown());
        if (served.isEmpty() || !new ClientEndpoint(desired).isKnown()) {
            return false;
        }
        boolean upgraded = stored.status()
                .flatMap(StatusView::version)
                .filter(version -> !version.equals(desired.kubernetesVersion().toString()))
                .isPresent();
        return upgraded
                || last.filter(entry -> entry.isBetween(StepTitles.RECORD, BootstrapSteps.PUBLISH))
                        .isPresent()
                || !ObjectRenderer.joining(desired).isLike(ObjectRenderer.joining(served.get()));
    }

    private boolean sharesKey(StoredTenant stored, TenantControlPlane desired) {
        return desired.kubernetes().encryptionAtRest().isPresent()
                && stored.secrets().hasAuthorities()
                && KeyRollout.first(
                                desired,
                                stored.record().map(TenantRecord::encryption).orElse(EncryptionState.NONE),
                                workloads.lastTemplate(stored.deployment().map(DeploymentView::object)),
                                stored.secrets(),
                                workloads::replicas)
                        .isPresent();
    }

    private static List<String> missingKeys(TenantSecrets secrets, TenantRecord record) {
        return record.encryption().storedKeys().stream()
                .filter(key -> secrets.encryptionKey(key).isEmpty())
                .toList();
    }

    private Files files(StoredTenant stored, TenantControlPlane desired) {
        TenantRecord planned = TenantRecord.planned(desired, stored.record());
        try {
            PodFiles files = certificates.files(stored.secrets(), desired);
            List<String> outdated = certificates.outdated(files);
            boolean needsKey = !missingKeys(stored.secrets(), planned).isEmpty();
            if (!outdated.isEmpty() || needsKey) {
                return new Files(Optional.empty(), outdated, needsKey ? List.of("encryption") : List.of());
            }
            TenantObjects objects = renderer.ownedBy(stored.resource()).objects(planned, stores.address(desired));
            Stream<ClusterObject> drifted = files.render(objects, new ClientEndpoint(desired).url()).stream()
                    .map(Models::tree)
                    .filter(secret -> differs(secret, stored.secrets()));
            return new Files(
                    Optional.empty(),
                    outdated,
                    Stream.concat(drifted, certificates.foundersToRepair(objects, planned).stream())
                            .map(ClusterObject::name)
                            .toList());
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.PKI_DAMAGED) {
                return new Files(Optional.of(Finding.of(e).problem()), List.of(), List.of());
            }
            throw e;
        }
    }

    private boolean differs(ClusterObject rendered, TenantSecrets secrets) {
        ClusterObject live = secrets.secrets().get(rendered.name());
        return live == null || !drift.between(rendered, live).isEmpty();
    }
    /**
     * Returns the names of the etcd pods that run an outdated template. To save a request, pods are listed only if the
     * StatefulSet's status suggests that some may be outdated.
     */
    private List<String> staleMembers(StoredTenant stored) {
        return stored.etcd()
                .filter(StatefulSetView::mayHaveStalePods)
                .map(set -> set.stale(workloads.members()).stream()
                        .map(PodView::name)
                        .toList())
                .orElse(List.of());
    }
    /**
     * Returns whether an earlier rollout may be unfinished. The Deployment shows whether pods are still being replaced.
     * Only the last operation's log shows whether the wait for new certificates completed. A rejected reconcile
     * overwrites that log, so after a rejection the rollout is assumed to be unfinished.
     */
    private static boolean isUnfinished(StoredTenant stored, Optional<JournalEntry> last) {
        return stored.deployment().filter(DeploymentView::mayHaveStalePods).isPresent()
                || stored.status().filter(StatusView::isStalled).isPresent()
                || last.map(JournalEntry::operation)
                        .filter(operation -> Refusal.is(operation)
                                || operation.steps().stream()
                                        .anyMatch(step -> (step.id().equals(StepIds.AWAIT_ROLLOUT)
                                                        || step.id().equals(StepIds.AWAIT_ROLLOUT_OF_MOVE)
                                                        || step.id().equals(StepIds.AWAIT_ROUTES))
                                                && step.state() != StepState.DONE))
                        .isPresent();
    }
    /**
     * Renders the desired objects. Returns empty if the tenant has no address yet, or if its stored state is lost. A
     * newer version of the pod templates is considered only if the spec has changed.
     */
    Optional<DesiredObjects> render(StoredTenant stored, TenantControlPlane desired, boolean isChange) {
        if (!new ClientEndpoint(desired).isKnown() || stored.isLost()) {
            return Optional.empty();
        }
        ObjectRenderer owned = renderer.ownedBy(stored.resource());
        TenantRecord planned = TenantRecord.planned(desired, stored.record());
        Function<TenantRecord, DesiredObjects> rendering = tenant ->
                KeyAnnotations.added(owned.desired(tenant, stores.address(desired)), desired, stored.secrets());
        int revision = isChange
                ? RenderRevisionUpgrade.next(
                        planned,
                        rendering,
                        workload -> drift.isExchanged(workload, stored.live(workload.kind(), workload.name())))
                : planned.renderRevision();
        return Optional.of(
                rendering.apply(planned.withRenderRevision(Math.max(RenderRevisionUpgrade.least(planned), revision))));
    }
    /**
     * Returns the observed state with the differences between desired and live objects added. Dry runs are used to find
     * them, so that changes made by admission webhooks do not count as differences.
     */
    ObservedClusterTenant withAdmission(ObservedClusterTenant observed, Optional<DesiredObjects> desired) {
        return observed.withAdmitted(
                drift.between(desired.map(DesiredObjects::all).orElse(List.of()), observed.live()));
    }
}
