package io.hcp.e2e.nightly.operator;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hcp.api.Condition;
import io.hcp.api.TenantCertificate;
import io.hcp.api.model.Cidr;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.CertificateConfig;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.pki.PodFiles;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.record.KeyProgress;
import io.hcp.core.internal.cluster.record.RecordAnnotation;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.render.TenantObjects;
import io.hcp.core.internal.engine.CertificateCondition;
import io.hcp.core.internal.spec.ClusterDefaults;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.pki.Authority;
import io.hcp.pki.RenewalPolicy;
import io.hcp.pki.TenantPki;
import io.hcp.testbed.Programs;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Stores the objects of ready tenants without running any pods, since real controllers and pods would take far too long
 * for a thousand tenants. Each tenant has its own CAs and certificates. The library's code renders the objects, which
 * are written with its field manager and a fake Ready status. The scenarios verify them by letting the library
 * reconcile them.
 */
public record StoredFleet(KubernetesClient client, String namespace) {
    /** The controllers that a control plane needs to be ready. None of them creates pods. */
    public static final String NO_PODS =
            "serviceaccount-controller,serviceaccount-token-controller,root-ca-certificate-publisher-controller";

    private static final int AT_A_TIME = 16;
    private static final int SUBNET = 250;
    private static final Quantity SIZE = new Quantity("8Gi");

    /**
     * Stores {@code count} tenants, named {@code t} plus a number from {@code first} on. The number determines the
     * address.
     */
    public void store(int first, int count) {
        ExecutorService threads = Executors.newFixedThreadPool(AT_A_TIME);
        try {
            CompletableFuture.allOf(IntStream.range(first, first + count)
                            .mapToObj(i -> CompletableFuture.runAsync(() -> store(tenant(i)), threads))
                            .toArray(CompletableFuture[]::new))
                    .join();
        } finally {
            threads.shutdown();
        }
    }

    private static TenantControlPlane tenant(int number) {
        String address = "10.96.%d.%d".formatted(100 + number / SUBNET, 1 + number % SUBNET);
        return ClusterDefaults.resolve(
                TenantControlPlane.builder()
                        .name("t" + number)
                        .tenantId("b23456789bcdfghj")
                        .kubernetesVersion(Programs.KUBERNETES_VERSION)
                        .networkProfile(network -> network.exposure(ExposureType.CLUSTER_IP)
                                .address(address)
                                .addServiceCidrs(Cidr.parse("10.160.0.0/16")))
                        .build(),
                Optional.empty());
    }

    private void store(TenantControlPlane tenant) {
        TenantRecord record = TenantRecord.planned(tenant, Optional.empty())
                .withEncryption(EncryptionState.NONE)
                .asServed();
        GenericKubernetesResource resource = client.resource(resource(TenantResource.fresh(namespace, record)))
                .create();
        TenantObjects objects = objects(tenant, owner(resource));
        URI server = URI.create("https://" + tenant.networkProfile().address().orElseThrow() + ":6443");
        List<TenantCertificate> certificates = secrets(tenant, objects, server);
        List.<HasMetadata>of(
                        objects.controlPlane().serviceAccount(),
                        objects.services().api(tenant),
                        objects.services().etcd(),
                        objects.etcd().budget(),
                        objects.etcd().statefulSet(),
                        objects.controlPlane().budget(),
                        objects.controlPlane().deployment())
                .forEach(this::apply);
        StatefulSet etcd = objects.etcd().statefulSet();
        Deployment controlPlane = objects.controlPlane().deployment();
        reportReady(etcd, etcd.getSpec().getReplicas());
        reportReady(controlPlane, controlPlane.getSpec().getReplicas());
        resource.setAdditionalProperty("status", status(resource, server, claim(objects), certificates));
        var _ = client.resource(resource).updateStatus();
    }

