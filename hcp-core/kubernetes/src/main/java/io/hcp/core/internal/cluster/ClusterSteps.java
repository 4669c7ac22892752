package io.hcp.core.internal.cluster;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.BootstrapRoles;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.plan.ClusterTask;
import io.hcp.core.internal.cluster.plan.DesiredObjects;
import io.hcp.core.internal.cluster.plan.RenderRevisionUpgrade;
import io.hcp.core.internal.cluster.plan.UpgradePath;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.cluster.rotation.TrustCheck;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.plan.PlannedWork;
import io.hcp.core.internal.plan.WorkStep;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.spec.AssignedEndpoint;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import io.hcp.core.internal.worker.Addons;
import io.hcp.konnectivity.TunnelServer;
import io.hcp.pki.Authority;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Does the steps of one tenant. Each can be done again after it was interrupted at any point. */
final class ClusterSteps {
    private static final Duration READY_LIMIT = Duration.ofMinutes(4);

    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(90);

    private final TenantCache cache;
    private final UnderCluster cluster;
    private final Time time;
    private final Lease lease;
    private final ServerSideApply applying;
    private final Credentials credentials;
    private final PlannedWork planned;
    private final ApprovedSpec approved;
    private final StepContext step;
    private final NewImages images;
    private final EtcdSteps etcd;
    private final DeletionSteps deletion;

    ClusterSteps(TenantCache cache, UnderCluster cluster, Time time, Lease lease, PlannedWork planned) {
        this.cache = cache;
        this.cluster = cluster;
        this.time = time;
        this.lease = lease;
        this.applying = new ServerSideApply(cache, cluster.objects(), lease);
        this.credentials = new Credentials(cache, cluster, time, lease, applying);
        this.planned = planned;
        this.approved = new ApprovedSpec(cache.resource(), planned.plan().wanted());
        this.step = new StepContext(cache, cluster, time, lease, applying, approved, planned);
        this.images = new NewImages(step);
        this.etcd = new EtcdSteps(step);
        this.deletion = new DeletionSteps(step);
    }

    /** Does a step; returns what shows that it is done. */
    String carryOut(WorkStep work) {
        return switch ((ClusterTask) work.task()) {
            case TRY_UPGRADE -> new UpgradeSteps(step).tryOut();
            case UPGRADE -> new UpgradeSteps(step).upgrade(UpgradePath.version(work));
            default -> carryOut((ClusterTask) work.task());
        };
    }

    StepContext context() {
        return step;
    }

