package io.hcp.e2e.support.pods;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.progress.HcpListener;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.core.Manifests;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import io.hcp.testbed.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A separate JVM that runs one operation on a tenant, prints {@code done}, and waits until it is killed or its input
 * closes. It kills itself with SIGKILL at the kill point {@code begun STEP} or {@code done STEP}.
 */
public final class LibraryProcess {
    public static final String NEVER = "never";

    private static final Duration LIMIT = Duration.ofMinutes(6);

    private LibraryProcess() {}

    /**
     * Arguments: kubeconfig file, namespace, kill point, verb and its argument. {@code apply} and {@code adopt} take a
     * manifest file. {@code reconcile}, {@code resume}, {@code hand-back}, {@code confirm} and {@code delete} take a
     * tenant name.
     */
    public static void main(String[] arguments) throws Exception {
        Config config = Config.fromKubeconfig(Files.readString(Path.of(arguments[0])));
        try (KubernetesClient client =
                        new KubernetesClientBuilder().withConfig(config).build();
                HostedControlPlanes hcp = HostedControlPlanes.on(
                        KubernetesBackend.using(client)
                                .inNamespace(arguments[1])
                                .etcd(new GrpcEtcdConnector())
                                .postgresql(new JdbcPostgresqlConnector()),
                        mortal(arguments[2]))) {
            ask(hcp, arguments[3], arguments[4]);
            System.out.println("done");
            var _ = System.in.read(); // waits until killed or the input closes
        }
    }

    /** Retries while the tenant is locked, because the lease of the previously killed JVM must expire first. */
    private static void ask(HostedControlPlanes hcp, String verb, String argument) throws IOException {
        long begun = System.nanoTime();
        while (true) {
            try {
                askOnce(hcp, verb, argument);
                return;
            } catch (HcpException e) {
                if (e.kind() != ErrorKind.LOCKED || System.nanoTime() - begun > LIMIT.toNanos()) {
                    throw e;
                }
                Jvm.sleep(Duration.ofSeconds(1));
            }
        }
    }

    private static void askOnce(HostedControlPlanes hcp, String verb, String argument) throws IOException {
        switch (verb) {
            case "apply" ->
                hcp.apply(Manifests.read(Files.readString(Path.of(argument)))).awaitReady(LIMIT);
            case "reconcile" -> hcp.reconcile(argument).await(LIMIT);
            case "adopt" ->
                hcp.adoptions()
                        .start(Manifests.read(Files.readString(Path.of(argument))))
                        .await(LIMIT);
            case "hand-back" -> hcp.adoptions().handBack(argument).await(LIMIT);
            case "confirm" -> hcp.adoptions().confirm(argument).await(LIMIT);
            case "resume" -> hcp.rotations().resume(argument).await(LIMIT);
            default -> hcp.delete(argument).await(LIMIT);
        }
    }

    private static HcpListener mortal(String point) {
        return new HcpListener() {
            @Override
            public void stepStarted(String tenant, String step) {
                dieAt("begun " + step);
            }

            @Override
            public void stepFinished(String tenant, String step, Duration took) {
                dieAt("done " + step);
            }

            private void dieAt(String here) {
                if (here.equals(point)) {
                    Jvm.killMyself();
                }
            }
        };
    }
}
