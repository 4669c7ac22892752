package io.hcp.core.internal.cluster;

import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.cluster.render.EtcdObjects;
import java.util.List;
import java.util.Set;

/** The steps that start, replace, add and recover the members of the tenant's own etcd. */
record EtcdSteps(StepContext step) {

    /** Starts the etcd of a new tenant, or starts the members that still have their volumes. */
    String start() {
        int members = PodTopology.members(step.approved().spec());
        return founding().start(members, step.planned().from().isEmpty(), step.desired(), this::withMembers);
    }

    /** Whether members without data may still found an etcd. Unlike the tenant's status, this survives a backup. */
    boolean isFounding() {
        return PodTopology.members(step.approved().spec()) > 0
                && founding().isOpen(step.objects().etcd());
    }

    /** Ends the time in which members without data may found an etcd, and records their claims, so that a loss is recognised. */
    void endFounding() {
        if (PodTopology.members(step.approved().spec()) > 0) {
            founding().end(step.objects().etcd());
            TenantResource resource = step.cache().resource();
            if (resource.present().filter(own -> own.volumes().isEmpty()).isPresent()) {
                resource.found(step.cache().claims());
            }
        }
    }

    private DatastoreStart founding() {
        return new DatastoreStart(step.cache(), step.cluster(), step.lease(), step.applying());
    }

    /** Replaces the members one by one. */
    String roll() {
        return new NewImages(step)
                .whileRollingDatastore(() -> new DatastoreRoll(step.cache(), step.cluster(), step.time(), step.lease())
                        .run(step.apply(step.desired().datastore()), step.desired()));
    }

    /** Replaces the members whose volumes were lost. */
    String replaceMembers() {
        new NewImages(step).beforeMembersJoin();
        TenantCache cache = step.cache();
        List<String> renewed = VolumeClaims.of(
                        cache.claims(), cache.resource().require().volumes())
                .renewed();
        String replaced = joining().replace(renewed, step.objects().etcd(), step.desired());
        cache.resource().found(claimsWithData()); // some are others by now
        return replaced;
    }

    /** Adds the members that are described and missing. */
    String addMembers() {
        new NewImages(step).beforeMembersJoin();
        String added =
                joining().add(PodTopology.members(step.approved().spec()), this::withMembers, this::recordClaims);
        // Noted while the StatefulSet still has the joining form: from then on, a claim that is not noted has no data.
        recordClaims();
        step.applying().apply(step.desired().statefulSet().orElseThrow());
        return added;
    }

    /** Continues with the data of the one member that the user has chosen, and adds the others to it. */
    String recover() {
        TenantCache cache = step.cache();
        String claim = cache.resource()
                .require()
                .recoverFrom()
                .filter(cache.names()::isClaim)
                .orElseThrow(step.approved()::changed);
        List<ClusterObject> others = step.desired().datastore();
        String unused = step.apply(others.subList(0, others.size() - 1));
        String isolated = new SurvivingMember(cache, step.cluster(), step.lease(), step.applying(), joining())
                .isolate(claim, PodTopology.members(step.approved().spec()), this::withMembers);
        String added = addMembers();
        cache.resource().edit(step.lease(), OwnObject::recovered);
        return isolated + "; " + added;
    }

    void recordClaims() {
        TenantResource resource = step.cache().resource();
        resource.found(claimsWithData());
        resource.editStatus(step.lease(), resource::noting);
    }

    /** Only a member that is ready proves its claim: a volume can be lost while other members join. */
    private List<ClusterObject> claimsWithData() {
        TenantCache cache = step.cache();
        List<ClusterObject> claims = cache.claims();
        Set<String> ready = Members.readyClaims(
                cache.names(), step.cluster().objects().list(Kind.POD, Members.labels(cache.names())));
        return claims.stream().filter(claim -> ready.contains(claim.name())).toList();
    }

    private JoiningMembers joining() {
        return new JoiningMembers(step.cache(), step.cluster(), step.time(), step.lease(), step.applying());
    }

    /** Renders etcd with another number of members than described. */
    private EtcdObjects withMembers(int members) {
        return step.objects(step.approved().spec().withDataStore(d -> d.etcd(e -> e.members(members))))
                .etcd();
    }
}
