package io.hcp.core.internal.cluster.datastore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.EtcdProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.testbed.cluster.MaintainedPods;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The life of a shared etcd that the library runs. */
class PodsManagedEtcdTest extends ManagedEtcdPods {
    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5})
    void apply_emptyNamespace_givesAnEtcdThatTenantsShare(int members) {
        apply(store(members));
        create(ACME);

        assertSettled(store(members));
        assertThat(etcd().users()).containsOnlyKeys("root", "t234bcdfghjkmnpq");
        assertThat(object("Deployment acme").tree().toString())
                .contains("https://shared--etcd-" + (members - 1) + ".shared--etcd:2379");
        assertThat(revision()).isGreaterThan(world.time().instant().getEpochSecond() * 99_999);
    }

    @Test
    void apply_newEtcd_trustsTenantsOnlyAtTheClientPortAndAfterAuthenticationIsOn() {
        Set<String> seeded = new HashSet<>();
        world.pods().admit(pod -> {
            if (!pod.objects("spec", "initContainers").isEmpty()) {
                seeded.addAll(trust(pod));
            }
            return Optional.empty();
        });

        apply(store(1));

        assertThat(seeded)
                .containsExactlyInAnyOrder("--trusted-ca-file=ca-bundle.crt", "--peer-trusted-ca-file=ca-bundle.crt");
        assertThat(trust(members().get(0).object()))
                .containsExactlyInAnyOrder(
                        "--trusted-ca-file=client-ca-bundle.crt", "--peer-trusted-ca-file=ca-bundle.crt");
        assertThat(object("Secret shared--etcd-0").text("data", "pki.etcd.ca-bundle.crt"))
                .isEqualTo(object("Secret shared--etcd-ca").text("data", "tls.crt"));
    }

    private static List<String> trust(ClusterObject pod) {
        return pod.parts("spec", "containers").get(0).texts("args").stream()
                .filter(flag -> flag.contains("trusted-ca-file"))
                .map(flag -> flag.replaceFirst("=.*/", "="))
                .toList();
    }

    @Test
    void apply_tenantWithTheNameOfTheDatastore_sharesNoObjectWithIt() {
        apply(store(1));

        create(MaintainedPods.tenant("shared"));
        with(hcp -> hcp.delete("shared").await(LIMIT));

        assertSettled(store(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"shared--etcd-ca", "shared--etcd-signer", "shared--etcd-0"})
    void apply_tenantThatNamesASecretOfTheDatastore_isRefused(String secret) {
        apply(store(1));

        assertThatThrownBy(() -> create(ACME.withPki(pki -> pki.authorities(cas -> cas.cluster(secret)))))
                .hasMessageContaining("Secret " + secret + " belongs to");
    }

    @Test
    void apply_moreMembers_keepsTheData() {
        apply(store(1));
        create(ACME);
        write(ACME, "one");

        apply(store(3));
        apply(store(5));

        assertSettled(store(5));
        assertThat(stored(ACME)).containsExactly("one");
    }

    @Test
    void apply_newerVersion_replacesTheMembersWithoutLosingALeader() {
        apply(store(3));
        int lost = etcd().lostLeaders();

        apply(store(etcd -> etcd.version("3.7.5")));

        assertThat(members()).allMatch(pod -> pod.object().tree().toString().contains("etcd:v3.7.5"));
        assertThat(etcd().lostLeaders()).isEqualTo(lost);
        List<PodView> upgraded = members();
        apply(store(3));
        assertThat(members()).as("an unset version is the one that runs").isEqualTo(upgraded);
    }

    @Test
    @Tag("remedy")
    void apply_moreMembersOfAVersionThatCanDiverge_needsAnUpgrade() {
        apply(store(etcd -> etcd.members(1).version("3.6.16")));

        assertRefused(store(3), "EtcdVersionNeedsOneMember");
        apply(store(etcd -> etcd.version("3.7.3")));

        assertThat(members())
                .hasSize(3)
                .allMatch(pod -> pod.object().tree().toString().contains("etcd:v3.7.3"));
    }

    @Test
    void apply_olderMinorVersion_isRefused() {
        apply(store(1));

        assertRefused(store(etcd -> etcd.members(1).version("3.6.16")), "EtcdVersionStep");
    }

    private void assertRefused(DataStore change, String code) {
        assertThat(catchThrowableOfType(InvalidSpecException.class, () -> apply(change))
                        .problems())
                .extracting(Problem::code)
                .containsExactly(code);
    }

    @Test
    @Tag("remedy")
    void apply_imageThatCannotBePulled_keepsTheQuorumAndCanBeTakenBack() {
        apply(store(3));
        world.pods().lackImages(image -> image.contains("3.7.5"));

        assertThatThrownBy(() -> apply(store(etcd -> etcd.version("3.7.5")))).hasMessageContaining("etcd:v3.7.5");
        assertThat(members()).filteredOn(PodView::isReady).hasSize(2);

        apply(store(3));
        assertSettled(store(3));
    }

    /** Returns changes of an etcd 3.7.3 with the defaults, each with the field that is refused. */
    private static Map<DataStore, String> refusedChanges() {
        DataStore postgresql = DataStore.builder()
                .name("shared")
                .cloudNativePg(pg -> pg.storageSize("1Gi"))
                .build();
        return Map.ofEntries(
                Map.entry(store(1), "spec.managedEtcd.members"),
                Map.entry(store(4), "spec.managedEtcd.members"),
                Map.entry(store(etcd -> etcd.version("3.7.0")), "spec.managedEtcd.version"),
                Map.entry(store(etcd -> etcd.leafValidity(Duration.ofMinutes(1))), "spec.managedEtcd.leafValidity"),
                Map.entry(profile(etcd -> etcd.storage(s -> s.size("6Gi"))), "spec.managedEtcd.storage.size"),
                Map.entry(profile(etcd -> etcd.quotaBackendBytes("8Gi")), "spec.managedEtcd.storage.size"),
                Map.entry(
                        profile(etcd -> etcd.storage(s -> s.storageClassName("fast"))),
                        "spec.managedEtcd.storage.storageClassName"),
                Map.entry(
                        profile(etcd -> etcd.putExtraArg("client-cert-auth", "false")),
                        "spec.managedEtcd.extraArgs[client-cert-auth]"),
                Map.entry(postgresql, "spec.managedEtcd"));
    }

    private static DataStore profile(Consumer<EtcdProfile.Builder> profile) {
        return store(etcd -> etcd.profile(profile));
    }

    @Test
    void apply_changeThatEtcdCannotMake_isRefusedBeforeAnyWrite() {
        apply(store(etcd -> etcd.version("3.7.3")));
        SortedMap<String, ClusterObject> before = world.objects();

        refusedChanges()
                .forEach((change, field) -> assertThat(
                                catchThrowableOfType(InvalidSpecException.class, () -> apply(change))
                                        .problems())
                        .extracting(Problem::path)
                        .containsExactly(field));

        assertThat(world.objects()).isEqualTo(before);
    }

    @Test
    void apply_certificatesAreDue_renewsThemWithoutARestart() {
        apply(store(3));
        ClusterObject first = object("Secret shared--etcd-1");
        List<PodView> pods = members();

        world.time().advance(Duration.ofDays(200));
        apply(store(3));
        assertThat(object("Secret shared--etcd-1")).isEqualTo(first);

        world.time().advance(Duration.ofDays(50));
        apply(store(3));
        assertThat(object("Secret shared--etcd-1").object("data")).isNotEqualTo(first.object("data"));
        assertThat(members()).isEqualTo(pods);
    }

    @Test
    void apply_objectsWereDeleted_bringsThemBackWithTheData() {
        apply(store(3));
        create(ACME);
        write(ACME, "one");
        Set<String> ids = world.objects().keySet();

        Stream.of("StatefulSet", "Service", "NetworkPolicy", "PodDisruptionBudget", "ServiceAccount")
                .forEach(kind -> world.destroy(kind + " shared--etcd"));
        world.destroy("Secret shared--etcd-2");
        apply(store(3));

        assertThat(world.objects().keySet()).isEqualTo(ids);
        assertThat(stored(ACME)).containsExactly("one");
    }

    @Test
    void apply_tenantMovesInAndOut_keepsItsData() {
        apply(store(3));
        TenantControlPlane own = MaintainedPods.tenant("acme").withTenantId(ACME.tenantId());
        create(own);
        world.ownEtcd("acme-etcd").store(new KeyValue(Octets.utf8("/registry/pods/one"), Octets.utf8("one"), 0));
        world.ownEtcd("acme-etcd").laterBy(5_000_000_000L);

        create(own.withDataStore(own.dataStore().movedTo("shared")));
        assertThat(stored(ACME)).containsExactly("one");

        create(own.withDataStore(d -> d.moveFrom("shared")));
        assertThat(world.ownEtcd("acme-etcd").entries(KeyRange.below("/registry/pods/")))
                .hasSize(1);
    }

    @Test
    @Tag("data-safety")
    void delete_tenantsOrTheirRetainedDataRemain_isRefusedAndLaterLeavesNothing() {
        apply(store(3));
        TenantControlPlane retained = ACME.withLifecycle(life -> life.deletionPolicy(DeletionPolicy.RETAIN));
        create(retained);
        assertThatThrownBy(() -> with(hcp -> hcp.sharedDataStores().delete("shared")))
                .hasMessageContaining("is used by [acme]");

        with(hcp -> hcp.delete("acme").await(LIMIT));
        assertThatThrownBy(() -> with(hcp -> hcp.sharedDataStores().delete("shared")))
                .hasMessageContaining("would delete its etcd, which holds the retained data of acme");

        create(ACME.withLifecycle(life -> life.deletionPolicy(DeletionPolicy.DELETE)));
        with(hcp -> hcp.delete("acme").await(LIMIT));
        with(hcp -> hcp.sharedDataStores().delete("shared"));
        assertThat(world.objects().keySet()).isEmpty();
    }
}
