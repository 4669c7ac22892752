package io.hcp.core.internal.cluster;

import io.hcp.core.internal.cluster.adoption.Adopter;
import io.hcp.core.internal.cluster.adoption.AdoptionPlanner;
import io.hcp.core.internal.cluster.adoption.AdoptionSteps;
import io.hcp.core.internal.cluster.adoption.ClusterAdoption;
import io.hcp.core.internal.cluster.adoption.HandBackSteps;
import io.hcp.core.internal.cluster.adoption.KamajiObjects;
import io.hcp.core.internal.cluster.adoption.KamajiRemoval;
import io.hcp.core.internal.cluster.certificates.CaSteps;
import io.hcp.core.internal.cluster.certificates.CertificateRenewal;
import io.hcp.core.internal.cluster.certificates.CertificateStatus;
import io.hcp.core.internal.cluster.certificates.CertificateSteps;
import io.hcp.core.internal.cluster.certificates.NamedCertificates;
import io.hcp.core.internal.cluster.certificates.SecretExposure;
import io.hcp.core.internal.cluster.certificates.ServedCertificates;
import io.hcp.core.internal.cluster.consistency.DataCheck;
import io.hcp.core.internal.cluster.consistency.ReplicaInvariants;
import io.hcp.core.internal.cluster.controller.ManagedTenant;
import io.hcp.core.internal.cluster.controller.TenantConditions;
import io.hcp.core.internal.cluster.controller.TenantHealthCheck;
import io.hcp.core.internal.cluster.controller.TenantMonitor;
import io.hcp.core.internal.cluster.credentials.SupersededTokens;
import io.hcp.core.internal.cluster.credentials.TenantCredentials;
import io.hcp.core.internal.cluster.datastore.DataStoreSteps;
import io.hcp.core.internal.cluster.deletion.DeletionPlanner;
import io.hcp.core.internal.cluster.deletion.DeletionSteps;
import io.hcp.core.internal.cluster.deletion.EtcdRevival;
import io.hcp.core.internal.cluster.deletion.FinalSnapshot;
import io.hcp.core.internal.cluster.deletion.ObjectRemoval;
import io.hcp.core.internal.cluster.deletion.PodRemoval;
import io.hcp.core.internal.cluster.deletion.RetainedClaims;
import io.hcp.core.internal.cluster.encryption.EncryptionKeySteps;
import io.hcp.core.internal.cluster.encryption.KmsCoverage;
import io.hcp.core.internal.cluster.endpoint.BalancerWait;
import io.hcp.core.internal.cluster.endpoint.EgressChoice;
import io.hcp.core.internal.cluster.endpoint.EndpointPlanner;
import io.hcp.core.internal.cluster.endpoint.EndpointSteps;
import io.hcp.core.internal.cluster.endpoint.FreeEndpoint;
import io.hcp.core.internal.cluster.endpoint.RouteSteps;
import io.hcp.core.internal.cluster.endpoint.RoutedNames;
import io.hcp.core.internal.cluster.etcd.EmptyEtcd;
import io.hcp.core.internal.cluster.etcd.EtcdConnections;
import io.hcp.core.internal.cluster.etcd.EtcdPlanner;
import io.hcp.core.internal.cluster.etcd.EtcdSpaceMonitor;
import io.hcp.core.internal.cluster.etcd.EtcdStart;
import io.hcp.core.internal.cluster.etcd.EtcdSteps;
import io.hcp.core.internal.cluster.etcd.MemberReadiness;
import io.hcp.core.internal.cluster.etcd.StrandedMembers;
import io.hcp.core.internal.cluster.etcd.VolumeSteps;
import io.hcp.core.internal.cluster.failover.ReplicaSpread;
import io.hcp.core.internal.cluster.hibernation.HibernationPlanner;
import io.hcp.core.internal.cluster.hibernation.HibernationSteps;
import io.hcp.core.internal.cluster.manifests.ManifestSteps;
import io.hcp.core.internal.cluster.members.EtcdRoll;
import io.hcp.core.internal.cluster.members.MemberJoin;
import io.hcp.core.internal.cluster.members.MemberWait;
import io.hcp.core.internal.cluster.members.QuorumRecovery;
import io.hcp.core.internal.cluster.members.VolumeGrowth;
import io.hcp.core.internal.cluster.move.CopySteps;
import io.hcp.core.internal.cluster.move.FailureSteps;
import io.hcp.core.internal.cluster.move.MoveObserver;
import io.hcp.core.internal.cluster.move.MovePlanner;
import io.hcp.core.internal.cluster.move.MoveSteps;
import io.hcp.core.internal.cluster.probe.ProbeFindings;
import io.hcp.core.internal.cluster.probe.QuotaSteps;
import io.hcp.core.internal.cluster.probe.TenantProbe;
import io.hcp.core.internal.cluster.provisioning.BootstrapSteps;
import io.hcp.core.internal.cluster.provisioning.ContainerSecrets;
import io.hcp.core.internal.cluster.provisioning.ControlPlaneSteps;
import io.hcp.core.internal.cluster.provisioning.NamespaceIds;
import io.hcp.core.internal.cluster.provisioning.Provisioner;
import io.hcp.core.internal.cluster.provisioning.ProvisioningPlanner;
import io.hcp.core.internal.cluster.provisioning.ReadinessSteps;
import io.hcp.core.internal.cluster.provisioning.RolloutSteps;
import io.hcp.core.internal.cluster.provisioning.SpecReferences;
import io.hcp.core.internal.cluster.provisioning.SpecResolver;
import io.hcp.core.internal.cluster.provisioning.SpecSteps;
import io.hcp.core.internal.cluster.provisioning.TenantInspector;
import io.hcp.core.internal.cluster.provisioning.TenantObserver;
import io.hcp.core.internal.cluster.rotation.ClusterRotation;
import io.hcp.core.internal.cluster.rotation.RotationNodes;
import io.hcp.core.internal.cluster.rotation.RotationPlanner;
import io.hcp.core.internal.cluster.rotation.RotationSteps;
import io.hcp.core.internal.cluster.rotation.RotationStore;
import io.hcp.core.internal.cluster.snapshot.EtcdRestoreSteps;
import io.hcp.core.internal.cluster.snapshot.RestorePlanner;
import io.hcp.core.internal.cluster.snapshot.RestoreSteps;
import io.hcp.core.internal.cluster.snapshot.Snapshots;
import io.hcp.core.internal.cluster.state.ProvidedSecrets;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.cluster.upgrade.CheckedRollout;
import io.hcp.core.internal.cluster.upgrade.ClusterUpgrade;
import io.hcp.core.internal.cluster.upgrade.SnapshotBeforeUpgrade;
import io.hcp.core.internal.cluster.upgrade.UpgradeObserver;
import io.hcp.core.internal.cluster.upgrade.UpgradeOperations;
import io.hcp.core.internal.cluster.upgrade.UpgradePlanner;
import io.hcp.core.internal.cluster.upgrade.UpgradePreflight;
import io.hcp.core.internal.cluster.upgrade.UpgradeSteps;
import io.hcp.core.internal.spec.rules.ChangeRules;
import java.util.List;

