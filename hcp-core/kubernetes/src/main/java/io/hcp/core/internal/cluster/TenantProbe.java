package io.hcp.core.internal.cluster;

import io.hcp.api.Condition;
import io.hcp.api.Condition.Status;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Quantity;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.BootstrapRoles;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.blueprint.TenantObject.Existing;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.Endpoints.HttpAnswer;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.plan.ClientEndpoint;
import io.hcp.core.internal.cluster.plan.Drift;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.usage.StoredSize;
import io.hcp.core.internal.worker.StorageQuota;
import io.hcp.pki.Authority;
import io.hcp.pki.TenantPki;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks into a tenant at its own address, as its users reach it: whether it is ready, and whether what this library writes in
 * it is there as it should be. These are about 25 requests to the tenant, one more for each add-on, and none to the under cluster. Changes
 * nothing.
 */
record TenantProbe(TenantCache cache, UnderCluster cluster) {
    private static final String READY = "/readyz";
    private static final String NOT_ANSWERING = "NotAnswering";
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final Logger LOG = LoggerFactory.getLogger(TenantProbe.class);

    /** Returns false if the tenant answered before and does not now. One of which not enough is known is passed over. */
    boolean look() {
        Optional<TenantRecord> tenant = served();
        Optional<TenantPki> authorities = cache.authorities();
        return tenant.isEmpty() || authorities.isEmpty() || look(tenant.get(), authorities.get());
    }

    /** Looks, and throws if a tenant that has served does not answer. */
    void requireAnswer() {
        boolean unused = look();
        if (served().isPresent() && !cache.visited().answers()) {
            throw new HcpException(
                    ErrorKind.TENANT_API,
                    "tenant \"%s\" does not answer at %s"
                            .formatted(
                                    cache.names().tenant(),
                                    new ClientEndpoint(served().orElseThrow().spec()).url()),
                    "see whether it is ready, and make the call where its address is reachable, such as in the under cluster");
        }
    }

    /** The description of a tenant that has served, unless somebody has taken its address out, so that it is to get another one. */
    private Optional<TenantRecord> served() {
        return cache.resource()
                .known()
                .filter(OwnObject::isBootstrapped)
                .map(OwnObject::record)
                .filter(tenant -> new ClientEndpoint(tenant.spec()).isKnown());
    }

    private boolean look(TenantRecord record, TenantPki authorities) {
        TenantControlPlane tenant = record.spec();
        ObjectRenderer renderer = new ObjectRenderer(cache.names(), Optional.empty());
        List<TenantObject> objects = Stream.of(
                        BootstrapRoles.objects(),
                        PublishedEndpoint.objects(tenant),
                        ObjectRenderer.joining(tenant).objects(authorities.trustBundle(Authority.CLUSTER)),
                        renderer.addons(record).workloads())
                .flatMap(List::stream)
                .toList();
        List<String> paths = Stream.of(
                        Stream.of(READY),
                        objects.stream().map(TenantObject::path),
                        StorageQuota.lifted().stream().map(TenantObject::path))
                .flatMap(part -> part)
                .toList();
        URI address = new ClientEndpoint(tenant).url();
        List<HttpAnswer> outside = cluster.endpoints().read(address, authorities, paths);
        URI server = isReady(outside) ? address : inside(tenant);
        List<HttpAnswer> said = isReady(outside) ? outside : cluster.endpoints().read(server, authorities, paths);
        boolean answered = isReady(said) || missed(address);
        cache.visited()
                .reach(
                        isReady(outside)
                                ? Optional.empty()
                                : new ApiReach(cache, cluster)
                                        .judge(tenant.networkProfile(), address, server, isReady(said)));
        if (!isReady(said)) {
            return answered;
        }
        cache.visited()
                .answered(IntStream.range(1, Math.min(said.size(), objects.size() + 1))
                        .filter(i -> isChanged(objects.get(i - 1), said.get(i)))
                        .mapToObj(i -> objects.get(i - 1))
                        .toList());
        measure(tenant, authorities, server, said.subList(Math.min(said.size(), objects.size() + 1), said.size()));
        return true;
    }

    private static boolean isReady(List<HttpAnswer> said) {
        return !said.isEmpty() && said.get(0).code() == OK;
    }

    /** Its Service as pods of the under cluster reach it: those may not be allowed to use the load balancer. */
    private URI inside(TenantControlPlane tenant) {
        TenantNames names = cache.names();
        return URI.create("https://%s.%s.svc:%d"
                .formatted(names.controlPlane(), names.namespace(), new ClientEndpoint(tenant).servicePort()));
    }

    /**
     * Asks the tenant how much it has stored, if that matters. What cannot be told now stays as it was.
     *
     * @param wanted the description, which says how much that may be
     * @return the amount, if it matters and is known
     */
    Optional<StoredAmount> measure(TenantControlPlane wanted) {
        boolean matters = wanted.dataStore().quota().isPresent()
                || isToldFull()
                || cache.visited().stored().isPresent();
        if (!matters) {
            return Optional.empty();
        }
        Optional<TenantControlPlane> served = served().map(TenantRecord::spec);
        Optional<TenantPki> authorities = cache.authorities();
        if (served.isPresent() && authorities.isPresent()) {
            URI server = new ClientEndpoint(served.get()).url();
            List<String> paths =
                    StorageQuota.lifted().stream().map(TenantObject::path).toList();
            measure(wanted, authorities.get(), server, cluster.endpoints().read(server, authorities.get(), paths));
        }
        return cache.visited().stored();
    }

