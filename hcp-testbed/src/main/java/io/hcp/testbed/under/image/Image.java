package io.hcp.testbed.under.image;

import io.hcp.api.model.KubernetesVersion;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.component.Program;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.host.Requirements;
import io.hcp.testbed.under.host.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A single-layer container image, built without a registry.
 *
 * <pre>{@code
 * cluster.importImage(Image.of("example.com/server:1", Path.of("target/server"), "server"));
 * }</pre>
 *
 * <p>The image also has {@code /tmp}, {@code /etc}, {@code /var}, {@code /run}, and the users {@code root} and
 * {@code nobody}.
 *
 * @param name the name with its tag, for example {@code registry.k8s.io/pause:3.10}
 * @param files static binaries, by their absolute paths in the image
 * @param links symbolic links, by their absolute paths in the image
 * @param command the default arguments
 * @param root a tar archive of a whole file system, used instead of {@code files}, {@code links} and the default
 *     content
 */
public record Image(
        String name,
        Map<String, Path> files,
        Map<String, String> links,
        List<String> entrypoint,
        List<String> command,
        Optional<Path> root) {
    /** The sandbox image that containerd is configured with. */
    public static final String PAUSE = "registry.k8s.io/pause:3.10";

    /**
     * An image with {@code sh}, {@code wget}, {@code nc}, {@code httpd} and more, for test workloads. Debian's
     * {@code wget -T} crashes: use {@code timeout 2 wget}.
     */
    public static final String BUSYBOX = "docker.io/library/busybox:1";

    private static final Path BUSYBOX_FILE = Path.of("/bin/busybox");
    private static final List<String> APPLETS = List.of(
            "sh",
            "ash",
            "cat",
            "cp",
            "date",
            "dd",
            "echo",
            "env",
            "grep",
            "head",
            "hostname",
            "httpd",
            "id",
            "ip",
            "kill",
            "ls",
            "mkdir",
            "mount",
            "nc",
            "nslookup",
            "ping",
            "printf",
            "ps",
            "rm",
            "sed",
            "seq",
            "sleep",
            "stat",
            "sync",
            "tail",
            "tar",
            "test",
            "time",
            "timeout",
            "top",
            "touch",
            "true",
            "wc",
            "wget",
            "yes");

    /** Copies the collections. */
    public Image {
        files = Map.copyOf(files);
        links = Map.copyOf(links);
        entrypoint = List.copyOf(entrypoint);
        command = List.copyOf(command);
    }

    /** Describes an image of individual files, without a {@code root} archive. */
    public Image(
            String name,
            Map<String, Path> files,
            Map<String, String> links,
            List<String> entrypoint,
            List<String> command) {
        this(name, files, links, entrypoint, command, Optional.empty());
    }

    /**
     * Describes an image whose entrypoint is one static binary. The binary is at {@code /usr/local/bin/PROGRAM}, and
     * {@code /PROGRAM} is a symbolic link to it.
     *
     * @param name the image name with its tag
     * @param program the binary's file name in the image
     */
    public static Image of(String name, Path binary, String program) {
        String path = "/usr/local/bin/" + program;
        return new Image(name, Map.of(path, binary), Map.of("/" + program, path), List.of("/" + program), List.of());
    }

    /**
     * Returns the images of the API server, controller manager and scheduler, with their upstream names.
     *
     * @param version for example {@code 1.36.3}; binaries that are not cached are downloaded or built
     */
    public static List<Image> ofKubernetes(String version) {
        List<Program> programs = List.of(
                new Program("kube-apiserver", version),
                new Program("kube-controller-manager", version),
                new Program("kube-scheduler", version));
        List<Image> images = new ArrayList<>();
        Programs.provide(programs)
                .forEach((program, file) ->
                        images.add(of("registry.k8s.io/" + program.name() + ":v" + version, file, program.name())));
        return images;
    }

    /**
     * Returns the images that every under cluster has: a Kubernetes release, etcd, CoreDNS, MetalLB, pause and busybox.
     */
    public static List<Image> standard() {
        List<Image> images = new ArrayList<>(ofKubernetes(Programs.KUBERNETES_VERSION));
        images.add(ofEtcdWithTools(Programs.version("etcd")));
        images.add(of(coredns(), Programs.provide("coredns"), "coredns"));
        images.add(of(metallb("controller"), Programs.provide("metallb-controller"), "controller"));
        images.add(of(metallb("speaker"), Programs.provide("metallb-speaker"), "speaker"));
        images.add(busybox(PAUSE, List.of("/bin/busybox", "sleep", "2147483647"), List.of()));
        images.add(busybox(BUSYBOX, List.of(), List.of("/bin/sh")));
        return images;
    }

    /**
     * Returns the add-on images that the nodes of a tenant need, with their upstream names. CoreDNS may be a later
     * patch release than its tag says.
     */
    public static List<Image> ofAddons(String kubernetesVersion) {
        List<Image> images = new ArrayList<>(ofNetworkAddons(kubernetesVersion));
        images.add(of(
                "registry.k8s.io/metrics-server/metrics-server:v" + Programs.version("metrics-server"),
                Programs.provide("metrics-server"),
                "metrics-server"));
        return images;
    }

    /** Returns the images of CoreDNS, kube-proxy and Konnectivity: {@link #ofAddons} without metrics-server. */
    public static List<Image> ofNetworkAddons(String kubernetesVersion) {
        Requirements.install(System.out::println); // The kube-proxy image needs the host's iptables.
        String coreDns = ReleaseCatalog.bundled()
                .find(KubernetesVersion.parse(kubernetesVersion))
                .orElseThrow()
                .versions()
                .coreDns();
        return List.of(
                of("registry.k8s.io/coredns/coredns:v" + coreDns, Programs.provide("coredns"), "coredns"),
                ofTunnelServer(),
                ofTunnel("agent"),
                ofKubeProxy(kubernetesVersion));
    }

    /** Returns the image of the Konnectivity server, with its upstream name. */
    public static Image ofTunnelServer() {
        return ofTunnel("server");
    }

    private static Image ofTunnel(String end) {
        String program = "konnectivity-" + end;
        return of(
                "registry.k8s.io/kas-network-proxy/proxy-" + end + ":v" + Programs.version(program),
                Programs.provide(program),
                "proxy-" + end);
    }

    /**
     * Returns the kube-proxy image. kube-proxy calls iptables, which is dynamically linked, so the image includes the
     * host's iptables and its shared libraries.
     */
    private static Image ofKubeProxy(String version) {
        Program program = new Program("kube-proxy", version);
        Map<String, Path> files = new TreeMap<>();
        files.put(
                "/usr/local/bin/kube-proxy", Programs.provide(List.of(program)).get(program));
        String needed = Shell.script("""
                tables=$(readlink -f /usr/sbin/iptables)
                { echo "$tables"
                  ls /usr/lib/*/xtables/*.so
                  ldd "$tables" /usr/lib/*/xtables/*.so | grep -o '/[^ :]*' | grep -v '^/usr/lib/.*/xtables/'; } | sort -u
                """);
        needed.lines().map(Path::of).filter(Files::isRegularFile).forEach(file -> files.put(file.toString(), file));
        Path tables = Path.of("/usr/sbin/iptables");
        Map<String, String> links = new TreeMap<>();
        for (String name : List.of("iptables", "ip6tables")) {
            for (String use : List.of("", "-save", "-restore")) {
                links.put("/usr/local/bin/" + name + use, real(tables));
            }
        }
        return new Image("registry.k8s.io/kube-proxy:v" + version, files, links, List.of(), List.of());
    }

    private static String real(Path link) {
        try {
            return link.toRealPath().toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the image in the format of {@code docker save}, replacing {@code target}. */
    public void archive(Path target) {
        try {
            ImageArchive.write(this, target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the etcd image for a Kubernetes release such as {@code 1.37.2}, without etcd's tools. */
    public static Image ofEtcd(String kubernetesVersion) {
        String version = ReleaseCatalog.bundled()
                .find(KubernetesVersion.parse(kubernetesVersion))
                .orElseThrow()
                .etcdVersion();
        Program program = new Program("etcd", version);
        return of(
                etcd(version),
                Objects.requireNonNull(Programs.provide(List.of(program)).get(program)),
                "etcd");
    }

    /** Returns the image of an etcd version, which includes etcdutl as the upstream image does. */
    public static Image ofEtcdWithTools(String version) {
        String directory = "/usr/local/bin/";
        Map<String, Path> files = new HashMap<>();
        Programs.provide(List.of(new Program("etcd", version), new Program("etcdutl", version)))
                .forEach((program, file) -> files.put(directory + program.name(), file));
        return new Image(etcd(version), files, Map.of("/etcd", directory + "etcd"), List.of("/etcd"), List.of());
    }

    /** Returns the name and tag of the etcd image. */
    public static String etcd() {
        return etcd(Programs.version("etcd"));
    }

    private static String etcd(String version) {
        return "registry.k8s.io/etcd:v" + version;
    }

    /** Returns the name and tag of the CoreDNS image. */
    public static String coredns() {
        return "registry.k8s.io/coredns/coredns:v" + Programs.version("coredns");
    }

    /**
     * Returns the name and tag of a MetalLB image.
     *
     * @param part {@code controller} or {@code speaker}
     */
    public static String metallb(String part) {
        return "quay.io/metallb/" + part + ":v" + Programs.version("metallb-" + part);
    }

    private static Image busybox(String name, List<String> entrypoint, List<String> command) {
        Map<String, String> links = new TreeMap<>();
        APPLETS.forEach(applet -> links.put("/bin/" + applet, "busybox"));
        return new Image(name, Map.of("/bin/busybox", BUSYBOX_FILE), links, entrypoint, command);
    }
}
