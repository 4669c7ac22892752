package io.hcp.core.internal.cluster.datastore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.hcp.api.model.DataStore;
import io.hcp.api.model.EtcdProfile;
import io.hcp.api.model.ManagedEtcd;
import io.hcp.api.model.Quantity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random histories of changes, losses and kills of a managed etcd. No acknowledged write may be lost, and etcd must end
 * up as its spec says. {@code -Dhcp.full=true} runs more of them.
 */
@Tag("data-safety")
class ManagedEtcdHistoriesTest extends ManagedEtcdPods {
    private static final int STEPS = 8;
    private static final List<String> KINDS =
            List.of("StatefulSet", "Service", "NetworkPolicy", "PodDisruptionBudget", "ServiceAccount");

    private final List<String> history = new ArrayList<>();
    private ManagedEtcd spec = ManagedEtcd.builder().members(1).build();

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Boolean.getBoolean("hcp.full") ? 150 : 4);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void history_ofChangesAndFaults_losesNoWrite(long seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        apply(store());
        create(ACME);
        List<String> written = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            written.add("key-" + step);
            write(ACME, "key-" + step);
            disturb(random);
            for (int kills = random.nextInt(3); kills > 0; kills--) {
                int write = 1 + random.nextInt(12);
                history.add("killed after write " + write);
                var _ = killAfter(write, hcp -> hcp.sharedDataStores().apply(store()));
            }

            assertThatCode(() -> {
                        apply(store());
                        assertSettled(store());
                        assertThat(stored(ACME)).isEqualTo(written);
                    })
                    .as("seed %d: %s", seed, history)
                    .doesNotThrowAnyException();
        }
    }

    private DataStore store() {
        return store(1).withManagedEtcd(spec);
    }

    private void disturb(Random random) {
        int member = random.nextInt(spec.members());
        EtcdProfile profile = spec.profile();
        switch (random.nextInt(7)) {
            case 0 -> change("members", profile.withMembers(Math.min(5, spec.members() + 2)));
            case 1 -> change("flags", profile.withSnapshotCount(1_000L + random.nextInt(1_000)));
            case 2 ->
                change(
                        "size",
                        profile.withStorage(profile.storage().withSize(Quantity.parse(9 + history.size() + "Gi"))));
            case 3 -> destroy(KINDS.get(random.nextInt(KINDS.size())) + " shared--etcd");
            case 4 -> destroy("Pod shared--etcd-" + member);
            case 5 -> {
                history.add("250 days pass");
                world.time().advance(Duration.ofDays(250));
            }
            default -> {
                if (spec.members() > 1) {
                    history.add("volume " + member + " is lost");
                    loseVolume(member);
                }
            }
        }
    }

    private void change(String what, EtcdProfile profile) {
        history.add("change of " + what);
        spec = spec.withProfile(profile);
    }

    private void destroy(String id) {
        history.add(id + " is deleted");
        world.destroy(id);
        world.time().advance(Duration.ofMinutes(1));
    }
}
