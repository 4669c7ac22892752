package io.hcp.testbed.pods;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Requests and watches that go on while their kubeconfig is exchanged: the new ones begin before the former ones end. */
public final class ContinuousClients implements AutoCloseable {
    private static final int WATCHES = 10;

    private final List<String> failures = new ArrayList<>();
    private Clients present;
    private int answered;
    private double slowestRate = Double.MAX_VALUE;
    private Duration longest = Duration.ZERO;

    private record Clients(SteadyLoad load, OpenWatches watches) {
        static Clients start(String kubeconfig) throws IOException {
            TenantAccess access = TenantAccess.of(kubeconfig);
            Clients clients = new Clients(
                    new SteadyLoad(access, 56, SteadyLoad.Target.SECRET, new KeptConnections(access)),
                    new OpenWatches(access, WATCHES));
            await().atMost(Duration.ofMinutes(2)).until(clients.watches::areOpen);
            clients.load.begin();
            return clients;
        }
    }

    /** Begins to read and write a Secret, 53 times a second. */
    public ContinuousClients(String kubeconfig) throws IOException {
        present = Clients.start(kubeconfig);
    }

    /** Goes on with another kubeconfig. */
    public void switchTo(String kubeconfig) throws IOException, InterruptedException {
        Clients former = present;
        present = Clients.start(kubeconfig);
        end(former);
    }

    /** Returns the requests and watches that have failed. */
    public List<String> end() throws InterruptedException {
        end(present);
        return List.copyOf(failures);
    }

    private void end(Clients clients) throws InterruptedException {
        clients.load.end();
        SteadyLoad.Result result = clients.load.take();
        System.out.println("    " + result + "; watches: " + clients.watches.failures());
        answered += result.answered();
        slowestRate = Math.min(slowestRate, result.perSecond());
        longest = Collections.max(List.of(longest, result.longest()));
        failures.addAll(result.failures());
        failures.addAll(clients.watches.failures());
        clients.watches.close();
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%d requests at %.0f/s or more and %d watches: %d failed, longest %.1f s",
                answered,
                slowestRate,
                WATCHES,
                failures.size(),
                longest.toMillis() / 1e3);
    }

    @Override
    public void close() {
        present.load.close();
        present.watches.close();
    }
}
