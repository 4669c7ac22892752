package io.hcp.testbed.under.node;

import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.CertificateUsage;
import io.hcp.pki.Credential;
import io.hcp.pki.Kubeconfig;
import io.hcp.testbed.under.host.Names;
import io.hcp.testbed.under.host.Shell;
import io.hcp.testbed.under.image.Image;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;

/**
 * Writes the files in a node's {@code /etc}.
 *
 * @param authority the cluster CA
 * @param authorityPem the cluster's CA bundle
 * @param server the address of the API server
 * @param sync the kubelet's {@code syncFrequency}
 */
public record NodeFiles(CertificateAuthority authority, String authorityPem, URI server, Duration sync) {
    private static final Duration VALIDITY = Duration.ofDays(30);
    private static final Clock CLOCK = Clock.systemUTC();

    /**
     * Writes the files of a node of the under cluster.
     *
     * @param etc the overlay on the host's {@code /etc}
     * @param index the node's index, from 1
     */
    public void write(Path etc, int index, String name) {
        String address = Names.nodeAddress(index);
        Path pki = etc.resolve("kubernetes/pki");
        Shell.write(pki.resolve("ca.crt"), authorityPem);
        Credential kubelet = issue(CertificateTemplate.client("system:node:" + name, VALIDITY, "system:nodes")
                .withUsage(CertificateUsage.SERVER_AUTH)
                .withDnsNames(name)
                .withIpAddresses(address));
        Shell.write(pki.resolve("kubelet.crt"), kubelet.certificatePem());
        Shell.write(pki.resolve("kubelet.key"), kubelet.keyPem());
        kubeconfig(etc.resolve("kubernetes/kubelet.conf"), kubelet);
        kubeconfig(
                etc.resolve("kubernetes/kube-proxy.conf"),
                issue(CertificateTemplate.client("system:kube-proxy", VALIDITY)));
        Shell.write(
                etc.resolve("kubernetes/kubelet.yaml"),
                kubeletConfiguration(address, Names.DNS_ADDRESS, Names.namespace(index), sync.toSeconds()));
        writeMachine(etc, index, name, "node.sh", "search .\n");
    }

    /**
     * The template of the kubelet configuration. The eviction thresholds are low because all nodes share the host's
     * disk and memory. With the defaults, the usage of one node could cause evictions on all nodes.
     */
    private static String kubeletConfiguration(String address, String dnsAddress, String cgroupRoot, long syncSeconds) {
        return """
            apiVersion: kubelet.config.k8s.io/v1beta1
            kind: KubeletConfiguration
            authentication:
              anonymous: {enabled: false}
              webhook: {enabled: true}
              x509: {clientCAFile: /etc/kubernetes/pki/ca.crt}
            authorization: {mode: Webhook}
            tlsCertFile: /etc/kubernetes/pki/kubelet.crt
            tlsPrivateKeyFile: /etc/kubernetes/pki/kubelet.key
            address: %1$s
            healthzBindAddress: 127.0.0.1
            clusterDNS: [%2$s]
            clusterDomain: cluster.local
            cgroupDriver: cgroupfs
            cgroupRoot: /%3$s
            failCgroupV1: false
            failSwapOn: false
            containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
            evictionHard: {memory.available: 100Mi, nodefs.available: 1%%, imagefs.available: 1%%}
            imageGCHighThresholdPercent: 100
            rotateCertificates: false
            resolvConf: /etc/resolv.conf
            staticPodPath: ""
            syncFrequency: %4$ds
            """.formatted(address, dnsAddress, cgroupRoot, syncSeconds);
    }

    /**
     * Writes the files that are common to the test cluster's nodes and to the worker nodes of tenants.
     *
     * @param etc the overlay on the host's {@code /etc}
     * @param index the node's index, from 1
     * @param start the resource name of the script that starts the daemons other than containerd
     * @param resolver the content of {@code resolv.conf}. The host's file is not used because it may name a DNS server
     *     on a loopback address, which the node cannot reach
     */
    public static void writeMachine(Path etc, int index, String name, String start, String resolver) {
        Path script = Shell.unpack(NodeFiles.class, start, etc.resolve("under/start.sh"));
        Shell.run("chmod", "644", script.toString());
        Shell.write(etc.resolve("containerd/config.toml"), containerdConfiguration(Image.PAUSE));
        Shell.write(etc.resolve("cni/net.d/10-under.conflist"), cniConfiguration(Names.podSubnet(index)));
        Shell.write(etc.resolve("hosts"), "127.0.0.1 localhost\n" + Names.nodeAddress(index) + " " + name + "\n");
        Shell.write(etc.resolve("hostname"), name + "\n");
        Shell.write(etc.resolve("resolv.conf"), resolver);
    }

    private static String cniConfiguration(String podSubnet) {
        return """
            {"cniVersion": "0.4.0", "name": "under", "plugins": [
              {"type": "bridge", "bridge": "cni0", "isGateway": true, "ipMasq": false, "hairpinMode": true,
               "ipam": {"type": "host-local", "ranges": [[{"subnet": "%s"}]], "routes": [{"dst": "0.0.0.0/0"}]}},
              {"type": "portmap", "capabilities": {"portMappings": true}}]}
            """.formatted(podSubnet);
    }

    private static String containerdConfiguration(String pauseImage) {
        return """
            version = 2
            disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.btrfs"]
            [plugins."io.containerd.grpc.v1.cri"]
              sandbox_image = "%s"
              # Lowering a process's score needs CAP_SYS_RESOURCE, which root lacks on some machines.
              restrict_oom_score_adj = true
              [plugins."io.containerd.grpc.v1.cri".cni]
                bin_dir = "/usr/lib/cni"
                conf_dir = "/etc/cni/net.d"
            """.formatted(pauseImage);
    }

    private Credential issue(CertificateTemplate template) {
        return authority.issue(template, CLOCK);
    }

    private void kubeconfig(Path file, Credential client) {
        Shell.write(file, Kubeconfig.embedded("under", server, authorityPem, client));
    }
}
