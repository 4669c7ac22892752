package io.hcp.core.internal.cluster.pki;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.Component;
import io.hcp.core.internal.blueprint.EncryptionFile;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.render.ContainerFiles;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.RouteProxy;
import io.hcp.core.internal.cluster.render.StartupFiles;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.spec.form.Fingerprints;
import io.hcp.pki.Authority;
import io.hcp.pki.KeyGenerations;
import io.hcp.pki.PkiTexts;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a tenant's Secrets as PKI files. Each CA has its own Secret, each leaf certificate is in the Secret of the
 * component or etcd member that uses it, and the admin certificate is in the kubeconfig.
 *
 * @param secrets the existing Secrets, by name
 */
public record TenantSecrets(TenantNames names, Map<String, ClusterObject> secrets) implements PkiTexts {
    /**
     * The annotation on the cluster CA's Secret that names the tenant's shared datastore. A tenant with this annotation
     * needs no etcd CA.
     */
    public static final String SHARED_STORE = "hcp.io/datastore";

    /**
     * The annotation on the cluster CA's Secret that holds the number of the last key rotation. If the annotation is
     * set, Secret {@code <tenant>.generations} with the rotated keys must exist, so the loss of that Secret can be
     * detected.
     */
    public static final String ROTATED = "hcp.io/rotated";

    /** The data key under which Secret {@code <tenant>.generations} stores the state of the key rotation. */
    public static final String ROTATION = "rotation.json";

    private static final Pattern MEMBER = Pattern.compile("(etcd/(?:server|peer))-(\\d+)(\\.crt|\\.key)");
    private static final Pattern ADMINISTRATORS = Pattern.compile(PodCertificates.ADMINISTRATORS + "\\.(crt|key)");

    public TenantSecrets {
        secrets = Map.copyOf(secrets);
    }

    /** An entry of a Secret. */
    private record Location(String secret, String key) {}

    /** Returns the names of the Secrets with CAs and service account keys that must exist. */
    public List<String> needed() {
        boolean shares = clusterAuthority()
                .flatMap(authority -> authority.annotation(SHARED_STORE))
                .isPresent();
        return Stream.concat(
                        Stream.of(Authority.values())
                                .filter(authority -> !shares || authority != Authority.ETCD)
                                .map(names::authority),
                        isRotated()
                                ? Stream.of(names.serviceAccountKey(), names.generations())
                                : Stream.of(names.serviceAccountKey()))
                .toList();
    }

    /** Whether a rotation has ever changed the tenant's keys. */
    public boolean isRotated() {
        return lastRotation() > 0;
    }

    /** Returns the number of the last rotation that changed the tenant's keys; 0 if none has. */
    public int lastRotation() {
        return clusterAuthority()
                .flatMap(authority -> authority.annotation(ROTATED))
                .map(number -> number.matches("\\d{1,9}") ? Integer.parseInt(number) : 1)
                .orElse(0);
    }

    /**
     * Returns whether the file at this path is stored in Secret {@code <tenant>.generations}, which holds the rotated
     * keys and the rotation state.
     */
    public static boolean isOfGenerations(String path) {
        return path.equals(ROTATION) || KeyGenerations.PATHS.matcher(path).matches();
    }

    /**
     * Returns the rotated CAs and keys and the rotation state from Secret {@code <tenant>.generations}, keyed by file
     * path. The result contains private keys.
     */
    public SortedMap<String, String> generations() {
        SortedMap<String, String> texts = new TreeMap<>();
        Optional.ofNullable(secrets.get(names.generations())).stream()
                .flatMap(secret -> secret.object("data").keySet().stream())
                .map(key -> key.replaceFirst("^etcd\\.", "etcd/"))
                .filter(TenantSecrets::isOfGenerations)
                .forEach(path -> read(path).ifPresent(text -> texts.put(path, text)));
        return texts;
    }

    /** Returns the stored state of the current or last rotation. */
    public Optional<String> rotationText() {
        return text(names.generations(), ROTATION);
    }

    public CaPresence caPresence() {
        List<String> all = needed();
        long present = all.stream().filter(secrets::containsKey).count();
        if (present == 0) {
            return CaPresence.ABSENT;
        }
        return present == all.size() ? CaPresence.PRESENT : CaPresence.PARTIAL;
    }

