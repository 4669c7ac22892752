package io.hcp.testbed.cluster;

import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Upgrade;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotDirectory;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.testbed.fake.InMemoryPods;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** Base class for tests of an encrypted tenant whose keys and Kubernetes version change. */
public abstract class EncryptedPods extends RemediedPods {
    protected static final TenantControlPlane ENCRYPTED = ACME.withKubernetes(k -> k.encryptionAtRest(e -> {}));
    private static final Pattern KEY_NAME = Pattern.compile("name: (\\w+-\\d+)");
    private static final Pattern IMAGE = Pattern.compile("kube-apiserver:v[\\d.]+|etcd:v\\d+\\.\\d+");

    protected void rotate(Rotation rotation) {
        with(hcp -> hcp.rotations().start("acme", rotation).await(LIMIT));
    }

    protected void upgrade(String version) {
        with(hcp -> hcp.upgrades().start("acme", Upgrade.to(version)).await(LIMIT));
    }

    private String file(String key) {
        return new String(
                Base64.getDecoder()
                        .decode(object("Secret acme-apiserver")
                                .text("data", key)
                                .orElseThrow()),
                StandardCharsets.UTF_8);
    }

    /** Returns the encryption keys that the API servers get; the first one encrypts. */
    protected List<String> encryptionKeys() {
        return KEY_NAME.matcher(file("config.encryption.yaml"))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /** Returns the subjects of the cluster CAs that the API servers trust. */
    protected List<String> trusted() {
        return RunningKeys.certificates(file("pki.ca-bundle.crt")).stream()
                .map(certificate -> certificate.getSubjectX500Principal().getName())
                .toList();
    }

    private List<ClusterObject> pods() {
        return world.objects().values().stream()
                .filter(object -> object.kind().equals(Kind.POD))
                .toList();
    }

    /** Returns the UIDs of the pods that are not terminating. */
    protected List<String> podUids() {
        return pods().stream()
                .filter(pod -> !pod.isDeleting())
                .map(pod -> pod.uid().orElseThrow())
                .toList();
    }

    /** Returns the versions that pods run, such as {@code etcd:v3.6} and {@code kube-apiserver:v1.36.3}. */
    protected List<String> images() {
        return pods().stream()
                .flatMap(pod -> IMAGE.matcher(pod.object("spec").toString()).results())
                .map(found -> found.group())
                .distinct()
                .sorted()
                .toList();
    }

    /** Stores a Secret in the tenant's etcd, as an API server with this key would. */
    protected void storeEncrypted(String key) {
        world.ownEtcd("acme-etcd")
                .store(new KeyValue(
                        Octets.utf8("/registry/secrets/default/password"),
                        Octets.utf8("k8s:enc:secretbox:v1:" + key + ":word"),
                        0));
    }

    /** Takes a snapshot that later snapshots do not overwrite. */
    protected SnapshotFile keptSnapshot() {
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            return SnapshotFile.of(
                    SnapshotDirectory.at(directory).take(hcp.get("acme").orElseThrow(), KEY.recipient()),
                    KEY.identity());
        }
    }
}
