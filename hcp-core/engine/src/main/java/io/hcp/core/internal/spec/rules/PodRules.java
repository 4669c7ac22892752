package io.hcp.core.internal.spec.rules;

import io.hcp.api.model.AddonsProfile;
import io.hcp.api.model.PodProfile;
import io.hcp.api.model.RegistrySettings;
import io.hcp.api.model.TaintEffect;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Toleration;
import io.hcp.api.model.TolerationOperator;
import io.hcp.core.internal.spec.codec.Problems;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Validates the scheduling settings of pods, and the labels and annotations of the pods, the Deployment and the
 * Service. Also validates the names of referenced objects, such as pull Secrets.
 */
public final class PodRules {
    public static final List<Rule> ALL = List.of(
            PodRules::pods,
            PodRules::service,
            PodRules::deployment,
            PodRules::pullSecrets,
            PodRules::addons,
            PodRules::storageClass);

    private static final String OBJECT_NAME = "use the name of an object: lower-case letters, digits, hyphens and dots";

    private static final String KAMAJI_TENANT = "kamaji.clastix.io/name";

    private PodRules() {}

    private static void pods(TenantControlPlane tenant, Problems problems) {
        pods("spec.controlPlane.pods", tenant.controlPlane().pods(), problems);
        pods("spec.dataStore.etcd.pods", tenant.dataStore().etcd().pods(), problems);
    }

    static void pods(String path, PodProfile pods, Problems problems) {
        labels(path + ".nodeSelector", pods.nodeSelector(), false, problems);
        labels(path + ".labels", pods.labels(), true, problems);
        if (pods.labels().containsKey(KAMAJI_TENANT)) {
            problems.add(
                    "KeyReserved",
                    path + ".labels[" + KAMAJI_TENANT + "]",
                    KAMAJI_TENANT,
                    "use another key: the Service of a Kamaji tenant would send its requests to these pods");
        }
        annotations(path + ".annotations", pods.annotations(), problems);
        pods.priorityClassName().ifPresent(name -> name(path + ".priorityClassName", name, problems));
        pods.runtimeClassName().ifPresent(name -> name(path + ".runtimeClassName", name, problems));
        for (int i = 0; i < pods.tolerations().size(); i++) {
            toleration(path + ".tolerations[" + i + "]", pods.tolerations().get(i), problems);
        }
        PlacementRules.check(path, pods, problems);
    }

    private static void service(TenantControlPlane tenant, Problems problems) {
        labels("spec.networkProfile.serviceLabels", tenant.networkProfile().serviceLabels(), true, problems);
        annotations(
                "spec.networkProfile.serviceAnnotations",
                tenant.networkProfile().serviceAnnotations(),
                problems);
    }

    private static void deployment(TenantControlPlane tenant, Problems problems) {
        String path = "spec.controlPlane.deployment";
        Map<String, String> annotations = tenant.controlPlane().deploymentAnnotations();
        labels(path + "Labels", tenant.controlPlane().deploymentLabels(), true, problems);
        annotations(path + "Annotations", annotations, problems);
        new TreeSet<>(annotations.keySet())
                .stream()
                        .filter(key -> key.startsWith("deployment.kubernetes.io/"))
                        .forEach(key -> problems.add(
                                "KeyReserved",
                                path + "Annotations[" + key + "]",
                                key,
                                "use another key: Kubernetes sets this one"));
    }

    static void labels(String path, Map<String, String> labels, boolean ours, Problems problems) {
        new TreeMap<>(labels).forEach((key, value) -> {
            key(path, key, ours, problems);
            if (!Names.isLabelValue(value)) {
                problems.add(
                        "LabelValueInvalid",
                        path + "[" + key + "]",
                        value,
                        "use at most 63 letters, digits, hyphens, dots and underscores, with a letter or digit at both ends");
            }
        });
    }

    private static void annotations(String path, Map<String, String> annotations, Problems problems) {
        new TreeMap<>(annotations).forEach((key, value) -> key(path, key, true, problems));
    }

