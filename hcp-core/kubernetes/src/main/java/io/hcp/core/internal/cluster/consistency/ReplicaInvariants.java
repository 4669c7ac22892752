package io.hcp.core.internal.cluster.consistency;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Component;
import io.hcp.api.model.EncryptionAtRest;
import io.hcp.core.internal.blueprint.EncryptionFile;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.plan.Drift;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.render.ContainerFiles;
import io.hcp.core.internal.cluster.render.KmsContainer;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.DataRecords;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.SecretOwners;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.cluster.step.WriteGuard;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.spec.TenantRecord;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks each new pod template of the replicas before it is written. The planners should never ask for one that fails
 * here. So these checks read the rendered objects, and share no logic with the planners.
 */
public record ReplicaInvariants(
        UnderCluster cluster, TenantNames names, ObjectCache cache, TenantWorkloads workloads, DataRecords records)
        implements WriteGuard {
    private static final String CONFIG = ContainerFiles.key("config/" + EncryptionFile.NAME);

    @Override
    public void beforeWrite(StepContext context, ClusterObject object) {
        if (object.kind().equals(Kind.SECRET) && object.name().equals(names.files(Component.KUBE_APISERVER))) {
            requireStillEncrypted(context, object);
        } else if (object.kind().equals(Kind.DEPLOYMENT) && object.name().equals(names.controlPlane())) {
            Optional<ClusterObject> live = cache.get(object.id());
            if (live.filter(found -> !Drift.isRoll(Drift.between(object.tree(), found.tree())))
                    .isEmpty()) {
                PodView template = new DeploymentView(object).template();
                requireNoForeignSecret(template);
                requireEncryption(context.record(), template, live);
            }
        }
    }

    private void requireNoForeignSecret(PodView template) {
        Set<String> others = new TreeSet<>(template.secrets());
        others.removeAll(cache.secrets().secrets().keySet());
        List<ClusterObject> stores = others.isEmpty() ? List.of() : SecretOwners.stores(cluster);
        for (String name : others) {
            cluster.objects()
                    .get(Kind.SECRET, name)
                    .flatMap(secret -> SecretOwners.any(secret, stores))
                    .ifPresent(owner -> {
                        throw new HcpException(
                                ErrorKind.BLOCKED,
                                "the replicas of tenant \"%s\" would get Secret %s, which belongs to %s"
                                        .formatted(names.tenant(), name, owner),
                                "remove that Secret from the spec");
                    });
        }
    }

    private void requireEncryption(TenantRecord tenant, PodView template, Optional<ClusterObject> live) {
        Optional<EncryptionAtRest> desired = tenant.spec().kubernetes().encryptionAtRest();
        EncryptionState needed = tenant.encryption().with(desired);
        if (needed.resources().isEmpty()) {
            return;
        }
        if (needed.usesKms() && !template.runs(KmsContainer.NAME)) {
            throw violation("would lack the KMS plugin");
        }
        ReplicaEncryption next =
                new ReplicaEncryption(cache.secrets().encryptionConfig(template).orElse(""));
        refuse(next.missingKeys(needed));
        refuse(next.plaintext(
                desired,
                recorded(),
                resource -> workloads
                        .lastTemplate(live)
                        .map(last -> mayEncrypt(last, resource))
                        .orElse(true)));
    }

    /** Replicas of earlier render revisions mount this Secret, and read it again when they restart. */
    private void requireStillEncrypted(StepContext context, ClusterObject secret) {
        ReplicaEncryption next = new ReplicaEncryption(new String(
                Base64.getDecoder().decode(secret.text("data", CONFIG).orElse("")), StandardCharsets.UTF_8));
        cache.get(Kind.DEPLOYMENT, names.controlPlane())
                .map(live -> new DeploymentView(live).template())
                .filter(live -> live.mentions(EncryptionFile.NAME))
                .ifPresent(live -> refuse(next.plaintext(
                        context.spec().kubernetes().encryptionAtRest(),
                        recorded(),
                        resource -> mayEncrypt(live, resource))));
    }

    /** Also true if the template's config is lost and there is no data record. */
    private boolean mayEncrypt(PodView template, String resource) {
        return cache.secrets()
                .encryptionConfig(template)
                .map(config -> new ReplicaEncryption(config).encrypts(resource))
                .orElseGet(() -> template.mentions(EncryptionFile.NAME)
                        && records.newest().isEmpty());
    }

    private List<String> recorded() {
        return records.newest().map(DataRecord::encrypting).orElse(List.of());
    }

    private void refuse(Optional<String> problem) {
        if (problem.isPresent()) {
            throw violation(problem.get());
        }
    }

    /** The engine plans again after this error, which helps if a Secret was changed after planning. */
    private HcpException violation(String what) {
        return new HcpException(
                ErrorKind.CONFLICT,
                "new replicas of tenant \"%s\" %s, so they were not started".formatted(names.tenant(), what),
                "reconcile the tenant; if the error persists, report it as a defect of hcp");
    }
}
