package io.hcp.testbed.maintain;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.cluster.gateway.Endpoints;
import io.hcp.core.internal.cluster.gateway.Endpoints.HttpAnswer;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.core.internal.cluster.gateway.TenantConnection;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.usage.ApiMetrics;
import io.hcp.core.internal.usage.Reading;
import io.hcp.konnectivity.TunnelState;
import io.hcp.pki.Authority;
import io.hcp.pki.TenantPki;
import io.hcp.testbed.fake.ServingCertificate;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Simulates the API servers in the pods of a {@link StandInNode}. They report the version of their pod's image, and
 * serve the certificate in their Secret.
 *
 * @param client reads pods and Secrets; separate from the client under test
 */
record StandInPods(KubernetesClient client, String namespace) implements Pods {
    private static final String TENANT = "hcp.io/tenant";

    /** Wraps a real under cluster, and replaces its connections to pods and tenant endpoints with stand-ins. */
    static UnderCluster with(UnderCluster cluster, Pods pods) {
        return (UnderCluster) Proxy.newProxyInstance(
                StandInPods.class.getClassLoader(), new Class<?>[] {UnderCluster.class}, (self, method, arguments) -> {
                    if (method.getName().equals("pods")) {
                        return pods;
                    }
                    if (method.getName().equals("endpoints")) {
                        return (Endpoints) (server, authorities, paths) -> List.of();
                    }
                    try {
                        return method.invoke(cluster, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause() == null ? e : e.getCause();
                    }
                });
    }

    @Override
    public Answer ask(String name, TenantPki authorities) {
        Pod pod = client.pods().inNamespace(namespace).withName(name).get();
        if (pod == null || !Readiness.isPodReady(pod)) {
            return Answer.NONE;
        }
        String tenant = pod.getMetadata().getLabels().getOrDefault(TENANT, "");
        Optional<X509Certificate> ca = certificate(tenant + "-ca", "tls.crt");
        if (!ca.equals(Optional.of(authorities.authority(Authority.CLUSTER).certificate()))) {
            return Answer.NONE;
        }
        String image = pod.getSpec().getContainers().stream()
                .filter(container -> container.getName().equals("kube-apiserver"))
                .map(Container::getImage)
                .findFirst()
                .orElse(":v");
        String serial = shown(name, PodTopology.PORTS.apiServer()).orElse("");
        return new Answer(true, true, image.substring(image.lastIndexOf(":v") + 2), serial, true);
    }

    @Override
    public Reading<ApiMetrics> metrics(String name, TenantPki authorities) {
        return Reading.failed("nothing runs in pod " + name);
    }

    private Optional<X509Certificate> certificate(String name, String key) {
        return Optional.ofNullable(
                        client.secrets().inNamespace(namespace).withName(name).get())
                .map(Secret::getData)
                .map(data -> data.get(key))
                .map(ServingCertificate::parse);
    }

    /** Returns the serial number of the certificate in the Secret, as {@link #ask} does. */
    @Override
    public Optional<String> shown(String name, int port) {
        String tenant = name.replaceFirst("-etcd-[0-9]+$|-[a-z0-9]+-[a-z0-9]+$", "");
        ServingCertificate kept = ServingCertificate.of(tenant, name, port);
        return certificate(kept.secret(), kept.key())
                .map(found -> found.getSerialNumber().toString(16));
    }

    @Override
    public PodPort open(String pod, int port) {
        throw new HcpException(ErrorKind.IO, "pod " + pod + " is a stand-in", "use a real one");
    }

    @Override
    public void leave(String pod) {}

    @Override
    public void write(Lease lease, String pod, TenantPki authorities, List<TenantObject> objects) {
        if (!lease.isHeld()) {
            throw new HcpException(ErrorKind.LOCKED, "the lease was lost", "retry");
        }
    }

    @Override
    public Optional<TunnelState> tunnel(String name) {
        return Optional.empty();
    }

    @Override
    public Optional<String> refusal(String name) {
        return Optional.empty();
    }

    @Override
    public void writeWithoutLease(String name, TenantPki authorities, List<TenantObject> objects) {
        throw new UnsupportedOperationException("nothing runs in pod " + name);
    }

    /** Returns a connection on which this pod holds each Lease, and all other requests get 404. */
    @Override
    public TenantConnection connect(String pod, TenantPki authorities) {
        return (method, path, body, headers) -> path.contains("/leases/")
                ? new HttpAnswer(
                        200,
                        "{\"spec\": {\"holderIdentity\": \"%s_1\", \"renewTime\": \"%s\"}}"
                                .formatted(pod, Instant.now()))
                : new HttpAnswer(404, "{}");
    }

    @Override
    public void close() {}
}