    /** Does a step that leaves the tenant with the planned description. */
    String carryOut(ClusterTask task) {
        cache.journal().carryingOut(approved.wanted());
        return switch (task) {
            case RECORD -> record(approved.wanted(), planned.from());
            case ADOPT_RULES -> adoptRules();
            case CREATE_AUTHORITIES -> credentials.createAuthorities(approved.spec());
            case CREATE_KEY -> createKey();
            case EXPOSE -> new Exposure(cache, cluster, lease, applying, approved).expose();
            case ISSUE -> credentials.issue(step.nextRollout());
            case ADMIT -> cache.stores().holding(lease).tenants().admit(lease, approved.spec());
            case REVOKE_LOGINS -> revokeLogins();
            case START_DATASTORE -> etcd.start();
            case ROLL_DATASTORE -> etcd.roll();
            case SHARE_KEY -> shareKey();
            case START_CONTROL_PLANE, ROLL_CONTROL_PLANE -> applyControlPlane();
            case REPAIR -> repair();
            case AWAIT_ROLLOUT -> awaitRollout();
            case BOOTSTRAP -> bootstrap();
            case PUBLISH -> publish();
            case ENFORCE_QUOTA -> enforceQuota();
            case AWAIT_READY -> awaitReady();
            case APPLY_MANIFESTS -> new TenantManifests(cache, cluster, time).apply(approved.spec());
            case BEGIN_ROTATION -> new RotationSteps(step).begin();
            case DISTRIBUTE_TRUST -> new RotationSteps(step).distribute();
            case CHECK_TRUST -> new RotationSteps(step).checkTrust();
            case SWITCH_KEYS -> new RotationSteps(step).switchKeys();
            case UPDATE_NODES -> new RotationSteps(step).updateNodes();
            case FIND_USERS -> new RotationSteps(step).findUsers();
            case RE_ENCRYPT -> new RotationSteps(step).reEncrypt();
            case WITHDRAW_KEYS -> new RotationSteps(step).withdraw();
            case CHECK_WITHDRAWAL -> new RotationSteps(step).checkWithdrawal();
            case TRY_UPGRADE, UPGRADE -> throw new IllegalArgumentException(task + " changes the description");
            case PAUSE_KAMAJI -> new AdoptionSteps(step).pause();
            case ADOPT_KEYS -> new AdoptionSteps(step).adoptKeys(credentials);
            case ADOPT_DATA -> new AdoptionSteps(step).adoptData();
            case ORPHAN_DEPLOYMENT -> new AdoptionSteps(step).orphanDeployment();
            case SAVE_ADDONS -> new AdoptionSteps(step).saveAddons();
            case SWITCH_SERVICE -> new AdoptionSteps(step).switchService();
            case STOP_KAMAJI_PODS -> new AdoptionSteps(step).stopPods();
            case MARK_ADOPTED -> new AdoptionSteps(step).markAdopted();
            case MARK_RETURNING -> new HandBackSteps(step).mark();
            case START_KAMAJI_PODS -> new HandBackSteps(step).startPods();
            case RESTORE_SERVICE -> new HandBackSteps(step).restoreService();
            case RESTORE_ADDONS -> new HandBackSteps(step).restoreAddons();
            case RESUME_KAMAJI -> new HandBackSteps(step).resume();
            case REMOVE_KAMAJI -> new KamajiRemoval(step).run();
            case MARK_DELETING -> deletion.mark();
            case STOP_CONTROL_PLANE -> deletion.stopControlPlane();
            case SNAPSHOT -> deletion.leaveSnapshot();
            case STOP_DATASTORE -> deletion.stopDatastore();
            case EXCLUDE -> deletion.exclude();
            case WIPE -> deletion.wipe();
            case REMOVE -> deletion.remove();
            case RETAIN -> deletion.retain();
            case RECLAIM_SPACE -> new EtcdCare(cache, cluster, time).relieve(approved.spec(), lease);
            case REPLACE_MEMBERS -> etcd.replaceMembers();
            case ADD_MEMBERS -> etcd.addMembers();
            case RECOVER_DATASTORE -> etcd.recover();
            case VERIFY -> restoring().verify();
            case MARK_RESTORING -> markRestoring();
            case TAKE_OVER -> restoring().takeOver(credentials);
            case CLEAR_DATASTORE -> clearDatastore();
            case SEED_DATASTORE -> seedDatastore();
            case RESTORE -> restoring().restore();
        };
    }

    private RestoreSteps restoring() {
        return new RestoreSteps(cache, cluster, time, lease, approved, planned);
    }

    private String markRestoring() {
        new KmsCoverage(cache, cluster, time).reset(lease); // the snapshot may have unencrypted objects
        String marked = restoring().record(credentials);
        forgetNote();
        return marked;
    }

    /** The data is deleted only once the image of etcd is there: without it the snapshot could not be restored. */
    private String clearDatastore() {
        images.beforeNewVolumes();
        return restoring().clear(new Removal(cache, cluster, time, lease));
    }

    /** The claims are recorded before they get the data, so that a later loss is recognised. */
    private String seedDatastore() {
        String members = restoring().seed(step.objects(), step.desired(), applying);
        etcd.recordClaims();
        return members;
    }

    /** Replicas that are ending still answer requests. One on a node that is gone never ends, and is not waited for any longer. */
    private String revokeLogins() {
        for (ClusterObject pod : cluster.objects().listMetadata(Kind.POD, Members.replicaLabels(cache.names()))) {
            if (pod.isDeleting()) {
                boolean unused = cluster.objects().awaitEnd(pod, DRAIN_LIMIT);
            }
        }
        return StorePart.of(cache.stores().holding(lease), approved.spec())
                .orElseThrow()
                .revokeFormerLogins();
    }

