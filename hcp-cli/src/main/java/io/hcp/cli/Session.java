package io.hcp.cli;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.ControlPlane;
import io.hcp.api.SharedDataStore;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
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
        return options.timeout.orElse(Duration.ofHours(1));
    }

    /** Runs a call of the library that has no parameter for a timeout. Interrupts it after {@code --timeout}, if that was given. */
    <T> T within(Supplier<T> call) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        options.timeout.ifPresent(limit -> {
            Thread caller = Thread.currentThread();
            var _ = end.orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS).exceptionally(late -> {
                caller.interrupt();
                return null;
            });
        });
        try {
            return call.get();
        } catch (HcpException e) {
            if (!end.isCompletedExceptionally()) {
                throw e;
            }
            throw new HcpException(
                    ErrorKind.TIMEOUT,
                    "the command did not finish within " + timeout().toSeconds() + " s",
                    "repeat it with a longer --timeout; hcp doctor checks the operator",
                    e);
        } finally {
            end.complete(null);
            var _ = Thread.interrupted(); // Closing the session must not be interrupted.
        }
    }

    /** Prints plans, and returns the exit code: 1 if one of them is blocked. */
    int show(List<Plan> plans) {
        plans.forEach(terminal.out()::println);
        return plans.stream().allMatch(plan -> plan.obstacles().isEmpty()) ? 0 : 1;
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

    /** Returns the library for a datastore's manifest. Throws if that names another namespace than the option. */
    HostedControlPlanes hcpIn(Optional<String> ofManifest) {
        if (options.namespace.isPresent() && ofManifest.isPresent() && !options.namespace.equals(ofManifest)) {
            throw new InvalidSpecException(Problem.of(
                    "NamespaceMismatch",
                    "metadata.namespace",
                    ofManifest.get(),
                    "leave out --namespace, or correct the manifest"));
        }
        return hcp(ofManifest.orElseGet(this::namespace));
    }

    private HostedControlPlanes hcp(String namespace) {
        // The local backend has no namespaces, and a second instance could not take the leases of the first.
        return libraries.computeIfAbsent(
                options.local ? "" : namespace,
                any -> clusters().library(namespace, new ConsoleProgress(terminal.err())));
    }

    Optional<KubernetesClient> kubernetes() {
        return clusters().kubernetes();
    }

    OperatorClient openClient() {
        return clusters().client(namespace());
    }

    @CanIgnoreReturnValue
    ControlPlane tenant(String name) {
        return hcp().get(name).orElseThrow(() -> missing(name));
    }

    SharedDataStore dataStore(String name) {
        return hcp().sharedDataStores()
                .get(name)
                .orElseThrow(() -> new HcpException(
                        ErrorKind.NOT_FOUND,
                        "datastore \"" + name + "\" does not exist",
                        "use one of "
                                + hcp().sharedDataStores().list().stream()
                                        .map(store -> store.spec().name())
                                        .toList()));
    }

    /** Throws with a remedy for the terminal. A tenant whose spec is damaged exists too. */
    void requireTenant(String name) {
        try {
            tenant(name);
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.RECORD_DAMAGED) {
                throw e;
            }
        }
    }

    HcpException missing(String name) {
        return new HcpException(
                ErrorKind.NOT_FOUND,
                "tenant \"" + name + "\" does not exist" + (options.local ? "" : " in namespace " + namespace()),
                "list the tenants with hcp get");
    }

    /**
     * Shows a plan. Throws if it is blocked, or if it is irreversible and the user does not agree. A creation needs no
     * consent, because a deletion undoes it.
     */
    void review(Plan plan) {
        terminal.err().println(plan);
        plan.obstacles().stream().findFirst().ifPresent(blocker -> {
            throw blocker.asException();
        });
        if (!plan.irreversible().isEmpty() && !plan.createsTenant()) {
            confirm("This cannot be undone for tenant \"" + plan.wanted().name() + "\".");
        }
    }

    /** Reviews a plan, executes it, and waits until the tenant is ready or hibernates. */
    void execute(HostedControlPlanes hcp, Plan plan) {
        review(plan);
        applyAndWait(hcp, plan);
    }

    /** Like {@link #execute}, for a plan that was reviewed. */
    void applyAndWait(HostedControlPlanes hcp, Plan plan) {
        ControlPlane tenant = hcp.apply(plan);
        if (plan.wanted().lifecycle().mayHibernate()) {
            tenant.operation().ifPresent(operation -> operation.await(timeout()));
            if (tenant.status().hibernated()) {
                return;
            }
        }
        tenant.awaitReady(timeout());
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

    void reportDataStore(String store, String outcome) {
        terminal.out().println("datastore/" + store + " " + outcome);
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
