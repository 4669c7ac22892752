package io.hcp.cli;

import io.hcp.api.ControlPlane;
import io.hcp.api.TenantSummary;
import io.hcp.api.model.TenantControlPlane;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "get", description = "List tenants with their status.")
final class GetCommand implements Runnable {
    private final Session session;

    @Parameters(paramLabel = "TENANT", arity = "0..1", description = "Name of one tenant.")
    private Optional<String> name = Optional.empty();

    @Option(
            names = {"-l", "--selector"},
            paramLabel = "SELECTOR",
            description = "Label selector, such as tier=gold.")
    private String selector = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "json or yaml: the manifests, with their status.")
    private Optional<Format> format = Optional.empty();

    GetCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        List<TenantSummary> tenants = session.hcp().summaries(selector).stream()
                .filter(tenant -> name.map(tenant.name()::equals).orElse(true))
                .toList();
        if (name.isPresent() && tenants.isEmpty()) {
            throw session.missing(name.get());
        }
        if (format.isPresent()) {
            session.terminal().out().println(format.get().write(manifests(tenants)));
        } else if (tenants.isEmpty()) {
            session.terminal().err().println("No tenants found.");
        } else {
            session.terminal()
                    .table(
                            List.of("NAME", "VERSION", "PHASE", "READY", "REPLICAS", "ENDPOINT", "STEP"),
                            tenants.stream().map(GetCommand::row));
        }
    }

    static List<String> row(TenantSummary tenant) {
        return List.of(
                tenant.name(),
                tenant.version().map(Object::toString).orElse("<none>"),
                capitalized(tenant.phase()),
                tenant.ready() ? "True" : "False",
                tenant.readyReplicas() + "/" + tenant.replicas(),
                tenant.endpoint().map(Object::toString).orElse("<none>"),
                tenant.step().orElse(""));
    }

    static String capitalized(Enum<?> constant) {
        return constant.name().charAt(0) + constant.name().substring(1).toLowerCase(Locale.ROOT);
    }

    private Map<String, Object> manifests(List<TenantSummary> tenants) {
        Map<String, TenantControlPlane> specs = session.hcp().list(selector).stream()
                .collect(Collectors.toMap(tenant -> tenant.spec().name(), ControlPlane::spec));
        List<Map<String, Object>> items = tenants.stream()
                .flatMap(tenant -> Stream.ofNullable(specs.get(tenant.name())).map(spec -> manifest(spec, tenant)))
                .toList();
        return name.map(one -> items.stream().findFirst().orElseThrow(() -> session.missing(one)))
                .orElseGet(() -> new TreeMap<>(Map.of("apiVersion", "v1", "kind", "List", "items", items)));
    }

    private static Map<String, Object> manifest(TenantControlPlane spec, TenantSummary tenant) {
        Map<String, Object> status = Format.tree(tenant);
        status.keySet().removeAll(List.of("namespace", "name", "labels", "annotations"));
        status.values().removeIf(Objects::isNull);
        status.put("phase", capitalized(tenant.phase()));
        Map<String, Object> manifest = Format.tree(spec.withNamespace(tenant.namespace()));
        manifest.put("status", status);
        return manifest;
    }
}
