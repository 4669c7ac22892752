package io.hcp.core.internal.cluster.operation;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.ShortList;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.record.UserMetadata;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.spec.LabelSelector;
import io.hcp.core.internal.spec.value.MaintenanceTimes;
import io.hcp.core.internal.spec.value.Waves;
import io.hcp.core.internal.time.Time;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Executes a TenantOperation with a {@code tenantSelector}. It creates and owns one TenantOperation for each tenant, a
 * wave at a time. These objects are its only state, so any process can resume it.
 */
record UpgradeInWaves(UnderCluster cluster, Time time, Lease lease, Request request) {
    private static final String SELECTOR = "tenantSelector";

    /** Leaves room for a tenant's name in the name of its TenantOperation. */
    private static final int LONGEST_PREFIX = 150;

    static boolean isOne(Request request) {
        return request.asked(SELECTOR).isPresent();
    }

    /** Starts the next wave if the last one has ended. Returns the progress, or empty once all tenants are upgraded. */
    Optional<String> advance() {
        List<ClusterObject> tenants = cluster.objects().list(Kind.TENANT, Map.of());
        List<Request> created = cluster.objects().list(Kind.OPERATION, Map.of()).stream()
                .map(Request::new)
                .filter(this::isPart)
                .toList();
        List<ClusterObject> waiting = waiting(tenants, created);
        int upgraded = (int) created.stream().filter(Request::isDone).count();
        List<String> running =
                created.stream().filter(Request::isOpen).map(Request::tenant).toList();
        if (running.isEmpty()) {
            List<Request> unsuccessful = created.stream()
                    .filter(operation ->
                            !operation.isDone() && !operation.object().isDeleting())
                    .toList();
            List<Request> failed = unsuccessful.stream()
                    .filter(operation -> mayHaveStarted(operation, tenants))
                    .toList();
            requireNone(
                    failed,
                    "the waves have stopped with %d tenants upgraded and %d not started"
                            .formatted(upgraded, waiting.size()));
            if (waiting.isEmpty()) {
                requireNone(
                        unsuccessful,
                        "%d tenants are upgraded, and %d did not pass their checks"
                                .formatted(upgraded, unsuccessful.size()));
                return Optional.empty();
            }
            waiting.forEach(this::requireNoRetry);
            running = startWave(waiting, Waves.size(upgraded));
            if (running.isEmpty()) {
                return Optional.of(
                        "%d upgraded, %d waiting for their maintenance windows".formatted(upgraded, waiting.size()));
            }
        }
        return Optional.of("%d upgraded; upgrading %s".formatted(upgraded, String.join(", ", running)));
    }

    /** Returns the selected tenants that run an earlier version, and have no TenantOperation yet. */
    private List<ClusterObject> waiting(List<ClusterObject> tenants, List<Request> created) {
        LabelSelector selector = LabelSelector.parse(request.asked(SELECTOR).orElseThrow());
        KubernetesVersion target =
                KubernetesVersion.parse(request.asked("upgrade", "version").orElse(""));
        List<ClusterObject> selected = tenants.stream()
                .filter(tenant -> !tenant.isDeleting() && selector.matches(UserMetadata.labels(tenant)))
                .toList();
        if (selected.isEmpty() && created.isEmpty()) {
            throw new HcpException(
                    ErrorKind.NOT_FOUND,
                    "no tenant matches spec.tenantSelector",
                    "check it with kubectl get tenantcontrolplanes.hcp.io -l, then create a TenantOperation with a different name");
        }
        Set<String> begun = created.stream().map(Request::tenant).collect(Collectors.toSet());
        return selected.stream()
                .filter(tenant -> !begun.contains(tenant.name()))
                .filter(tenant -> new StatusView(tenant)
                        .version()
                        .filter(version -> KubernetesVersion.parse(version).compareTo(target) >= 0)
                        .isEmpty())
                .toList();
    }

    /** Compares name and spec, because a backup may have restored an operation without its owner. */
    private boolean isPart(Request operation) {
        ClusterObject expected = operationFor(operation.tenant());
        return operation.object().name().equals(expected.name())
                && operation.object().object("spec").equals(expected.object("spec"));
    }

    /** Only a tenant that still exists can show that it did not pass its checks, which says nothing about the release. */
    private static boolean mayHaveStarted(Request operation, List<ClusterObject> tenants) {
        return tenants.stream()
                .filter(tenant -> tenant.name().equals(operation.tenant()) && OperationTarget.isOf(operation, tenant))
                .allMatch(tenant -> DoneOperations.doneAt(tenant, operation).isPresent());
    }

    /** If this object returns from Git after a failure, its failed operation is gone, but the tenant remembers it. */
    private void requireNoRetry(ClusterObject tenant) {
        if (DoneOperations.doneAt(tenant, new Request(operationFor(tenant.name())))
                .isPresent()) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "a TenantOperation with the same name and spec has already begun to upgrade tenant \"%s\", which runs an earlier version"
                            .formatted(tenant.name()),
                    "check that tenant, then create a TenantOperation with a different name");
        }
    }

    private static void requireNone(List<Request> operations, String summary) {
        if (!operations.isEmpty()) {
            List<String> names = operations.stream()
                    .map(operation -> operation.object().name())
                    .toList();
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    summary + "; the status of these TenantOperations has the causes: "
                            + ShortList.ofNames(names, ShortList.FEW),
                    "fix the causes, then create a TenantOperation with a different name");
        }
    }

    private List<String> startWave(List<ClusterObject> waiting, int size) {
        Instant now = cluster.serverTime(time.instant());
        List<String> wave = waiting.stream()
                .filter(tenant -> new TenantResource(tenant)
                        .recordIfIntact()
                        .filter(record ->
                                MaintenanceTimes.next(record.spec(), now).isAfter(now))
                        .isEmpty())
                .limit(size)
                .map(ClusterObject::name)
                .toList();
        wave.stream().map(this::operationFor).forEach(operation -> {
            if (cluster.objects().get(Kind.OPERATION, operation.name()).isPresent()) {
                throw new HcpException(
                        ErrorKind.BLOCKED,
                        operation.id() + " exists with another spec",
                        "create this TenantOperation again with a different name");
            }
            cluster.objects().create(lease, operation);
        });
        return wave;
    }

    private ClusterObject operationFor(String tenant) {
        ClusterObject owner = request.object();
        String prefix = owner.name()
                .substring(0, Math.min(owner.name().length(), LONGEST_PREFIX))
                .replaceFirst("\\.$", "");
        Map<String, Object> reference = Map.of(
                "apiVersion", Kind.OPERATION.apiVersion(),
                "kind", Kind.OPERATION.name(),
                "name", owner.name(),
                "uid", owner.uid().orElseThrow());
        return ClusterObject.named(Kind.OPERATION, cluster.namespace(), prefix + "-" + tenant)
                .with(List.of(reference), "metadata", "ownerReferences")
                .with(Map.of("tenant", tenant, "upgrade", owner.object("spec", "upgrade")), "spec");
    }
}