/**
 * Wires up the features of one tenant, such as provisioning, rotation and deletion. Each feature is built from
 * {@link TenantBase} and from the features that were built before. This class has no logic and is visible only in this
 * package.
 */
final class TenantFeatures implements ManagedTenant {
    final TenantBase base;
    final DataCheck data;
    final StepContext.Factory contexts;
    final CertificateStatus certificateStatus;
    final CertificateRenewal renewal;
    final TenantProbe probe;
    final RoutedNames routed;
    final TenantPlanning planning;
    final FallbackPlanning fallback;
    final RestorePlanner restore;
    final Snapshots snapshots;
    final ClusterAdoption adoption;
    final TenantConditions conditions;
    final TenantHealthCheck health;
    private final TenantCredentials credentials;
    private final ClusterRotation rotation;
    private final ClusterUpgrade upgrade;
    private final TenantMonitor monitor;

    TenantFeatures(TenantBase b) {
        base = b;
        var kms = new KmsCoverage(b.names, b.resource, b.cache, b.status);
        var encryption = new EncryptionKeySteps(b.names, b.cache, b.renderer, b.dataRecords);

        var provided = new ProvidedSecrets(b.cluster, b.time);
        var authorities =
                new CaSteps(b.names, b.cache, b.renderer, b.certificates, provided, b.stores, b.clock, b.dataRecords);
        certificateStatus = new CertificateStatus(b.resource, b.cache, b.certificates, b.status, b.clock);
        renewal = new CertificateRenewal(b.resource, b.cache, b.certificates, b.clock, b.namespace.renewal());
        var certificates = new CertificateSteps(b.renderer, b.certificates, certificateStatus, b.journal, b.clock);
        var exposure = new SecretExposure(b.cluster, b.resource, b.cache, b.workloads, b.status);

        routed = new RoutedNames(b.cluster, b.names, b.certificates);
        var endpoint = new EndpointSteps(
                b.objects,
                b.renderer,
                b.journal,
                new BalancerWait(b.objects, b.journal),
                new RouteSteps(b.objects, b.time, b.cache, b.renderer, b.journal, routed));
        credentials = new TenantCredentials(b.objects, b.resource, b.apiServers);
        var manifests = new ManifestSteps(b.objects, b.time, b.resource, b.journal, b.apiServers, b.cache.newValue());
        var quota = new QuotaSteps(
                b.cluster.endpoints(),
                b.resource,
                b.certificates,
                b.journal,
                b.apiServers,
                b.cache.newValue(),
                b.cache.newValue());
        probe = new TenantProbe(
                b.cluster,
                b.resource,
                b.workloads,
                b.certificates,
                quota,
                b.cache.newValue(),
                new ProbeFindings(b.time, b.resource, b.cache.newValue(), b.cache.newValue()));

        var connections = new EtcdConnections(
                b.cluster.pods(), b.time, b.resource, b.cache, b.workloads, b.certificates, b.stores);
        data = new DataCheck(
                b.resource, b.cache, b.dataRecords, connections, b.watch, b.cache.newValue(), b.cache.newValue());
        contexts = new StepContext.Factory(
                b.resource,
                b.renderer,
                b.applier,
                b.journal,
                List.of(data, new ReplicaInvariants(b.cluster, b.names, b.cache, b.workloads, data.records())));
        EtcdSteps etcd = etcd(b, connections);
        var space = new EtcdSpaceMonitor(b.time, b.resource, b.workloads, b.journal, connections, b.cache.newValue());
        var members = new MemberReadiness(b.resource, b.cache, b.workloads, b.status);

        var spec = new SpecSteps(b.cluster, b.resource, b.cache, b.drift, b.stores);
        var served = new ServedCertificates(b.cluster.pods(), b.time, b.workloads, b.certificates, b.journal);
        var spread = new ReplicaSpread(b.cluster, b.time, b.resource, b.workloads, b.status, b.images);
        var planner = new ProvisioningPlanner(
                spec,
                authorities,
                encryption,
                new EndpointPlanner(endpoint),
                certificates,
                new DataStoreSteps(b.stores, b.rollout.oldReplicas()),
                new EtcdPlanner(etcd, space),
                new ControlPlaneSteps(b.images, certificates, b.rollout, b.apiServers),
                new ReadinessSteps(b.rollout, b.apiServers, etcd.starter(), served, members, exposure, kms, spread),
                new BootstrapSteps(b.cache, b.journal, b.apiServers, probe, etcd.starter(), authorities, credentials),
                quota,
                manifests);
        var inspector = new TenantInspector(b.resource, probe, quota, space, manifests);
        var provisioner = new Provisioner(
                b.changes,
                new SpecReferences(
                        new NamedCertificates(b.cluster, provided),
                        new ContainerSecrets(b.cluster),
                        provided,
                        new FreeEndpoint(b.objects, b.cache, routed),
                        b.clock),
                inspector,
                new TenantObserver(
                        b.workloads, b.certificates, b.renderer, b.drift, b.stores, b.journal, etcd.stranded(), spread),
                data,
                new VolumeSteps(
                        new VolumeGrowth(b.workloads, b.time, ChangeRules.VOLUME_SIZE), b.cache, b.journal, etcd),
                planner);
        var resolver = new SpecResolver(new EgressChoice(b.cluster), new NamespaceIds(b.cluster), b.namespace.random());
        var rollouts = new RolloutSteps(
                spec, certificates, etcd, planner.controlPlane(), planner.readiness(), planner.bootstrap());

        DeletionPlanner deletion = deletion(b, etcd.starter());
        Adopter adopter = adopter(b, resolver, provisioner, deletion);
        adoption = new ClusterAdoption(b.cluster, b.resource, b.reader, adopter);

        var store = new RotationStore(b.names, b.objects, b.resource, b.cache, b.status);
        var nodes = new RotationNodes(b.time, b.resource, b.apiServers);
        var rotations = new RotationPlanner(
                b.clock,
                b.resource,
                b.cache,
                b.certificates,
                new RotationSteps(
                        b.clock,
                        b.cache,
                        b.journal,
                        b.apiServers,
                        encryption,
                        kms,
                        new SupersededTokens(b.cluster, b.resource, b.apiServers),
                        store,
                        nodes),
                rollouts);
        UpgradeObserver upgrades = upgrades(b, rollouts);
        var emptyEtcd = new EmptyEtcd(b.reader, b.watch, etcd);
        PodRemoval pods = deletion.steps().pods();

        var copies = new CopySteps(b.reader, connections, data, authorities, pods, emptyEtcd, b.journal);
        var moves = new MoveObserver(
                connections,
                new MovePlanner(
                        copies,
                        new MoveSteps(b.clock, b.reader, connections, pods, certificates, b.journal),
                        new FailureSteps(b.resource, b.changes, copies),
                        planner.readiness()));
        var hibernation =
                new HibernationPlanner(b.clock, b.reader, rotations, new HibernationSteps(b.clock, b.reader, pods));
        planning = new TenantPlanning(
                b.resource,
                b.reader,
                resolver,
                provisioner,
                rotations,
                upgrades,
                moves,
                hibernation,
                deletion,
                adopter);
        fallback = new FallbackPlanning(planning, b.resource, b.reader, upgrades.operations(), b.changes, b.journal);
        rotation = new ClusterRotation(
                b.cluster,
                b.time,
                b.reader,
                store,
                nodes,
                data::requireCurrentKeys,
                planning::withRotation,
                b.cache.newValue());
        upgrade = new ClusterUpgrade(
                b.cluster, b.resource, b.reader, provisioner, upgrades.planner(), upgrades.preflight());

        restore = new RestorePlanner(
                b.clock,
                b.reader,
                b.stores,
                resolver,
                provisioner,
                deletion.steps(),
                hibernation,
                new RestoreSteps(
                        b.clock,
                        b.resource,
                        b.cache,
                        b.journal,
                        spec,
                        authorities,
                        encryption,
                        kms,
                        connections,
                        data,
                        new EtcdRestoreSteps(b.clock, b.reader, pods, emptyEtcd)));
        snapshots = new Snapshots(
                b.clock,
                b.namespace.random(),
                b.resource,
                b.cache,
                b.certificates,
                b.stores,
                connections,
                data,
                resolver);

        conditions = new TenantConditions(
                data, b.status, probe, certificateStatus, exposure, kms, members, store, spread, b.cache);
        health = new TenantHealthCheck(b.cluster, b.time, b.resource, b.workloads, b.apiServers, routed);
        monitor = new TenantMonitor(
                b.resource, b.cache, b.changes, b.journal, b.certificates, inspector, rotations, hibernation);
    }

