package io.hcp.core.internal.cluster.adoption;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.Octets;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.time.Poller;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.Authority;
import io.hcp.pki.ProvidedAuthority;
import io.hcp.pki.ServiceAccountKey;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads and changes the objects of a Kamaji tenant. The library's watches do not cover these objects, so this class
 * polls.
 *
 * @param objects the objects in the tenant's namespace
 * @param name the tenant's name
 */
public record KamajiObjects(ClusterObjects objects, Time time, String name) {

    private static final Duration POLL = Duration.ofMillis(250);
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /**
     * The value that this library gives Kamaji's pause annotation. An annotation with another value was set by a user,
     * so the library never removes it.
     */
    private static final String PAUSED_HERE = "adopted by hcp";

    /** With this finalizer, Kamaji deletes the tenant's etcd keys when its TenantControlPlane is deleted. */
    private static final String DATA_FINALIZER = "finalizer.kamaji.clastix.io";

    private static final String[] PAUSE = {"metadata", "annotations", KamajiTenant.PAUSED};
    private static final String[] FINALIZERS = {"metadata", "finalizers"};

    /** Returns Kamaji's TenantControlPlane, if it exists. */
    public Optional<ClusterObject> resource() {
        try {
            return objects.get(KamajiTenant.KIND, name);
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.BLOCKED) {
                throw e;
            }
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "this process has no permission to read Kamaji's TenantControlPlane \"" + name + "\"",
                    "set kamajiAdoption=true in the operator's chart, or grant the permissions that docs/operations/kamaji.md lists",
                    e);
        }
    }

    /**
     * Returns whether Kamaji's TenantControlPlane still exists, has the same UID as the saved copy, and is not being
     * deleted.
     */
    public boolean isStaying(KamajiTenant saved) {
        return resource()
                .filter(found -> found.uid().equals(saved.resource().uid()) && !found.isDeleting())
                .isPresent();
    }

    /** Reads the live objects of the tenant. */
    public KamajiTenant read() {
        ClusterObject resource = resource()
                .orElseThrow(
                        () -> new HcpException(
                                ErrorKind.NOT_FOUND,
                                "Kamaji has no tenant \"" + name + "\" in this namespace",
                                "configure the backend with the namespace of Kamaji's TenantControlPlane: an adopted tenant and its Service stay in that namespace"));
        return new KamajiTenant(
                resource,
                require(Kind.DEPLOYMENT, name),
                require(Kind.SERVICE, name),
                require(Kind.SECRET, name + "-ca"));
    }

    private ClusterObject require(Kind kind, String object) {
        return objects.get(kind, object)
                .filter(found -> found.label(KamajiTenant.NAME_LABEL).equals(Optional.of(name)))
                .orElseThrow(() -> new HcpException(
                        ErrorKind.BLOCKED,
                        "Kamaji's tenant \"%s\" has no %s %s".formatted(name, kind, object),
                        kind.equals(Kind.SECRET)
                                ? "restore the Secret from a backup, because Kamaji would replace it with a new key."
                                        + " If the tenant has never been Ready, let Kamaji reconcile it instead"
                                : "let Kamaji reconcile the tenant until it is Ready"));
    }

    /** Returns why the tenant cannot be adopted. */
    List<Obstacle> blockers(KamajiTenant running) {
        return Stream.concat(KamajiBlockers.of(running).stream(), missingRoutes(running).stream())
                .toList();
    }

    /** Returns a blocker for each route that cannot be read, since the confirmation could not keep it. */
    private List<Obstacle> missingRoutes(KamajiTenant running) {
        return KamajiRoute.of(running.resource()).stream()
                .filter(route -> objects.get(route.kind(), name).isEmpty())
                .map(route -> new Obstacle(
                        ErrorKind.BLOCKED,
                        "Kamaji's tenant \"%s\" has no %s of version %s"
                                .formatted(name, route.kind(), route.kind().apiVersion()),
                        "let the under cluster serve that version, and let Kamaji reconcile the tenant"))
                .toList();
    }

    /**
     * Reads and validates the CAs and the service account key.
     *
     * @return PEM files keyed by paths such as {@code pki/ca.key}, including private keys
     */
    @CanIgnoreReturnValue
    public SortedMap<String, Octets> keys() {
        ClusterObject cluster = require(Kind.SECRET, name + "-ca");
        ClusterObject proxy = require(Kind.SECRET, name + "-front-proxy-ca-certificate");
        ClusterObject accounts = require(Kind.SECRET, name + "-sa-certificate");
        SortedMap<String, Octets> files = new TreeMap<>();
        addAuthority(files, Authority.CLUSTER, cluster, "tls");
        addAuthority(files, Authority.FRONT_PROXY, proxy, "front-proxy-ca");
        ServiceAccountKey key = ServiceAccountKey.parse(entry(accounts, "sa.key"), entry(accounts, "sa.pub"));
        files.put("pki/sa.key", Octets.utf8(key.privateKeyPem()));
        files.put("pki/sa.pub", Octets.utf8(key.publicKeyPem()));
        return files;
    }

    private void addAuthority(Map<String, Octets> files, Authority authority, ClusterObject secret, String stem) {
        String certificate = entry(secret, stem + ".crt");
        String key = entry(secret, stem + ".key");
        var _ = ProvidedAuthority.parse(secret.id(), certificate, key, time.clock());
        files.put("pki/" + authority.path() + ".crt", Octets.utf8(certificate));
        files.put("pki/" + authority.path() + ".key", Octets.utf8(key));
    }

    private static String entry(ClusterObject secret, String entry) {
        return secret.text("data", entry)
                .map(encoded -> new String(Base64.getMimeDecoder().decode(encoded), StandardCharsets.ISO_8859_1))
                .orElseThrow(() -> new HcpException(
                        ErrorKind.PKI_DAMAGED,
                        secret + " has no " + entry,
                        "let a recent version of Kamaji reconcile the tenant"));
    }

    /**
     * Pauses Kamaji's reconciliation of the tenant. Also removes Kamaji's finalizer, so that Kamaji cannot delete the
     * tenant's data even if the pause annotation is lost.
     */
    public void pause(Lease lease) {
        edit(
                lease,
                KamajiTenant.KIND,
                name,
                found -> found.with(found.annotation(KamajiTenant.PAUSED).orElse(PAUSED_HERE), PAUSE)
                        .with(otherFinalizers(found).toList(), FINALIZERS));
    }

    /** Resumes Kamaji's reconciliation, unless its TenantControlPlane is being deleted. */
    public void resume(Lease lease) {
        edit(
                lease,
                KamajiTenant.KIND,
                name,
                found -> found.isDeleting()
                        ? found
                        : found.with(
                                        found.annotation(KamajiTenant.PAUSED)
                                                .filter(value -> !value.equals(PAUSED_HERE))
                                                .orElse(null),
                                        PAUSE)
                                .with(
                                        Stream.concat(Stream.of(DATA_FINALIZER), otherFinalizers(found))
                                                .toList(),
                                        FINALIZERS));
    }

    private static Stream<String> otherFinalizers(ClusterObject resource) {
        return resource.texts(FINALIZERS).stream().filter(finalizer -> !finalizer.equals(DATA_FINALIZER));
    }

    /** Updates an object if it exists, and retries on conflicts. */
    @CanIgnoreReturnValue
    public Optional<ClusterObject> edit(Lease lease, Kind kind, String object, UnaryOperator<ClusterObject> change) {
        return ConflictRetry.run(() -> objects.get(kind, object).map(found -> {
            ClusterObject changed = change.apply(found);
            return changed.equals(found) ? found : objects.replace(lease, changed);
        }));
    }

    /**
     * Deletes the Deployment but orphans its ReplicaSet, so that the pods keep running. This frees the Deployment's
     * name, which Kamaji and the library both use.
     *
     * @param labels the Deployment is deleted only if it has these labels
     */
    public void orphanDeployment(Lease lease, Map<String, String> labels) {
        objects.orphanAll(lease, Kind.DEPLOYMENT, labels);
        await(
                "the deletion of Deployment " + name,
                "check that the garbage collector of the under cluster is running, then reconcile the tenant",
                () -> objects.get(Kind.DEPLOYMENT, name)
                        .filter(ClusterObject::isDeleting)
                        .isEmpty());
    }

    /** Waits until all replicas of Kamaji's Deployment are available. */
    public void awaitAvailable() {
        await(
                "the pods of Kamaji's Deployment " + name,
                "check their events and logs, then reconcile the tenant",
                () -> objects.get(Kind.DEPLOYMENT, name)
                        .map(DeploymentView::new)
                        .filter(found -> found.availableReplicas() >= Math.max(1, found.replicas()))
                        .isPresent());
    }

    /** Returns the pods of Kamaji's control plane, including terminating pods. */
    public List<ClusterObject> pods() {
        return objects.listMetadata(Kind.POD, KamajiTenant.workloadLabels(name));
    }

    /**
     * Deletes the ReplicaSets and pods of Kamaji's control plane.
     *
     * @param grace the termination grace period
     * @param timeout how long to wait for the pods to disappear. A pod on an unreachable node never disappears
     */
    public void stopPods(Lease lease, Duration grace, Duration timeout) {
        objects.orphanAll(lease, Kind.REPLICA_SET, KamajiTenant.workloadLabels(name));
        endPods(lease, grace);
        // Pause before listing the pods again, because a ReplicaSet may have created a pod just before its deletion.
        time.pause(POLL);
        Poller.every(time, POLL).atMost(timeout).untilEmpty(() -> endPods(lease, grace));
    }

    @CanIgnoreReturnValue
    private List<ClusterObject> endPods(Lease lease, Duration grace) {
        List<ClusterObject> pods = pods();
        pods.stream().filter(pod -> !pod.isDeleting()).forEach(pod -> objects.end(lease, pod, grace));
        return pods;
    }

    private void await(String what, String remedy, BooleanSupplier done) {
        StepActivity.show("waiting for " + what);
        if (!Poller.every(time, POLL).atMost(LIMIT).until(done)) {
            throw new HcpException(ErrorKind.TIMEOUT, "waited " + LIMIT + " for " + what, remedy);
        }
    }
}