    public boolean hasAuthorities() {
        return caPresence() == CaPresence.PRESENT;
    }

    /**
     * Returns whether a Secret exists that holds an encryption key, rotated keys, or a component's copy of a key. Outside
     * a restore, such a Secret shows that all CAs once existed.
     */
    public boolean hasKeysCreatedAfterCas() {
        return !encryptionKeys().isEmpty()
                || secrets.containsKey(names.generations())
                || secrets.keySet().stream().anyMatch(name -> StartupFiles.isSecret(names, name))
                || Stream.of(Component.KUBE_APISERVER, Component.KUBE_CONTROLLER_MANAGER)
                        .map(names::files)
                        .anyMatch(secrets::containsKey);
    }

    /**
     * Returns the names of the encryption keys that have a valid Secret, including keys that the API servers no longer
     * use.
     */
    public List<String> encryptionKeys() {
        String prefix = names.encryptionKey("");
        return secrets.keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .filter(key -> encryptionKey(key).isPresent())
                .sorted()
                .toList();
    }

    /** Returns the data of the Secrets with CAs and service account keys, by name. The result contains private keys. */
    public Map<String, Map<String, Object>> authorities() {
        List<String> authorities = needed();
        return secrets.entrySet().stream()
                .filter(secret ->
                        authorities.contains(secret.getKey()) || secret.getKey().equals(names.generations()))
                .collect(Collectors.toMap(
                        Map.Entry::getKey, secret -> secret.getValue().object("data")));
    }

    @Override
    public Optional<String> read(String path) {
        Matcher administrators = ADMINISTRATORS.matcher(path);
        return administrators.matches()
                ? text(names.kubeconfig(), "value").flatMap(value -> embedded(value, administrators.group(1)))
                : location(path).flatMap(found -> text(found.secret(), found.key()));
    }

    @Override
    public String place(String path) {
        String secret = location(path).map(Location::secret).orElse(names.kubeconfig());
        return "Secret " + secret + " in namespace " + names.namespace();
    }

    /**
     * Returns the tenant's CAs and keys, which cannot be recreated if they are lost. The paths are those that the local
     * backend uses on disk.
     *
     * @param encryptionKeys the names of the encryption keys to include
     * @return the file contents, keyed by paths such as {@code pki/ca.key}. They include private keys
     */
    public SortedMap<String, Octets> files(Collection<String> encryptionKeys) {
        SortedMap<String, Octets> files = new TreeMap<>();
        Stream.concat(Stream.of(Authority.values()).map(Authority::path), Stream.of("sa"))
                .flatMap(stem -> Stream.of(stem + (stem.equals("sa") ? ".pub" : ".crt"), stem + ".key"))
                .forEach(path -> read(path).ifPresent(text -> files.put("pki/" + path, Octets.utf8(text))));
        generations().forEach((path, text) -> files.put("pki/" + path, Octets.utf8(text)));
        encryptionKeys.forEach(
                name -> encryptionKey(name).ifPresent(text -> files.put(encryptionFile(name), Octets.utf8(text))));
        return files;
    }

    /** Returns the path of an encryption key in {@link #files}. */
    public static String encryptionFile(String name) {
        return "pki/encryption/" + name + ".key";
    }

    /** Returns an encryption key in Base64; empty if it is missing or damaged. */
    public Optional<String> encryptionKey(String name) {
        return text(names.encryptionKey(name), "key").filter(TenantSecrets::isKey);
    }

    /** Returns the start of the SHA-256 of an encryption key, which identifies the key without revealing it. */
    public Optional<String> fingerprint(String name) {
        return encryptionKey(name).map(Fingerprints::digest);
    }