    private String awaitRollout() {
        TenantRecord tenant = approved.record(); // as it is now: an edit of later is the next operation's
        boolean datastore =
                (!tenant.bootstrapped() && etcd.isFounding()) // founders have to begin before the tenant serves
                        || step.isPlanned(ClusterTask.START_DATASTORE)
                        || step.isPlanned(ClusterTask.ROLL_DATASTORE);
        String versions = new Rollout(cache, cluster, time).await(tenant, step.desired(), datastore);
        // Who has run before may show others, whether these were issued just now or by an operation that did not see
        // the end of it.
        return step.isPlanned(ClusterTask.START_CONTROL_PLANE)
                ? versions
                : versions + "; " + new ServedCertificates(cache, cluster, time).await(tenant);
    }

    /**
     * What a tenant that comes back has left in a datastore is told to be its own before the note of it goes; a new one has its
     * id stored first.
     */
    private String record(TenantControlPlane wanted, Optional<TenantRecord> from) {
        if (noted().isPresent()) {
            cache.stores().tenants().enter(lease, wanted);
        }
        if (cache.resource().present().isEmpty()) {
            TenantRecord fresh = from.orElseGet(
                            () -> TenantRecord.planned(wanted, Optional.empty()).withEncryption(EncryptionState.NONE))
                    .withSpec(from.isPresent() ? wanted : AssignedEndpoint.beforeExposure(wanted, Optional.empty()));
            cache.create(lease, from.isPresent() ? fresh : fresh.asServed());
        } else {
            cache.resource().edit(lease, object -> {
                var found = new OwnObject(object);
                TenantRecord stored = found.record(step.clusterAuthority());
                if (!Optional.of(stored).equals(from) && !AssignedEndpoint.isSame(found.spec(), wanted)) {
                    throw approved.changed();
                }
                return OwnObject.with(
                        object, stored.withSpec(AssignedEndpoint.beforeExposure(wanted, Optional.of(found.spec()))));
            });
        }
        cache.stores().tenants().enter(lease, wanted);
        forgetNote();
        return "in " + cluster.name();
    }

    private String adoptRules() {
        TenantRecord planned = TenantRecord.planned(approved.spec(), Optional.of(approved.record()));
        int next = RenderRevisionUpgrade.next(
                planned, step::desired, workload -> cache.drift().isExchanged(workload, cache.live(workload.id())));
        int revision = Math.max(RenderRevisionUpgrade.least(planned), next);
        approved.edit(lease, record -> record.withRenderRevision(revision));
        return "revision " + revision;
    }

    private Optional<ClusterObject> noted() {
        return step.clusterAuthority()
                .filter(authority -> authority.annotation(OwnObject.RETAINED_ID).isPresent());
    }

    /** What was noted for the return of the tenant becomes outdated once it is back. */
    private void forgetNote() {
        noted().ifPresent(noted -> cache.seen(cluster.objects().replace(lease, OwnObject.returned(noted))));
    }

    /** The key is there before the record names it: one that is named and missing is lost. */
    private String createKey() {
        TenantRecord found = approved.record();
        EncryptionState next = found.encryption().with(found.spec().kubernetes().encryptionAtRest());
        next.storedKeys().stream()
                .filter(key -> !found.encryption().keys().contains(key))
                .forEach(credentials::createKey);
        approved.edit(lease, record -> record.withEncryption(next));
        return "key " + next.keys().get(next.keys().size() - 1) + " for " + String.join(", ", next.resources());
    }

    private String applyControlPlane() {
        prepareControlPlane();
        return step.apply(step.desired().controlPlane());
    }

    private void prepareControlPlane() {
        images.beforeControlPlane();
        // From now on objects may be stored in the form of this version.
        approved.edit(lease, TenantRecord::asServed);
        prepareTunnel();
    }

