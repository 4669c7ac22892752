package io.hcp.core.internal.spec;

import io.hcp.api.model.DataStore;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.ManagedEtcd;
import io.hcp.api.model.Quantity;
import io.hcp.api.model.StorageProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.catalog.Release;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.rules.Rule;
import io.hcp.core.internal.spec.value.EtcdVersions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The spec of a shared etcd that the library runs. It is validated and rendered as the dedicated etcd of a tenant, so
 * that both kinds of etcd have one implementation. No I/O.
 */
public record ManagedEtcdSpec(String store, ManagedEtcd etcd) {
    private static final String PATH = "spec.managedEtcd.";
    private static final Pattern TENANT_PATH = Pattern.compile("spec\\.(?:dataStore\\.etcd|controlPlane|pki)\\.");

    /** Returns the spec of a DataStore's managed etcd, if it has one. */
    public static Optional<ManagedEtcdSpec> of(DataStore store) {
        return store.managedEtcd().map(etcd -> new ManagedEtcdSpec(store.name(), etcd));
    }

    /** Returns a copy whose unset version and volume size are those of the existing etcd. */
    public ManagedEtcdSpec running(String version, Optional<Quantity> size) {
        StorageProfile storage = etcd.profile().storage();
        return new ManagedEtcdSpec(
                store,
                etcd.withVersion(etcd.version().orElse(version))
                        .withProfile(etcd.profile()
                                .withStorage(storage.withSize(storage.size().or(() -> size)))));
    }

    /** Returns the etcd version in the spec, or the default for a new etcd, to which members can be added. */
    public String version() {
        return etcd.version().orElseGet(ManagedEtcdSpec::forSeveralMembers);
    }

    /** Like {@link #version}, for an etcd that keeps its one member. Its default is the etcd that most tenants have. */
    public String versionOfOneMember() {
        return etcd.version()
                .orElseGet(() -> releases().findFirst().orElseThrow().etcdVersion());
    }

    private static String forSeveralMembers() {
        return releases()
                .map(Release::etcdVersion)
                .filter(EtcdVersions::keepsMembersEqual)
                .findFirst()
                .orElseThrow();
    }

    /** Returns why a change from that version to this spec's cannot be undone, or empty if it can. */
    public Optional<String> upgradeFrom(String running) {
        return Optional.of("etcd cannot be downgraded to " + running)
                .filter(any -> EtcdVersions.minor(running) < EtcdVersions.minor(version()));
    }

    public Duration leafValidity() {
        return etcd.leafValidity().orElse(SpecDefaults.LEAF_VALIDITY);
    }

    /** Returns the Kubernetes release whose catalog describes the flags of this etcd version. */
    public Release release() {
        return supported().or(() -> releases().findFirst()).orElseThrow();
    }

    private Optional<Release> supported() {
        int minor = EtcdVersions.minor(version());
        return releases()
                .filter(release -> EtcdVersions.minor(release.etcdVersion()) == minor)
                .findFirst();
    }

    private static Stream<Release> releases() {
        ReleaseCatalog catalog = ReleaseCatalog.bundled();
        return catalog.minors().stream().flatMap(minor -> catalog.find(KubernetesVersion.parse(minor + ".0")).stream());
    }

    /** Returns a tenant whose dedicated etcd has these settings, with the defaults of the Kubernetes backend. */
    public TenantControlPlane asTenant() {
        return ClusterDefaults.resolve(asWritten(), Optional.empty());
    }

    /** Like {@link #asTenant}, without defaults. */
    public TenantControlPlane asWritten() {
        return TenantControlPlane.builder()
                .name("datastore")
                .tenantId("datastore")
                .kubernetesVersion(release().versions().kubernetes())
                .controlPlane(plane -> plane.registrySettings(etcd.registrySettings()))
                .dataStore(data -> data.etcd(etcd.profile().withMembers(etcd.members())))
                .pki(pki -> pki.leafValidity(etcd.leafValidity()))
                .build();
    }

    /**
     * Adds the problems of this spec.
     *
     * @param backend the backend's additional rules for a tenant
     */
    public void check(List<Rule> backend, Problems problems) {
        if (!store.matches("[a-z].*")) {
            problems.add(
                    "DataStoreNameInvalid",
                    "metadata.name",
                    store,
                    "start the name with a letter: a Service is named after it");
        }
        if (!List.of(1, 3, 5).contains(etcd.members())) {
            problems.add(
                    "MembersOutOfRange",
                    PATH + "members",
                    etcd.members(),
                    "use 1, 3 or 5: 3 members tolerate the loss of one, and 5 the loss of two");
        }
        if (!version().matches(EtcdVersions.FORMAT)
                || !EtcdVersions.isSafe(version())
                || supported().isEmpty()) {
            List<String> known = releases().map(Release::etcdVersion).distinct().toList();
            problems.add(
                    "EtcdVersionUnsupported",
                    PATH + "version",
                    version(),
                    "use " + String.join(" or ", known) + ", or a later patch release");
            return;
        }
        if (etcd.members() > 1 && !EtcdVersions.keepsMembersEqual(version())) {
            problems.add(
                    "EtcdVersionNeedsOneMember",
                    PATH + "version",
                    version(),
                    "use " + forSeveralMembers()
                            + ": before 3.7, one tenant can make the data of several members differ");
        }
        TenantControlPlane tenant = SpecDefaults.resolve(asWritten(), Optional.empty());
        SpecValidator.problems(tenant, backend).stream()
                .filter(problem -> !problem.code().equals("MembersOutOfRange"))
                .forEach(problem ->
                        problems.add(problem.code(), moved(problem.path()), problem.value(), moved(problem.remedy())));
    }

    private static String moved(String text) {
        return TENANT_PATH.matcher(text).replaceAll(PATH);
    }

    /** Adds the problems of a change from the stored spec to this one. */
    public void checkChangeFrom(ManagedEtcd before, Problems problems) {
        if (etcd.members() < before.members()) {
            problems.add(
                    "MembersLowered",
                    PATH + "members",
                    etcd.members(),
                    "use at least " + before.members() + ": etcd members can be added, but not removed");
        }
        StorageProfile storage = etcd.profile().storage();
        StorageProfile known = before.profile().storage();
        if (!storage.storageClassName().equals(known.storageClassName())) {
            problems.add(
                    "Immutable",
                    PATH + "storage.storageClassName",
                    storage.storageClassName().orElse(""),
                    known.storageClassName().map("use "::concat).orElse("leave it out")
                            + "; for another class, create another DataStore and drain this one");
        }
    }

    /**
     * Adds the problems of a change from the existing etcd to this spec. A spec that has never been applied does not
     * count, so the user can go back from a version or a size that does not work.
     *
     * @param version the version that all members have run
     * @param size the size of the smallest volume
     */
    public void checkAgainst(Optional<String> version, Optional<Quantity> size, Problems problems) {
        version.map(EtcdVersions::minor)
                .filter(from -> !List.of(from, from + 1).contains(EtcdVersions.minor(version())))
                .ifPresent(from -> problems.add(
                        "EtcdVersionStep",
                        PATH + "version",
                        version(),
                        "use a release of 3.%d: etcd is never downgraded, and is upgraded by one minor version at a time"
                                .formatted(from)));
        size.ifPresent(least -> etcd.profile()
                .storage()
                .size()
                .filter(desired -> desired.compareTo(least) < 0)
                .ifPresent(desired -> problems.add(
                        "StorageShrinks",
                        PATH + "storage.size",
                        desired,
                        "use at least " + least + ": volumes cannot shrink")));
    }
}
