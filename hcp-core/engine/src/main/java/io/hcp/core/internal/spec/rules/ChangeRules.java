package io.hcp.core.internal.spec.rules;

import io.hcp.api.model.EtcdProfile;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.Quantity;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.ImmutableField;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.form.TenantSchema;
import io.hcp.core.internal.spec.value.NodeProxy;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Validates changes to an existing tenant. The immutable fields are declared in {@link TenantSchema}. */
public final class ChangeRules {
    /** The path of the etcd member count, which can grow but not shrink. */
    public static final String MEMBERS = "spec.dataStore.etcd.members";

    /** The path of the size of etcd's volumes, which can grow but not shrink. */
    public static final String VOLUME_SIZE = "spec.dataStore.etcd.storage.size";

    private ChangeRules() {}

    /**
     * Reports every forbidden change from the stored spec to the desired spec. Both must have their defaults resolved.
     */
    public static void check(TenantControlPlane stored, TenantControlPlane desired, Problems problems) {
        version(stored.kubernetesVersion(), desired, problems);
        members(stored.dataStore().etcd(), desired.dataStore().etcd(), problems);
        volumeSize(stored.dataStore().etcd(), desired.dataStore().etcd(), problems);
        name(stored.networkProfile(), desired.networkProfile(), problems);
        for (ImmutableField<TenantControlPlane> field : TenantSchema.TENANT.immutableFields()) {
            Optional<?> before = field.value().apply(stored);
            Optional<?> after = field.value().apply(desired);
            if (!before.equals(after)) {
                problems.add(
                        "Immutable",
                        field.path(),
                        display(after),
                        "use " + display(before) + ", or create a new tenant: this field is immutable");
            }
        }
    }

    /**
     * Rejects a changed hostname if the spec's address still marks the hostname as assigned by a load balancer (see
     * {@link NodeProxy}). Such a change is ambiguous: the user may want a new hostname, or may have applied an outdated
     * hostname of the load balancer.
     */
    private static void name(NetworkProfile stored, NetworkProfile desired, Problems problems) {
        boolean unclear = NodeProxy.isNeeded(stored)
                && desired.hostname().isPresent()
                && !desired.hostname().equals(stored.hostname())
                && desired.address().filter(NodeProxy::isForBalancer).isPresent();
        if (unclear) {
            problems.add(
                    "NameOfLoadBalancer",
                    "spec.networkProfile.hostname",
                    desired.hostname().orElseThrow(),
                    "omit networkProfile.address to use this hostname; or omit both address and hostname to keep the load balancer's hostname "
                            + stored.hostname().orElseThrow());
        }
    }

    /**
     * Rejects a change of the DNS addresses while CoreDNS stays enabled. A Service cannot change its cluster IP, and the
     * kubelets of joined nodes keep the old addresses. An address of the other IP family can be added.
     */
    public static void dns(TenantControlPlane applied, TenantControlPlane desired, Problems problems) {
        List<IpAddress> before = applied.networkProfile().dnsServiceIps();
        List<IpAddress> after = desired.networkProfile().dnsServiceIps();
        boolean keepsService = applied.addons().coreDns()
                && desired.addons().coreDns()
                && applied.networkProfile()
                        .serviceCidrs()
                        .equals(desired.networkProfile().serviceCidrs());
        if (keepsService && Collections.indexOfSubList(after, before) != 0) {
            problems.add(
                    "DnsAddressInUse",
                    "spec.networkProfile.dnsServiceIPs",
                    after,
                    "use " + before
                            + ", which kube-dns and joined nodes have; or disable addons.coreDNS with this change,"
                            + " enable it again, and set clusterDNS in each node's kubelet");
        }
    }

    private static void members(EtcdProfile stored, EtcdProfile desired, Problems problems) {
        int before = stored.members().orElse(1);
        int after = desired.members().orElse(1);
        if (after < before) {
            problems.add("MembersFewer", MEMBERS, after, "use " + before + ": members can be added, but not removed");
        }
    }

    private static void volumeSize(EtcdProfile stored, EtcdProfile desired, Problems problems) {
        Optional<Quantity> before = stored.storage().size();
        desired.storage()
                .size()
                .filter(after -> before.isPresent() && after.compareTo(before.get()) < 0)
                .ifPresent(after -> problems.add(
                        "StorageShrinks",
                        VOLUME_SIZE,
                        after,
                        "use " + display(before) + " or more: volumes can grow, but not shrink"));
    }

    private static String display(Optional<?> value) {
        return value.map(Problems::show).orElse("(unset)");
    }

    private static void version(KubernetesVersion stored, TenantControlPlane spec, Problems problems) {
        KubernetesVersion desired = spec.kubernetesVersion();
        String path = "spec.kubernetes.version";
        if (desired.compareTo(stored) < 0) {
            problems.add(
                    "VersionDowngrade",
                    path,
                    desired,
                    "use " + stored + " or newer: stored objects cannot be downgraded");
        } else if (desired.major() != stored.major()
                || (desired.minor() > stored.minor() + 1 && !spec.lifecycle().allowMultiMinorUpgrade())) {
            problems.add(
                    "VersionSkipsMinor",
                    path,
                    desired,
                    "upgrade to a release of " + stored.major() + "." + (stored.minor() + 1) + " first");
        }
    }
}