    /** Only when all replicas have begun with the key are they given the file by which they write with it. */
    private String shareKey() {
        prepareControlPlane();
        TenantRecord first = step.nextRollout();
        DesiredObjects desired = step.desired(first);
        String unused = credentials.issue(first) + step.apply(desired.controlPlane());
        String replicas = new Rollout(cache, cluster, time).await(first, desired, false);
        return replicas + "; " + credentials.issue(approved.record());
    }

    /**
     * Agents come before the API servers that call through them. Afterwards it may be too late: to make their pods can take a webhook
     * that is called through them.
     */
    private void prepareTunnel() {
        TenantRecord tenant = approved.record();
        Addons addons = step.renderer().addons(tenant);
        List<TenantObject> agents = tenant.bootstrapped() ? addons.newTunnel(tenant.published()) : List.of();
        if (!agents.isEmpty()) {
            Replicas replicas = new Replicas(cache, cluster);
            cluster.pods().write(lease, replicas.ready(tenant.spec().name()).name(), replicas.authorities(), agents);
        }
    }

    private String repair() {
        List<ClusterObject> repaired = new ArrayList<>();
        images.clean();
        DesiredObjects desired = step.desired();
        for (ClusterObject object : desired.all()) {
            if (!desired.services().contains(object) && applying.repair(object)) {
                repaired.add(object);
            }
        }
        return repaired.isEmpty()
                ? "all were as they should be"
                : repaired.stream().map(ClusterObject::id).collect(Collectors.joining(", "));
    }

    private String bootstrap() {
        etcd.endFounding();
        credentials.recordServed();
        new RestoredCredentials(step).revoke();
        return write(cache.visited().mending(BootstrapRoles.objects()));
    }

    private String publish() {
        return write(List.of());
    }

    /** What was written is noted afterwards, so that it is written again if that was interrupted. */
    private String write(List<TenantObject> first) {
        TenantControlPlane tenant = approved.spec();
        Replicas replicas = new Replicas(cache, cluster);
        ClusterObject pod = replicas.ready(tenant.name());
        List<TenantObject> objects = new ArrayList<>(first);
        objects.addAll(PublishedEndpoint.objects(tenant));
        objects.addAll(
                ObjectRenderer.joining(tenant).objects(replicas.authorities().trustBundle(Authority.CLUSTER)));
        objects.addAll(TrustCheck.withoutWithdrawn(replicas.authorities()));
        Addons addons = step.renderer().addons(approved.record());
        objects.addAll(addons.objects(approved.record().published()));
        cluster.pods().write(lease, pod.name(), replicas.authorities(), objects);
        cache.visited().mended();
        withdrawTunnel(tenant);
        cache.journal().note(facts -> facts.withPublished(addons.told()));
        return "through pod " + pod.name() + ", endpoint " + addons.told();
    }

    /** Agents lose it only once no API server calls through them any more. */
    private void withdrawTunnel(TenantControlPlane tenant) {
        if (!tenant.addons().konnectivity() || TunnelServer.sharesService(tenant)) {
            cache.live("Service " + cache.names().tunnel()).ifPresent(service -> cache.delete(lease, service));
        }
    }

    private String enforceQuota() {
        Optional<StoredAmount> stored = new TenantProbe(cache, cluster).measure(approved.spec());
        if (stored.isEmpty()) {
            return "how much it stores does not matter any more";
        }
        StoredAmount amount = stored.get();
        List<TenantObject> objects = amount.objects();
        if (!objects.isEmpty()) {
            Replicas replicas = new Replicas(cache, cluster);
            ClusterObject pod = replicas.ready(cache.names().tenant());
            cluster.pods().write(lease, pod.name(), replicas.authorities(), objects);
        }
        cache.visited().stores(Optional.of(amount.enforced()));
        cache.journal().note(facts -> facts.with(amount.condition()));
        return amount.text();
    }

    private String awaitReady() {
        new Replicas(cache, cluster).awaitReady(time, READY_LIMIT);
        new MemberReadiness(cache, cluster, time).recheck(lease);
        new SecretExposure(cache, cluster, time).recheck(lease);
        new KmsCoverage(cache, cluster, time).update(lease);
        return "every replica says so, and pods can be created";
    }
}