    /**
     * Validates a label or annotation key. If {@code ours} is true, the key is for an object that hcp creates. In that
     * case, keys that hcp writes itself or uses in pod selectors are rejected too.
     */
    static void key(String path, String key, boolean ours, Problems problems) {
        if (!Names.isQualified(key)) {
            problems.add(
                    "KeyInvalid", path + "[" + key + "]", key, "use a valid label key, for example example.com/team");
        } else if (ours && isReserved(key)) {
            problems.add("KeyReserved", path + "[" + key + "]", key, "use another key: hcp sets this one");
        }
    }

    private static boolean isReserved(String key) {
        return key.startsWith("hcp.io/")
                || key.equals("app.kubernetes.io/managed-by")
                || key.equals("app.kubernetes.io/component")
                || key.equals("pod-template-hash")
                || key.equals("controller-revision-hash");
    }

    static void toleration(String path, Toleration toleration, Problems problems) {
        boolean exists =
                toleration.operator().filter(TolerationOperator.EXISTS::equals).isPresent();
        toleration
                .key()
                .filter(key -> !Names.isQualified(key))
                .ifPresent(key -> key(path + ".key", key, false, problems));
        if (toleration.key().isEmpty() && !exists) {
            problems.add("TolerationInvalid", path + ".key", "", "write a key, or use the operator Exists");
        }
        toleration.value().ifPresent(value -> {
            if (exists) {
                problems.add("TolerationInvalid", path + ".value", value, "leave it out, or use the operator Equal");
            } else if (!Names.isLabelValue(value)) {
                problems.add("LabelValueInvalid", path + ".value", value, "use a valid label value");
            }
        });
        boolean evicts =
                toleration.effect().filter(TaintEffect.NO_EXECUTE::equals).isPresent();
        toleration
                .tolerationSeconds()
                .filter(time -> !evicts || time.isNegative() || time.toNanosPart() != 0)
                .ifPresent(time -> problems.add(
                        "TolerationInvalid",
                        path + ".tolerationSeconds",
                        time,
                        "use whole seconds with the effect NoExecute, or leave it out"));
    }

    private static void pullSecrets(TenantControlPlane tenant, Problems problems) {
        String path = "spec.controlPlane.registrySettings.";
        RegistrySettings settings = tenant.controlPlane().registrySettings();
        for (int i = 0; i < settings.imagePullSecrets().size(); i++) {
            name(
                    path + "imagePullSecrets[" + i + "]",
                    settings.imagePullSecrets().get(i),
                    problems);
        }
    }

    private static void addons(TenantControlPlane tenant, Problems problems) {
        AddonsProfile addons = tenant.addons();
        BiConsumer<String, Toleration> check = (path, toleration) -> toleration(path, toleration, problems);
        Items.each("spec.addons.coreDNS.tolerations", addons.coreDnsTolerations(), check);
        Items.each("spec.addons.kubeProxy.tolerations", addons.kubeProxyTolerations(), check);
        Items.each("spec.addons.metricsServer.tolerations", addons.metricsServerTolerations(), check);
        Set<String> seen = new HashSet<>();
        Items.each("spec.addons.imagePullSecrets", addons.imagePullSecrets(), (path, name) -> {
            name(path, name, problems);
            if (Names.isSubdomain(name) && !seen.add(name)) {
                problems.add("Duplicate", path, name, "use each name once");
            }
        });
    }

    private static void storageClass(TenantControlPlane tenant, Problems problems) {
        tenant.dataStore()
                .etcd()
                .storage()
                .storageClassName()
                .ifPresent(name -> name("spec.dataStore.etcd.storage.storageClassName", name, problems));
    }

    static void name(String path, String name, Problems problems) {
        if (!Names.isSubdomain(name)) {
            problems.add("ObjectNameInvalid", path, name, OBJECT_NAME);
        }
    }
}