    private static EtcdSteps etcd(TenantBase b, EtcdConnections connections) {
        var start = new EtcdStart(b.resource, b.cache, b.workloads, b.status);
        var roll = new EtcdRoll(b.time, b.workloads, b.journal::waitingFor, b.watch, connections.members());
        var waits = new MemberWait(b.cluster, b.time, b.workloads, b.journal::waitingFor, b.diagnostics);
        return new EtcdSteps(
                b.resource,
                b.workloads,
                b.status,
                b.images,
                start,
                roll,
                new MemberJoin(b.names, b.workloads, connections.members(), roll, waits),
                new QuorumRecovery(b.workloads, roll, waits),
                new StrandedMembers(b.cluster, b.resource, b.workloads));
    }

    private static UpgradeObserver upgrades(TenantBase b, RolloutSteps rollouts) {
        var operations = new UpgradeOperations(b.objects);
        var steps = new UpgradeSteps(
                b.resource,
                b.journal,
                b.status,
                rollouts.controlPlane(),
                new CheckedRollout(b.time, b.watch, b.apiServers),
                new SnapshotBeforeUpgrade(b.cluster, b.time, b.reader, b.journal),
                operations);
        return new UpgradeObserver(
                operations,
                b.resource,
                new UpgradePreflight(b.cluster.pods(), b.apiServers),
                new UpgradePlanner(b.resource, steps, rollouts));
    }

