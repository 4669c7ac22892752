package io.hcp.core.internal.cluster.client;

import io.hcp.api.Condition;
import io.hcp.api.JoinToken;
import io.hcp.api.TenantSummary;
import io.hcp.api.client.SubmittedOperation;
import io.hcp.api.client.TenantCredential;
import io.hcp.api.client.TenantHandle;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Upgrade;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.record.HibernationState;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.engine.SpecChanges;
import io.hcp.core.internal.plan.HibernationTexts;
import io.hcp.core.internal.snapshot.AgeEncryption;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.form.RotationSchemas;
import io.hcp.core.internal.spec.form.UpgradeSchema;
import io.hcp.core.internal.spec.rules.Names;
import io.hcp.core.internal.worker.JoinCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Implements {@link TenantHandle} for the custom resource with one uid. */
record ClientTenant(NamespaceClient client, String name, String uid) implements TenantHandle {
    @Override
    public String namespace() {
        return client.namespace();
    }

    private Optional<ClusterObject> find() {
        return client.read(Kind.TENANT, name, uid);
    }

    private ClusterObject require() {
        return find().orElseThrow(this::missing);
    }

    private HcpException missing() {
        return new HcpException(
                ErrorKind.NOT_FOUND,
                "tenant \"%s\" no longer exists in namespace %s".formatted(name, namespace()),
                "look it up again, or create it");
    }

    private ClusterObject requireAlive(ClusterObject object) {
        if (object.isDeleting()) {
            throw new HcpException(
                    ErrorKind.DELETING, "tenant \"" + name + "\" is being deleted", "create it again once it is gone");
        }
        return object;
    }

    @Override
    public TenantSummary summary() {
        return ClusterDirectory.summary(require());
    }

    @Override
    public TenantControlPlane spec() {
        return new TenantResource(require()).desiredSpec();
    }

    @Override
    public TenantHandle update(UnaryOperator<TenantControlPlane> change) {
        ConflictRetry.run(() -> {
            ClusterObject stored = requireAlive(require());
            ClusterObject changed =
                    SubmittedSpecs.update(stored, SpecChanges.inPlace(change, Optional.of(namespace())));
            return changed.equals(stored) ? stored : client.cluster().objects().replaceAsUser(changed);
        });
        return this;
    }

    @Override
    public TenantSummary awaitReady(Duration limit) {
        ClusterObject object = requireAlive(client.await(
                        reference(),
                        limit,
                        found -> isReady(found) || hibernates(found) || isRefused(found) || found.isDeleting())
                .orElseThrow(this::missing));
        if (isReady(object)) {
            return ClusterDirectory.summary(object);
        }
        requireAwake(object);
        if (isRefused(object)) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "the operator cannot apply the spec of tenant \"%s\": %s"
                            .formatted(name, reason(object).orElse("")),
                    "follow the operator's remedy, then wait again");
        }
        throw client.timeout("tenant \"" + name + "\" was not ready", limit, reason(object));
    }

    private ClusterObject reference() {
        return ClusterObject.named(Kind.TENANT, namespace(), name).with(uid, "metadata", "uid");
    }

    private static boolean isReady(ClusterObject object) {
        TenantSummary summary = ClusterDirectory.summary(object);
        return summary.ready() && summary.upToDate();
    }

    private static boolean hibernates(ClusterObject object) {
        TenantSummary summary = ClusterDirectory.summary(object);
        return summary.hibernated()
                && summary.upToDate()
                && HibernationState.of(object).awakeUntil().isEmpty();
    }

    private void requireAwake(ClusterObject object) {
        if (hibernates(object)) {
            throw HibernationTexts.needsWaking(name);
        }
    }

    private static boolean isRefused(ClusterObject object) {
        return object.observedGeneration() >= object.generation() && new StatusView(object).isStalled();
    }

    private static Optional<String> reason(ClusterObject object) {
        return object.conditionMessage(Condition.RECONCILED, "False")
                .or(() -> object.conditionMessage(Condition.READY, "False"));
    }

    @Override
    public void delete() {
        client.cluster().objects().deleteAsUser(reference());
    }

    @Override
    public void awaitDeleted(Duration limit) {
        client.await(reference(), limit, any -> false).ifPresent(left -> {
            throw client.timeout("tenant \"" + name + "\" was not deleted", limit, reason(left));
        });
    }

    private CredentialClient credentialClient() {
        var _ = require();
        return new CredentialClient(client, name, uid);
    }

    @Override
    public TenantCredential<String> kubeconfig(String clusterRole, Duration validFor) {
        requireAwake(require());
        return new CredentialClient(client, name, uid).kubeconfig(clusterRole, validFor);
    }

    @Override
    public TenantCredential<JoinToken> joinToken(Duration validFor) {
        ClusterObject object = require();
        requireAwake(object);
        TenantRecord tenant = new TenantResource(object).record();
        JoinCheck.require(tenant.spec(), tenant.renderRevision());
        return new CredentialClient(client, name, uid).joinToken(validFor);
    }

    @Override
    public Map<String, Instant> credentials() {
        return credentialClient().expiries();
    }

    @Override
    public void revoke(String credentialId) {
        credentialClient().revoke(credentialId);
    }

    @Override
    public SubmittedOperation upgrade(Upgrade upgrade) {
        return operation("upgrade", UpgradeSchema.UPGRADE.write(upgrade));
    }

    @Override
    public SubmittedOperation rotate(Rotation rotation) {
        return operation("rotate", RotationSchemas.ROTATION.write(rotation));
    }

    @Override
    public SubmittedOperation snapshot(String recipient) {
        AgeEncryption.requireRecipient(recipient);
        return submit(Kind.SNAPSHOT, "snapshot", Map.of("recipient", recipient));
    }

    @Override
    public SubmittedOperation restore(String snapshot, String identitySecret) {
        requireName("ObjectNameInvalid", "restore.snapshot", snapshot);
        requireName("SecretNameInvalid", "restore.identity.secretName", identitySecret);
        return operation("restore", Map.of("snapshot", snapshot, "identity", Map.of("secretName", identitySecret)));
    }

    private static void requireName(String code, String path, String value) {
        if (!Names.isSubdomain(value)) {
            throw new InvalidSpecException(
                    Problem.of(code, path, value, "use the name of an object in the tenant's namespace"));
        }
    }

    @Override
    public SubmittedOperation restore(Instant moment) {
        return operation("restore", Map.of("moment", moment.toString()));
    }

    private SubmittedOperation operation(String field, Map<String, Object> parameters) {
        return submit(Kind.OPERATION, field, Map.of(field, parameters));
    }

    private SubmittedOperation submit(Kind kind, String purpose, Map<String, Object> spec) {
        var _ = requireAlive(require());
        return new ClientOperation(client, client.submit(kind, name, purpose, spec));
    }

    @Override
    public List<SubmittedOperation> operations() {
        Instant created = createdAt(require());
        return Stream.of(Kind.SNAPSHOT, Kind.OPERATION)
                .flatMap(kind -> client.requests(kind, name))
                .filter(request -> !createdAt(request).isBefore(created))
                .sorted(Comparator.comparing(ClientTenant::createdAt))
                .<SubmittedOperation>map(request -> new ClientOperation(client, request))
                .toList();
    }

    @Override
    public String toString() {
        return "TenantHandle[" + namespace() + "/" + name + "]";
    }

    private static Instant createdAt(ClusterObject object) {
        return object.instant("metadata", "creationTimestamp").orElse(Instant.MIN);
    }
}
