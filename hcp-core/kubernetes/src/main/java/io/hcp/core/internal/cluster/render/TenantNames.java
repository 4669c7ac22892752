package io.hcp.core.internal.cluster.render;

import io.hcp.api.model.Component;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.pki.Authority;
import java.util.Map;
import java.util.Optional;

/**
 * The names of a tenant's objects. The Secrets of the CAs and the kubeconfig follow Cluster API's naming.
 *
 * <p>The etcd of a DataStore is rendered and labelled like that of a tenant named {@code STORE.datastore}, a name that
 * no tenant can have. See {@link #ofDataStore}.
 *
 * @param tenant the tenant's name, which is the prefix of the objects' names
 */
public record TenantNames(String namespace, String tenant) {
    private static final String RECORD_COPY = ".record-";

    private static final String DATA_STORE = ".datastore";

    /** Returns the names of the etcd that the library runs for a DataStore. */
    public static TenantNames ofDataStore(String namespace, String store) {
        return new TenantNames(namespace, store + DATA_STORE);
    }

    /** Returns the name of the DataStore, if these are the names of a DataStore's etcd. */
    public Optional<String> dataStore() {
        return tenant.endsWith(DATA_STORE)
                ? Optional.of(tenant.substring(0, tenant.length() - DATA_STORE.length()))
                : Optional.empty();
    }

    /** Returns {@code tenant} or {@code datastore}, for messages. */
    public String ownerKind() {
        return dataStore().isPresent() ? "datastore" : "tenant";
    }

    /** Returns the custom resource as kubectl takes it, for example {@code tcp acme}. */
    public String resource() {
        return dataStore().map("datastores.hcp.io "::concat).orElse("tcp " + tenant);
    }

    /** Returns the name of the ServiceAccount of all pods. */
    public String serviceAccount() {
        return dataStore().isPresent() ? etcd() : controlPlane();
    }

    /** Returns the name of the control plane's Deployment, Service, PodDisruptionBudget and ServiceAccount. */
    public String controlPlane() {
        return tenant;
    }

    /** Returns the name of the Service for Konnectivity agents. */
    public String tunnel() {
        return tenant + "-tunnel";
    }

    /** Returns the name of the Secret with the files of the {@link RouteProxy}. */
    public String routeProxy() {
        return tenant + "." + RouteProxy.NAME;
    }

    /** Returns the name of etcd's StatefulSet, headless Service and PodDisruptionBudget. */
    public String etcd() {
        return dataStore().map(PodTopology::managedEtcd).orElse(tenant + "-etcd");
    }

    /**
     * Returns the name of the Secret with a component's files, for example {@code acme-apiserver}.
     *
     * @param component any except etcd, which has one Secret per member
     */
    public String files(Component component) {
        return switch (component) {
            case ETCD -> throw new IllegalArgumentException("etcd files are per member, not per component");
            case KINE -> tenant + "-kine";
            case KUBE_APISERVER -> tenant + "-apiserver";
            case KUBE_CONTROLLER_MANAGER -> tenant + "-controller-manager";
            case KUBE_SCHEDULER -> tenant + "-scheduler";
            case KONNECTIVITY_SERVER -> tenant + "-konnectivity";
        };
    }

    /** Returns the name of an etcd member's pod and Secret, for example {@code acme-etcd-0}. */
    public String member(int number) {
        return etcd() + "-" + number;
    }

    /**
     * Returns the name of the Secret that lists the etcd members which may bootstrap a new cluster. Once the tenant
     * serves clients, the Secret lists no members.
     */
    public String founders() {
        return etcd() + "-founders";
    }

    /** Returns the name of an etcd member's PersistentVolumeClaim, for example {@code data-acme-etcd-0}. */
    public String claim(String member) {
        return Volumes.DATA + "-" + member;
    }

    /** Returns the name of the etcd member that uses the PersistentVolumeClaim with this name. */
    public String memberOf(String claim) {
        return claim.substring(claim("").length());
    }

    /** Returns whether this is the name of an etcd member's PersistentVolumeClaim, such as {@code data-acme-etcd-0}. */
    public boolean isClaim(String name) {
        String first = claim(etcd()) + "-";
        return name.startsWith(first) && name.substring(first.length()).matches("\\d{1,3}");
    }

    /** Returns the name of a CA's Secret, for example {@code acme-ca}. */
    public String authority(Authority authority) {
        return switch (authority) {
            case CLUSTER -> tenant + "-ca";
            case FRONT_PROXY -> tenant + "-proxy";
            case ETCD -> tenant + "-etcd";
        };
    }

    /** Returns the name of the Secret with the key that signs service account tokens. */
    public String serviceAccountKey() {
        return tenant + "-sa";
    }

    /** Returns the name of an encryption key's Secret, for example {@code acme-encryption-secretbox-1}. */
    public String encryptionKey(String key) {
        return tenant + "-encryption-" + key;
    }

    /** Returns the name of the Secret with the rotated CAs and service account keys, and the rotation state. */
    public String generations() {
        return tenant + ".generations";
    }

    /** Returns the name of the Secret with the copy of the data record that has this counter. */
    public String recordCopy(long counter) {
        return tenant + RECORD_COPY + counter;
    }

    public boolean isRecordCopy(String secret) {
        return secret.startsWith(tenant + RECORD_COPY);
    }

    /** Returns the name of the Secret that exists while the data of the deleted tenant is retained. */
    public String retentionMarker() {
        return tenant + ".retained";
    }

    /**
     * Returns the name of the Secret that holds copies of Kamaji's objects until the takeover of the tenant from Kamaji
     * is confirmed.
     */
    public String adoption() {
        return tenant + ".adoption";
    }

    /** Returns the name of the Secret with the admin kubeconfig. */
    public String kubeconfig() {
        return tenant + "-kubeconfig";
    }

    /** Returns the labels of all objects of the tenant. */
    public Map<String, String> labels() {
        return Map.of(ObjectMetadata.TENANT_LABEL, tenant);
    }

    public Map<String, String> memberLabels() {
        return Map.of(ObjectMetadata.TENANT_LABEL, tenant, ObjectMetadata.COMPONENT_LABEL, ObjectMetadata.ETCD);
    }

    public Map<String, String> replicaLabels() {
        return Map.of(
                ObjectMetadata.TENANT_LABEL, tenant, ObjectMetadata.COMPONENT_LABEL, ObjectMetadata.CONTROL_PLANE);
    }
}