    private static DeletionPlanner deletion(TenantBase b, EtcdStart etcd) {
        var revival = new EtcdRevival(b.resource, b.cache, b.workloads, b.certificates, b.watch, etcd);
        return new DeletionPlanner(
                b.cluster,
                b.resource,
                b.stores,
                new DeletionSteps(
                        b.resource,
                        b.cache,
                        b.stores,
                        new PodRemoval(b.names, b.objects, b.time, b.cache),
                        new ObjectRemoval(b.names, b.objects, b.resource, b.cache, b.workloads),
                        new RetainedClaims(b.resource, b.cache, b.workloads, b.status),
                        new FinalSnapshot(b.cluster, b.names, b.resource, b.journal, revival)));
    }

    private static Adopter adopter(
            TenantBase b, SpecResolver resolver, Provisioner provisioner, DeletionPlanner deletion) {
        var kamaji = new KamajiObjects(b.objects, b.time, b.names.tenant());
        ProvisioningPlanner provisioning = provisioner.planner();
        var planner = new AdoptionPlanner(
                new AdoptionSteps(
                        kamaji,
                        b.resource,
                        b.cache,
                        b.renderer,
                        b.apiServers,
                        b.stores,
                        provisioning.authorities(),
                        provisioning.endpoint().steps()),
                new HandBackSteps(kamaji, b.resource, b.cache, b.reader, b.apiServers, b.stores),
                new KamajiRemoval(b.names, kamaji, b.resource, b.cache),
                provisioning,
                deletion.steps());
        return new Adopter(kamaji, b.stores, resolver, provisioner, deletion, planner);
    }

    @Override
    public TenantMonitor monitor() {
        return monitor;
    }

    @Override
    public ClusterRotation rotation() {
        return rotation;
    }

    @Override
    public ClusterUpgrade upgrade() {
        return upgrade;
    }

    @Override
    public ClusterAdoption adoption() {
        return adoption;
    }

    @Override
    public TenantCredentials credentials() {
        return credentials;
    }
}
