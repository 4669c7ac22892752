package io.hcp.core.internal.spec.form;

import io.hcp.api.model.AddonsProfile;
import io.hcp.api.model.ManifestPolicy;
import io.hcp.api.model.ManifestSource;
import io.hcp.api.model.Toleration;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.CollectionCodecs;
import io.hcp.core.internal.spec.codec.Field;
import io.hcp.core.internal.spec.codec.ObjectCodec;
import io.hcp.core.internal.spec.codec.Schema;
import io.hcp.core.internal.spec.form.pod.PodSchemas;
import java.util.List;
import java.util.Optional;

/** The fields of {@code spec.addons}. Each add-on is an object in the resource, so that fields can be added later. */
final class AddonsSchema {
    static final ObjectCodec<ManifestSource, ManifestSource.Builder> MANIFESTS = new ObjectCodec<>(
                    ManifestSource::builder,
                    ManifestSource.Builder::build,
                    List.of(
                            Field.optional(
                                    "configMapName",
                                    "Name of the ConfigMap that contains the manifests. Set either this or secretName.",
                                    Codecs.text(Schema.subdomain()),
                                    ManifestSource::configMapName,
                                    (b, name) -> b.configMapName(name)),
                            Field.optional(
                                    "secretName",
                                    "Name of the Secret of type hcp.io/manifests that contains the manifests.",
                                    Codecs.text(Schema.subdomain()),
                                    ManifestSource::secretName,
                                    (b, name) -> b.secretName(name)),
                            Field.optional(
                                    "policy",
                                    "Sync policy. Reconcile keeps the objects in sync with the manifests; ApplyOnce applies them only once. Defaults to ApplyOnce.",
                                    Codecs.oneOf(ManifestPolicy.values()),
                                    ManifestSource::policy,
                                    (b, policy) -> b.policy(policy))))
            .withDescription(
                    "A ConfigMap or Secret with manifests, in the tenant's namespace in the under cluster (management cluster).");

