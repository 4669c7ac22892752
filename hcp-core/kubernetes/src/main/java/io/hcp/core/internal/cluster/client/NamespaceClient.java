package io.hcp.core.internal.cluster.client;

import io.hcp.api.client.TenantHandle;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.engine.Ids;
import io.hcp.core.internal.engine.SpecChanges;
import io.hcp.core.internal.time.Poller;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Creates and finds the tenants of one namespace for an {@code OperatorClient}. Thread-safe. */
public record NamespaceClient(UnderCluster cluster, Time time, RandomGenerator random) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    public String namespace() {
        return cluster.namespace();
    }

    /** Stores a new custom resource. Throws with kind {@code BLOCKED} if the name is taken. */
    public TenantHandle create(TenantControlPlane spec) {
        ClusterObject object =
                SubmittedSpecs.create(namespace(), SpecChanges.inNamespace(spec, Optional.of(namespace())));
        try {
            return handle(cluster.objects().createAsUser(object));
        } catch (HcpException e) {
            throw e.kind() == ErrorKind.CONFLICT ? taken(spec.name()) : e;
        }
    }

    /** Returns the error for creating a tenant that exists in this namespace. */
    public HcpException taken(String name) {
        return new HcpException(
                ErrorKind.BLOCKED,
                "tenant \"%s\" already exists in namespace %s".formatted(name, namespace()),
                "choose another name, or update this tenant");
    }

    public Optional<TenantHandle> find(String name) {
        return cluster.objects().get(Kind.TENANT, name).map(this::handle);
    }

    private TenantHandle handle(ClusterObject tenant) {
        return new ClientTenant(this, tenant.name(), tenant.uid().orElseThrow());
    }

    /** Creates a request for a tenant, with a name such as {@code acme-upgrade-bx4k9d2mtq}. */
    ClusterObject submit(Kind kind, String tenant, String purpose, Map<String, Object> spec) {
        String name = tenant + "-" + purpose + "-" + Ids.operation(random);
        return cluster.objects()
                .createAsUser(ClusterObject.named(kind, namespace(), name)
                        .with(spec, "spec")
                        .with(tenant, "spec", "tenant"));
    }

    /** Lists the requests of a kind for a tenant. */
    Stream<ClusterObject> requests(Kind kind, String tenant) {
        return cluster.objects().list(kind, Map.of()).stream()
                .filter(request -> request.text("spec", "tenant").equals(Optional.of(tenant)));
    }

    /** Reads the current state of an object; empty if it is gone, or another object has its name. */
    Optional<ClusterObject> read(Kind kind, String name, String uid) {
        return cluster.objects().get(kind, name).filter(found -> found.uid().equals(Optional.of(uid)));
    }

    /**
     * Polls an object until it meets a condition, or until the limit has passed. Outlasts an outage of the API server.
     *
     * @return the last state; empty as soon as the object is gone
     */
    Optional<ClusterObject> await(ClusterObject object, Duration limit, Predicate<ClusterObject> condition) {
        Poller poller = Poller.every(time, POLL_INTERVAL).atMost(limit);
        return poller.until(
                () -> poller.retry(
                        () -> read(object.kind(), object.name(), object.uid().orElseThrow()),
                        failure -> failure.kind() == ErrorKind.IO || failure.kind() == ErrorKind.TIMEOUT),
                found -> found.map(condition::test).orElse(true));
    }

    /** Returns the error for a wait that has reached its limit. */
    HcpException timeout(String what, Duration limit, Optional<String> reason) {
        return new HcpException(
                ErrorKind.TIMEOUT,
                "%s within %s%s"
                        .formatted(what, limit, reason.map(text -> ": " + text).orElse("")),
                "wait longer, and check that the operator manages namespace " + namespace());
    }
}
