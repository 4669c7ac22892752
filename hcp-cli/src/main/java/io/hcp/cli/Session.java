package io.hcp.cli;

import io.hcp.api.ControlPlane;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.core.ConsoleProgress;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.OperatorClient;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The connections of one run, and the steps that all commands share: showing a plan, asking, and waiting. */
final class Session implements AutoCloseable {
    private final Terminal terminal;
    private final GlobalOptions options;
    private final Supplier<Clusters> opener;
    private final Map<String, HostedControlPlanes> libraries = new ConcurrentHashMap<>();
    private Optional<Clusters> clusters = Optional.empty();

    Session(Terminal terminal, GlobalOptions options, Supplier<Clusters> opener) {
        this.terminal = terminal;
        this.options = options;
        this.opener = opener;
    }

    Terminal terminal() {
        return terminal;
    }

    Duration timeout() {
        return options.timeout;
    }

    private synchronized Clusters clusters() {
        if (clusters.isEmpty()) {
            clusters = Optional.of(opener.get());
        }
        return clusters.get();
    }

    String namespace() {
        return options.namespace.orElseGet(() -> clusters().defaultNamespace());
    }

    HostedControlPlanes hcp() {
        return hcp(namespace());
    }

    /** Returns the library for a manifest. As with kubectl, the manifest's namespace counts unless one was given. */
    HostedControlPlanes hcp(TenantControlPlane manifest) {
        return hcp(options.namespace.or(manifest::namespace).orElseGet(this::namespace));
    }

    private HostedControlPlanes hcp(String namespace) {
        // The local backend has no namespaces, and a second instance could not take the leases of the first.
        return libraries.computeIfAbsent(
                options.local ? "" : namespace,
                any -> clusters().library(namespace, new ConsoleProgress(terminal.err())));
    }

    OperatorClient openClient() {
        return clusters().client(namespace());
    }

    ControlPlane tenant(String name) {
        return hcp().get(name).orElseThrow(() -> missing(name));
    }

    HcpException missing(String name) {
        return new HcpException(
                ErrorKind.NOT_FOUND,
                "tenant \"" + name + "\" does not exist" + (options.local ? "" : " in namespace " + namespace()),
                "list the tenants with hcp get");
    }

    /** Shows a plan. Throws if it is blocked, or if it is irreversible and the user does not agree. */
    void review(Plan plan) {
        terminal.err().println(plan);
        plan.obstacles().stream().findFirst().ifPresent(blocker -> {
            throw blocker.asException();
        });
        if (!plan.irreversible().isEmpty()) {
            confirm("This cannot be undone for tenant \"" + plan.wanted().name() + "\".");
        }
    }

    /** Reviews a plan, executes it, and waits until the tenant is ready. */
    void execute(HostedControlPlanes hcp, Plan plan) {
        review(plan);
        hcp.apply(plan).awaitReady(timeout());
    }

    /** Throws unless the user agrees, or has passed {@code --yes}. */
    void confirm(String warning) {
        if (options.yes) {
            return;
        }
        String answer = terminal.ask()
                .apply(warning + " Continue? [y/N] ")
                .orElseThrow(() -> new HcpException(
                        ErrorKind.BLOCKED, warning + " There is no terminal to ask on", "pass --yes to continue"));
        if (!List.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT))) {
            throw new HcpException(ErrorKind.CANCELLED, "the step was not confirmed", "answer y to continue");
        }
    }

    /** Prints the outcome of a command, as kubectl does: {@code tenant/acme created}. */
    void report(String tenant, String outcome) {
        terminal.out().println("tenant/" + tenant + " " + outcome);
    }

    /** Cancels running operations, and releases their leases. */
    @Override
    public synchronized void close() {
        libraries.values().forEach(HostedControlPlanes::close);
        libraries.clear();
        clusters.ifPresent(Clusters::close);
        clusters = Optional.empty();
    }
}