    private static boolean isKey(String text) {
        try {
            return Base64.getDecoder().decode(text).length == 32;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Returns the encryption config that an API server of this pod template starts with. Empty if the template has
     * none, or if the file is lost. The result contains keys.
     */
    public Optional<String> encryptionConfig(PodView template) {
        String file = "config/" + EncryptionFile.NAME;
        return StartupFiles.mountedBy(template)
                .map(secret -> text(secret, StartupFiles.key(Component.KUBE_APISERVER, file)))
                .orElseGet(this::latestEncryptionConfig)
                .filter(any -> template.mentions(file));
    }

    /** Returns the encryption config that was written last, which no replica may have yet. The result contains keys. */
    Optional<String> latestEncryptionConfig() {
        return text(names.files(Component.KUBE_APISERVER), ContainerFiles.key("config/" + EncryptionFile.NAME));
    }

    /** Returns the resources that the encryption config that was written last encrypts; none if it is damaged. */
    public List<String> latestEncryptedResources() {
        try {
            return latestEncryptionConfig()
                    .flatMap(EncryptionFile::writing)
                    .map(EncryptionState::resourcesOf)
                    .orElse(List.of());
        } catch (InvalidSpecException e) {
            return List.of();
        }
    }

    private Optional<Location> location(String path) {
        for (Authority authority : Authority.values()) {
            if (path.equals(authority.path() + ".crt") || path.equals(authority.path() + ".key")) {
                return Optional.of(new Location(
                        names.authority(authority), "tls" + path.substring(path.length() - ".crt".length())));
            }
        }
        if (path.equals("sa.pub") || path.equals("sa.key")) {
            return Optional.of(new Location(names.serviceAccountKey(), path.equals("sa.pub") ? "tls.crt" : "tls.key"));
        }
        if (isOfGenerations(path)) {
            return Optional.of(new Location(names.generations(), ContainerFiles.key(path)));
        }
        if (path.startsWith(RouteProxy.NAME + ".")) {
            return Optional.of(new Location(names.routeProxy(), key(path)));
        }
        Matcher member = MEMBER.matcher(path);
        if (member.matches()) {
            String file = member.group(1) + member.group(3);
            return Optional.of(new Location(names.member(Integer.parseInt(member.group(2))), key(file)));
        }
        return Stream.of(
                        Component.KUBE_APISERVER,
                        Component.KUBE_CONTROLLER_MANAGER,
                        Component.KUBE_SCHEDULER,
                        Component.KONNECTIVITY_SERVER)
                .filter(component -> ContainerFiles.pki(component).contains(path))
                .map(component -> new Location(names.files(component), key(path)))
                .findFirst();
    }

    private static String key(String path) {
        return ContainerFiles.key("pki/" + path);
    }

    private Optional<String> text(String secret, String key) {
        return Optional.ofNullable(secrets.get(secret))
                .flatMap(found -> found.text("data", key))
                .flatMap(TenantSecrets::decoded);
    }

    private static Optional<String> decoded(String base64) {
        try {
            // Decoding as ISO-8859-1 preserves every byte, so damaged content reaches the parser, which reports it.
            return Optional.of(new String(Base64.getMimeDecoder().decode(base64), StandardCharsets.ISO_8859_1));
        } catch (IllegalArgumentException e) {
            return Optional.of("");
        }
    }

    private static Optional<String> embedded(String kubeconfig, String what) {
        String field = what.equals("crt") ? "client-certificate-data" : "client-key-data";
        Matcher found = Pattern.compile(field + ": \"([^\"]*)\"").matcher(kubeconfig);
        return found.find() ? decoded(found.group(1)) : Optional.empty();
    }

    /** Whether the Secret holds a CA or a key, which cannot be recreated. */
    public static boolean isIrreplaceable(ClusterObject secret) {
        return secret.label(ObjectMetadata.COMPONENT_LABEL)
                .filter(ObjectMetadata::isIrreplaceable)
                .isPresent();
    }

    /**
     * Returns the cluster CA's Secret. Its annotations store state that must survive the loss of the tenant's status.
     */
    public Optional<ClusterObject> clusterAuthority() {
        return Optional.ofNullable(secrets.get(names.authority(Authority.CLUSTER)));
    }

    /**
     * Returns the Secret that holds copies of Kamaji's objects for a tenant taken over from Kamaji. The Secret exists
     * until the takeover is confirmed.
     */
    public Optional<ClusterObject> adoption() {
        return Optional.ofNullable(secrets.get(names.adoption()));
    }

    /** Returns the Secrets that only hold a copy of the data record. There are several only if older ones were restored. */
    public List<ClusterObject> recordCopies() {
        return secrets.values().stream()
                .filter(secret -> names.isRecordCopy(secret.name()))
                .sorted(Comparator.comparing(ClusterObject::name))
                .toList();
    }
}
