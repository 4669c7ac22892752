package io.hcp.core.internal.cluster.provisioning;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.AdditionalContainer;
import io.hcp.api.model.AdditionalVolume;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.KmsPlugin;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.AuthorizationFile;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.spec.form.AuthorizationSchema;
import io.hcp.core.internal.spec.rules.Items;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Validates the Secrets that user-supplied containers can read. Only Secrets of type {@code hcp.io/containers} are
 * allowed, or of type {@code hcp.io/kms} for the KMS plugin, and {@code hcp.io/authorization} for an authorization
 * webhook.
 */
public record ContainerSecrets(UnderCluster cluster) {
    private static final String KMS_TYPE = "hcp.io/kms";
    private static final String WEBHOOK_TYPE = "hcp.io/authorization";
    private static final String TYPE = "hcp.io/containers";
    private static final String PATH = "spec.controlPlane.";

    /**
     * Rejects the spec if a Secret that its containers reference is missing or has the wrong type. The type check keeps
     * containers from reading the Secrets of datastores and of other tenants.
     */
    void require(TenantControlPlane spec) {
        require(spec, missing -> false);
    }

    /**
     * Checks the Secrets of a spec that has not changed since the last reconcile. The check is repeated because that
     * reconcile may have rejected the spec. A missing Secret is tolerated if the tenant's pods already reference it.
     */
    void requireAgain(TenantControlPlane spec, TenantNames names) {
        require(
                spec,
                missing -> cluster.objects()
                        .get(Kind.DEPLOYMENT, names.controlPlane())
                        .filter(deployment -> new DeploymentView(deployment)
                                .template()
                                .secrets()
                                .contains(missing))
                        .isPresent());
    }

    private void require(TenantControlPlane spec, Predicate<String> mayBeMissing) {
        ControlPlaneProfile profile = spec.controlPlane();
        List<Problem> problems = new ArrayList<>();
        profile.kmsPlugin()
                .flatMap(KmsPlugin::secretName)
                .filter(name -> !isOfType(name, KMS_TYPE, mayBeMissing))
                .ifPresent(name ->
                        problems.add(problem("SecretNotForPlugin", PATH + "kmsPlugin.secretName", name, KMS_TYPE)));
        named(profile).forEach((path, name) -> {
            if (!isOfType(name, TYPE, mayBeMissing)) {
                problems.add(problem("SecretNotForContainers", path, name, TYPE));
            }
        });
        Items.each(
                AuthorizationSchema.WEBHOOKS,
                spec.kubernetes().authorizationWebhooks(),
                (path, webhook) -> webhook.secretName()
                        .filter(name -> !isForWebhook(name, mayBeMissing))
                        .ifPresent(name -> problems.add(problem(
                                "SecretNotForWebhook",
                                path + ".secretName",
                                name,
                                WEBHOOK_TYPE + " with the key " + AuthorizationFile.KEY))));
        if (!problems.isEmpty()) {
            throw new InvalidSpecException(problems);
        }
    }

    private boolean isOfType(String name, String type, Predicate<String> mayBeMissing) {
        return cluster.objects()
                .get(Kind.SECRET, name)
                .map(secret -> secret.text("type").filter(type::equals).isPresent())
                .orElseGet(() -> mayBeMissing.test(name));
    }

    private boolean isForWebhook(String name, Predicate<String> mayBeMissing) {
        return cluster.objects()
                .get(Kind.SECRET, name)
                .map(secret -> secret.text("type").filter(WEBHOOK_TYPE::equals).isPresent()
                        && secret.text("data", AuthorizationFile.KEY).isPresent())
                .orElseGet(() -> mayBeMissing.test(name));
    }

    private Problem problem(String code, String path, String name, String type) {
        return Problem.of(
                code,
                path,
                name,
                "create a Secret of type " + type + " in " + cluster.name() + ", and use its name here");
    }

    /** Returns the referenced Secret names, keyed by the path of the spec field. */
    private static Map<String, String> named(ControlPlaneProfile profile) {
        Map<String, String> names = new LinkedHashMap<>();
        List<AdditionalVolume> volumes = profile.additionalVolumes();
        for (int i = 0; i < volumes.size(); i++) {
            String path = PATH + "additionalVolumes[" + i + "].secret.secretName";
            volumes.get(i).secret().ifPresent(secret -> names.put(path, secret.secretName()));
        }
        addEnvironments(PATH + "additionalContainers", profile.additionalContainers(), names);
        addEnvironments(PATH + "additionalInitContainers", profile.additionalInitContainers(), names);
        return names;
    }

    private static void addEnvironments(String list, List<AdditionalContainer> containers, Map<String, String> names) {
        for (int i = 0; i < containers.size(); i++) {
            AdditionalContainer container = containers.get(i);
            for (int j = 0; j < container.env().size(); j++) {
                String path = list + "[" + i + "].env[" + j + "].valueFrom.secretKeyRef.name";
                container.env().get(j).secretKeyRef().ifPresent(entry -> names.put(path, entry.name()));
            }
            for (int j = 0; j < container.envFrom().size(); j++) {
                String path = list + "[" + i + "].envFrom[" + j + "].secretRef.name";
                container.envFrom().get(j).secretName().ifPresent(name -> names.put(path, name));
            }
        }
    }
}
