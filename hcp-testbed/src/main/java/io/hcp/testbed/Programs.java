package io.hcp.testbed;

import io.hcp.core.internal.component.ComponentResolver;
import io.hcp.core.internal.component.Program;
import io.hcp.core.internal.component.ResolverSettings;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Finds, downloads or builds the binaries that tests need, such as kubectl and kubeadm. */
public final class Programs {
    /** The Kubernetes release that tests run. */
    public static final String KUBERNETES_VERSION = "1.36.3";

    private static final String ETCD_VERSION = "3.6.16";
    private static final String COREDNS_VERSION = "1.14.7";
    private static final String KINE_VERSION = "0.17.6";
    private static final String KONNECTIVITY_VERSION = "0.36.0";
    private static final String METRICS_SERVER_VERSION = "0.9.0";
    private static final String METALLB_VERSION = "0.16.1";
    private static final String KUBE_ROUTER_VERSION = "2.1.0";
    private static final String CLOUDNATIVE_PG_VERSION = "1.30.2";
    private static final String BARMAN_CLOUD_VERSION = "0.15.0";
    private static final String VERSITYGW_VERSION = "1.8.0";
    private static final String CLUSTER_API_VERSION = "1.14.2";

    private Programs() {}

    /**
     * Returns the path of a binary such as {@code kubectl}, and downloads or builds the binary unless it is cached.
     * {@link #version} determines the version.
     */
    public static Path provide(String name) {
        Program program = new Program(name, version(name));
        return Objects.requireNonNull(
                new ComponentResolver(settings()).resolve(List.of(program)).get(program));
    }

    /**
     * Returns the paths of the given binaries, each in its own version. Binaries that are not cached are downloaded or
     * built.
     */
    public static Map<Program, Path> provide(List<Program> programs) {
        return new ComponentResolver(settings()).resolve(programs);
    }

    /**
     * Returns the version of a binary that tests use by default, without a leading {@code v}. {@code -Dhcp.etcd}
     * overrides the version of etcd.
     */
    public static String version(String name) {
        return switch (name) {
            case "etcd", "etcdctl", "etcdutl" -> System.getProperty("hcp.etcd", ETCD_VERSION);
            case "coredns" -> COREDNS_VERSION;
            case "kine" -> KINE_VERSION;
            case "metrics-server" -> METRICS_SERVER_VERSION;
            case "konnectivity-server", "konnectivity-agent" -> KONNECTIVITY_VERSION;
            case "metallb-controller", "metallb-speaker" -> METALLB_VERSION;
            case "kube-router" -> KUBE_ROUTER_VERSION;
            case "cloudnative-pg" -> CLOUDNATIVE_PG_VERSION;
            case "barman-cloud" -> BARMAN_CLOUD_VERSION;
            case "versitygw" -> VERSITYGW_VERSION;
            case "capi-core", "capi-kubeadm", "clusterctl" -> CLUSTER_API_VERSION;
            default -> KUBERNETES_VERSION;
        };
    }

    /** Returns whether a binary such as {@code kubeadm} is cached, and so needs no download or build. */
    public static boolean isCached(String name) {
        return isCached(new Program(name, version(name)));
    }

    /** Returns whether the given version of a binary is cached, and so needs no download or build. */
    public static boolean isCached(Program program) {
        Path components = settings().cacheDirectory().resolve("components");
        String pattern = program.name() + "-" + program.version() + "-*";
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(components, pattern)) {
            return entries.iterator().hasNext();
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the absolute path of the directory that caches binaries and images between runs. */
    public static Path cache() {
        return settings().cacheDirectory();
    }

    private static ResolverSettings settings() {
        return ResolverSettings.defaults(System.getenv(), Path.of(System.getProperty("user.home")));
    }
}