    static final ObjectCodec<AddonsProfile, AddonsProfile.Builder> ADDONS = codec(List.of(
            addon(
                    "coreDNS",
                    "CoreDNS add-on, which provides DNS for Services and pods.",
                    List.of(
                            Field.optional(
                                    "enabled",
                                    "Whether CoreDNS runs in the tenant cluster. Defaults to false.",
                                    Codecs.BOOLEAN,
                                    addons -> enabled(addons.coreDns(), addons.coreDnsTolerations()),
                                    (b, enabled) -> b.coreDns(enabled)),
                            Field.collection(
                                    "tolerations",
                                    "Taints that CoreDNS tolerates, in addition to CriticalAddonsOnly.",
                                    CollectionCodecs.list(PodSchemas.TOLERATION),
                                    AddonsProfile::coreDnsTolerations,
                                    (b, all) -> b.coreDnsTolerations(all)))),
            addon(
                    "kubeProxy",
                    "kube-proxy add-on, which routes Service traffic on the nodes.",
                    List.of(
                            Field.optional(
                                    "enabled",
                                    "Whether kube-proxy runs on every node. Defaults to false.",
                                    Codecs.BOOLEAN,
                                    addons -> enabled(addons.kubeProxy(), addons.kubeProxyTolerations()),
                                    (b, enabled) -> b.kubeProxy(enabled)),
                            Field.collection(
                                    "tolerations",
                                    "Tolerations of kube-proxy. By default, all taints are tolerated.",
                                    CollectionCodecs.list(PodSchemas.TOLERATION),
                                    AddonsProfile::kubeProxyTolerations,
                                    (b, all) -> b.kubeProxyTolerations(all)))),
            addon(
                    "metricsServer",
                    "metrics-server add-on, which provides pod and node metrics for kubectl top and autoscalers.",
                    List.of(
                            Field.optional(
                                    "enabled",
                                    "Whether metrics-server runs in the tenant cluster. Defaults to false.",
                                    Codecs.BOOLEAN,
                                    addons -> enabled(addons.metricsServer(), addons.metricsServerTolerations()),
                                    (b, enabled) -> b.metricsServer(enabled)),
                            Field.collection(
                                    "tolerations",
                                    "Tolerations of metrics-server.",
                                    CollectionCodecs.list(PodSchemas.TOLERATION),
                                    AddonsProfile::metricsServerTolerations,
                                    (b, all) -> b.metricsServerTolerations(all)))),
            addon(
                    "konnectivity",
                    "Konnectivity add-on, a tunnel from the API servers to nodes that they cannot reach directly.",
                    List.of(
                            Field.optional(
                                    "enabled",
                                    "Whether Konnectivity is enabled. Defaults to false: the API servers connect to nodes directly.",
                                    Codecs.BOOLEAN,
                                    AddonsSchema::tunnel,
                                    (b, enabled) -> b.konnectivity(enabled)),
                            Field.optional(
                                    "address",
                                    "IP address at which the agents reach the Konnectivity servers. If unset, it is assigned when the tenant is exposed.",
                                    Codecs.ADDRESS,
                                    AddonsProfile::konnectivityAddress,
                                    (b, address) -> b.konnectivityAddress(address)),
                            Field.optional(
                                    "hostname",
                                    "Host name of the load balancer that the agents connect to, if it has no IP address.",
                                    Codecs.TEXT,
                                    AddonsProfile::konnectivityHostname,
                                    (b, name) -> b.konnectivityHostname(name)),
                            Field.optional(
                                    "port",
                                    "Port at which the agents reach the Konnectivity servers. Defaults to 8132, or to an assigned node port with exposure NodePort.",
                                    Codecs.PORT,
                                    AddonsProfile::konnectivityPort,
                                    (b, port) -> b.konnectivityPort(port)),
                            Field.flag(
                                    "sharesService",
                                    "Whether the agents connect through the API server's Service and address. Defaults to false.",
                                    AddonsProfile::konnectivitySharesService,
                                    (b, shares) -> b.konnectivitySharesService(shares)),
                            Field.map(
                                    "serviceAnnotations",
                                    "Annotations of the separate Konnectivity Service. Defaults to the annotations of the API server's Service, except those that request an address.",
                                    Codecs.TEXT,
                                    AddonsProfile::konnectivityServiceAnnotations,
                                    (b, annotations) -> b.konnectivityServiceAnnotations(annotations)),
                            Field.group(
                                    "agent",
                                    "Settings of the Konnectivity agents on the nodes.",
                                    NodeSchemas.AGENT,
                                    AddonsProfile::konnectivityAgent,
                                    (b, value) -> b.konnectivityAgent(value)))),
            Field.collection(
                    "imagePullSecrets",
                    "Names of the Secrets in namespace kube-system of the tenant cluster with which nodes pull the images of all add-ons.",
                    CollectionCodecs.list(Codecs.TEXT),
                    AddonsProfile::imagePullSecrets,
                    (b, names) -> b.imagePullSecrets(names)),
            Field.collection(
                    "manifests",
                    "Additional manifests to apply to the tenant cluster, in this order, once its API server is available.",
                    CollectionCodecs.list(MANIFESTS),
                    AddonsProfile::manifests,
                    (b, sources) -> b.manifests(sources))));

    private AddonsSchema() {}

    /**
     * Returns the field for one add-on. If the input has the add-on without {@code enabled}, the add-on is marked as
     * undecided, so that validation can reject it.
     */
    private static Field<AddonsProfile, AddonsProfile.Builder> addon(
            String name, String description, List<Field<AddonsProfile, AddonsProfile.Builder>> fields) {
        return Field.nested(name, description, codec(fields)).lacking("enabled", builder -> builder.addUndecided(name));
    }

    /** Returns an add-on's {@code enabled} field. False is written only if the add-on has tolerations. */
    private static Optional<Boolean> enabled(boolean enabled, List<Toleration> tolerations) {
        return enabled || !tolerations.isEmpty() ? Optional.of(enabled) : Optional.empty();
    }

    /** Returns Konnectivity's {@code enabled} field. False is written only if other Konnectivity fields are set. */
    private static Optional<Boolean> tunnel(AddonsProfile addons) {
        boolean inSpec = addons.konnectivitySharesService()
                || addons.konnectivityAddress().isPresent()
                || addons.konnectivityHostname().isPresent()
                || addons.konnectivityPort().isPresent()
                || !addons.konnectivityServiceAnnotations().isEmpty()
                || !NodeSchemas.AGENT.write(addons.konnectivityAgent()).isEmpty();
        return Optional.of(addons.konnectivity()).filter(enabled -> enabled || inSpec);
    }

    private static ObjectCodec<AddonsProfile, AddonsProfile.Builder> codec(
            List<Field<AddonsProfile, AddonsProfile.Builder>> fields) {
        return new ObjectCodec<>(AddonsProfile::builder, AddonsProfile.Builder::build, fields);
    }
}
