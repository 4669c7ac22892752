package io.hcp.core.internal.spec.rules;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.form.TenantSchema;
import java.util.List;
import java.util.regex.Pattern;

/** Validates a tenant's name, version, id and replica count. */
public final class TenantRules {
    public static final List<Rule> ALL = List.of(
            TenantRules::name,
            TenantRules::version,
            TenantRules::tenantId,
            TenantRules::replicas,
            MetadataRules::check);

    private static final int MAX_NAME_LENGTH = 40;
    private static final int MAX_REPLICAS = 9;
    private static final Pattern TENANT_ID = Pattern.compile("[a-z][a-z0-9]{7,39}");

    private TenantRules() {}

    /** Returns whether a string is a valid tenant id for any kind of datastore. */
    public static boolean isId(String id) {
        return TENANT_ID.matcher(id).matches();
    }

    /** Returns whether a string is a valid tenant id in a shared etcd. */
    public static boolean isIdInEtcd(String id) {
        return id.matches(TenantSchema.ID_IN_ETCD);
    }

    /** Reports a problem if {@code name} is not a valid tenant name. */
    public static void name(String name, Problems problems) {
        if (!Names.isLabel(name, MAX_NAME_LENGTH)) {
            problems.add(
                    "NameInvalid",
                    "metadata.name",
                    name,
                    "use at most 40 lower-case letters, digits and hyphens, with a letter or digit at both ends");
        }
    }

    private static void name(TenantControlPlane tenant, Problems problems) {
        name(tenant.name(), problems);
    }

    private static void version(TenantControlPlane tenant, Problems problems) {
        ReleaseCatalog catalog = ReleaseCatalog.bundled();
        if (catalog.find(tenant.kubernetesVersion()).isEmpty()) {
            problems.add(
                    "KubernetesVersionUnknown",
                    "spec.kubernetes.version",
                    tenant.kubernetesVersion(),
                    "use a release of one of the minor versions " + String.join(", ", catalog.minors()));
        }
    }

    private static void tenantId(TenantControlPlane tenant, Problems problems) {
        tenant.tenantId()
                .filter(id -> !(tenant.dataStore().name().isPresent() ? isIdInEtcd(id) : isId(id)))
                .ifPresent(
                        id -> problems.add(
                                "TenantIdInvalid",
                                "spec.tenantId",
                                id,
                                "use 8 to 40 lower-case letters and digits, starting with a letter; a shared etcd allows 3 to 63 lower-case letters, digits, hyphens and underscores, with a letter or digit at both ends"));
    }

    private static void replicas(TenantControlPlane tenant, Problems problems) {
        tenant.controlPlane().replicas().stream()
                .filter(count -> count < 1 || count > MAX_REPLICAS)
                .forEach(count -> problems.add(
                        "ReplicasOutOfRange", "spec.controlPlane.replicas", count, "use 1 to " + MAX_REPLICAS));
    }
}