    /** Nobody is kept from creating objects for no reason: what is there was looked at, whether there is a quota or not. */
    private void measure(TenantControlPlane wanted, TenantPki authorities, URI server, List<HttpAnswer> said) {
        Optional<Quantity> quota = wanted.dataStore().quota();
        StoredSize size = quota.isPresent() || PodTopology.members(wanted) > 0
                ? cluster.endpoints().stored(server, authorities)
                : new StoredSize();
        size.databaseBytes().ifPresent(cache.visited()::databaseHas);
        List<TenantObject> refusing = StorageQuota.enforced(quota.orElse(Quantity.parse("0")));
        if (said.size() != refusing.size()) {
            return; // nobody answers
        }
        OptionalLong bytes = quota.isEmpty() ? OptionalLong.of(0) : size.bytes();
        if (bytes.isPresent()) {
            StoredAmount amount = new StoredAmount(
                    bytes.getAsLong(),
                    quota,
                    said.stream().anyMatch(one -> one.code() == OK),
                    IntStream.range(0, said.size()).noneMatch(i -> isChanged(refusing.get(i), said.get(i))),
                    isToldFull());
            cache.visited().stores(Optional.of(amount).filter(known -> quota.isPresent() || known.isDue()));
        }
    }

    private boolean isToldFull() {
        return cache.resource()
                .known()
                .flatMap(known -> StatusConditions.told(known.object(), Condition.WITHIN_QUOTA))
                .filter(condition -> condition.status() == Status.FALSE)
                .isPresent();
    }

    private boolean missed(URI server) {
        boolean first = cache.visited().missed() == 1;
        boolean reached = cache.visited().isReached();
        if (first && !reached) {
            LOG.debug("{} does not answer here, and never did: nobody looks into that tenant", server);
        }
        return !reached;
    }

    /** What cannot be told for the moment is not taken for a change. */
    private static boolean isChanged(TenantObject wanted, HttpAnswer said) {
        if (said.code() != OK) {
            return said.code() == NOT_FOUND;
        }
        Map<String, Object> live = Models.read(said.text());
        return wanted.existing() != Existing.UPDATE_UNLESS_EDITED
                && !isLeftAlone(wanted, live)
                && !Drift.between(Models.read(wanted.json()), live).isEmpty();
    }

    /** Kubernetes' own roles and bindings have this annotation for those who take rights away on purpose. */
    private static boolean isLeftAlone(TenantObject wanted, Map<String, Object> live) {
        return wanted.collection().contains("/rbac.authorization.k8s.io/")
                && live.get("metadata") instanceof Map<?, ?> metadata
                && metadata.get("annotations") instanceof Map<?, ?> annotations
                && "false".equals(annotations.get("rbac.authorization.kubernetes.io/autoupdate"));
    }

    /** Whether there is something to put right, or to tell. */
    boolean isNews() {
        ProbeResults visited = cache.visited();
        return visited.isChanged()
                || new ApiReach(cache, cluster).news().isPresent()
                || cache.resource()
                        .known()
                        .filter(own -> isTold(own.object()) != visited.isSilent())
                        .isPresent();
    }

    /** Whether a tenant's object says that nobody answers. */
    static boolean isTold(ClusterObject own) {
        return own.objects("status", "conditions").stream()
                .anyMatch(condition ->
                        Condition.READY.equals(condition.get("type")) && NOT_ANSWERING.equals(condition.get("reason")));
    }

    /**
     * Finds out why nobody answers, if that was seen or told before. Asks once more. An address at which this process never
     * reached anybody says nothing as long as replicas are ready.
     */
    Optional<Finding> silence() {
        Optional<OwnObject> known = cache.resource().known();
        boolean told = known.filter(own -> isTold(own.object())).isPresent();
        if (known.isEmpty() || (!told && !cache.visited().isSilent())) {
            return Optional.empty();
        }
        Optional<TenantControlPlane> served = served().map(TenantRecord::spec);
        boolean unused = look();
        if (cache.visited().answers() || served.isEmpty()) {
            return Optional.empty();
        }
        boolean ready = cluster.objects().list(Kind.POD, Members.replicaLabels(cache.names())).stream()
                .anyMatch(Members::isReady);
        return ready && !cache.visited().isReached()
                ? Optional.empty()
                : Optional.of(finding(new ClientEndpoint(served.get()).url(), ready));
    }

    private static Finding finding(URI server, boolean ready) {
        return ready
                ? new Finding(
                        NOT_ANSWERING,
                        "nobody answers at " + server + ", though replicas are ready",
                        "see what leads to this address, and whether who looks after tenants can still reach it")
                : new Finding(
                                NOT_ANSWERING,
                                "nobody answers at " + server + ", and no replica is ready",
                                "look at the tenant's pods, their events and logs")
                        .asOutage();
    }
}