    /** Writes the status that the workload's controller would write. */
    private void reportReady(HasMetadata workload, int replicas) {
        String status = """
                {"status": {"observedGeneration": 1, "replicas": %1$d, "updatedReplicas": %1$d,
                            "readyReplicas": %1$d, "availableReplicas": %1$d}}""".formatted(replicas);
        var _ = client.resource(workload)
                .inNamespace(namespace)
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), status);
    }

    private static OwnerReference owner(GenericKubernetesResource resource) {
        return new OwnerReferenceBuilder()
                .withApiVersion(resource.getApiVersion())
                .withKind(resource.getKind())
                .withName(resource.getMetadata().getName())
                .withUid(resource.getMetadata().getUid())
                .withController(true)
                .withBlockOwnerDeletion(false)
                .build();
    }

    private TenantObjects objects(TenantControlPlane tenant, OwnerReference owner) {
        return TenantObjects.of(
                new ObjectMetadata(new TenantNames(namespace, tenant.name()), Optional.of(owner)),
                tenant,
                ReleaseCatalog.bundled().find(tenant.kubernetesVersion()).orElseThrow(),
                EncryptionState.NONE,
                Blueprint.RENDER_REVISION,
                tenant.networkProfile().address().orElseThrow(),
                Optional.empty());
    }

    /** Creates the Secrets of the CAs and the service account key, applies the others, and returns the certificates. */
    private List<TenantCertificate> secrets(TenantControlPlane tenant, TenantObjects objects, URI server) {
        TenantNames names = objects.metadata().names();
        TenantPki pki = TenantPki.create(List.of(), CertificateConfig.policy(tenant), Map.of(), Clock.systemUTC());
        List<Secret> made = new ArrayList<>();
        for (Authority authority : Authority.values()) {
            var credential = pki.authority(authority).credential();
            Secret secret = objects.secrets()
                    .authority(names.authority(authority), credential.certificatePem(), credential.keyPem());
            made.add(authority == Authority.CLUSTER ? withDataRecord(secret, tenant) : secret);
        }
        made.add(objects.secrets()
                .authority(
                        names.serviceAccountKey(),
                        pki.serviceAccountPublicKeysPem(),
                        pki.serviceAccountKey().privateKeyPem()));
        Map<String, ClusterObject> known =
                made.stream().map(Models::tree).collect(Collectors.toMap(ClusterObject::name, Function.identity()));
        made.forEach(secret -> client.resource(secret).inNamespace(namespace).create());
        PodFiles present =
                new PodFiles(new TenantSecrets(names, known), tenant, pki, Clock.systemUTC(), RenewalPolicy.DEFAULT);
        PodFiles given = present.issuing(present.outdated());
        given.render(objects, server).forEach(this::apply);
        return given.certificateInventory();
    }

    private static Secret withDataRecord(Secret clusterCa, TenantControlPlane tenant) {
        RecordAnnotation state = new RecordAnnotation(
                Blueprint.RENDER_REVISION,
                Optional.of(tenant.kubernetesVersion()),
                EncryptionState.NONE,
                Optional.empty());
        DataRecord record = DataRecord.first(tenant.tenantId().orElseThrow(), state, KeyProgress.NONE)
                .withVersion(tenant.kubernetesVersion())
                .withCounter(1);
        return clusterCa
                .edit()
                .editMetadata()
                .addToAnnotations(DataRecord.ANNOTATION, record.text())
                .endMetadata()
                .build();
    }

    private void apply(HasMetadata object) {
        var _ = client.resource(object)
                .inNamespace(namespace)
                .fieldManager("hcp")
                .forceConflicts()
                .serverSideApply();
    }

    /** Creates etcd's PersistentVolumeClaim as the StatefulSet controller would, and returns its UID. */
    private String claim(TenantObjects objects) {
        TenantNames names = objects.metadata().names();
        return client.resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName(names.claim(names.etcd() + "-0"))
                        .withLabels(objects.etcd()
                                .statefulSet()
                                .getSpec()
                                .getTemplate()
                                .getMetadata()
                                .getLabels())
                        .endMetadata()
                        .withNewSpec()
                        .withAccessModes("ReadWriteOnce")
                        .withNewResources()
                        .withRequests(Map.of("storage", SIZE))
                        .endResources()
                        .endSpec()
                        .build())
                .inNamespace(namespace)
                .create()
                .getMetadata()
                .getUid();
    }

    private static Map<String, Object> status(
            GenericKubernetesResource resource, URI server, String claim, List<TenantCertificate> certificates) {
        long generation = resource.getMetadata().getGeneration();
        Condition valid = CertificateCondition.of(certificates, Instant.now());
        return Map.of(
                "phase", "Ready",
                "observedGeneration", generation,
                "endpoint", server.toString(),
                "published", server.toString(),
                "record", resource.getMetadata().getAnnotations().get(TenantResource.RECORD_ANNOTATION),
                "volumes", List.of(claim),
                "certificateExpiry",
                        CertificateCondition.expiry(certificates).orElseThrow().toString(),
                "conditions",
                        List.of(
                                condition("Ready", "Serving", "all replicas are ready", generation),
                                condition(
                                        "Reconciled", "AsDescribed", "the control plane matches the spec", generation),
                                condition(valid.type(), valid.reason(), valid.message(), generation)));
    }

    private static Map<String, Object> condition(String type, String reason, String message, long generation) {
        return Map.of(
                "type", type,
                "status", "True",
                "reason", reason,
                "message", message,
                "lastTransitionTime", Instant.now().toString(),
                "observedGeneration", generation);
    }

    private GenericKubernetesResource resource(ClusterObject object) {
        return client.getKubernetesSerialization().convertValue(object.tree(), GenericKubernetesResource.class);
    }
}
