package io.hcp.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.RecoveredTenant.Outcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecoveryPlanTest {
    private static final Instant NOW = Instant.parse("2026-12-20T00:00:00Z");

    private static List<String> bucket(String... objects) {
        return Stream.of(objects)
                .flatMap(name -> name.endsWith(".age")
                        ? Stream.of(name, name + ".sha256-" + "0".repeat(64) + "-7")
                        : Stream.of(name))
                .toList();
    }

    private static List<String> plan(List<String> objects, String... chosen) {
        return RecoveryPlan.of(objects, new TreeSet<>(List.of(chosen)), Instant.MAX, NOW).stream()
                .map(tenant -> tenant.outcome() + " " + tenant.snapshot())
                .toList();
    }

    @Test
    void of_severalSnapshots_choosesTheNewestWholeOneThatIsNotInTheFuture() {
        List<String> objects = new ArrayList<>(bucket(
                "acme-20261217T000000Z-a.age",
                "acme-20261218T000000Z-b.age",
                "acme-20301218T000000Z-c.age",
                "shared.datastore-20261218T000000Z-d.age",
                "notes.txt"));
        objects.add("acme-20261219T000000Z-withoutreceipt.age");
        objects.add("acme-20261219T000000Z-gone.age.sha256-" + "0".repeat(64) + "-7");

        assertThat(plan(objects)).containsExactly("PLANNED acme-20261218T000000Z-b.age");
    }

    @Test
    void of_deletedTenants_areLeftOutUnlessTheyAreNamedOrCameBack() {
        List<String> objects = bucket(
                "acme-20261217T000000Z-a.age",
                "acme-20261218T000000Z.deleted",
                "globe-20261217T000000Z-b.last.age",
                "initech-20261216T000000Z.deleted",
                "initech-20261217T000000Z-c.age");

        assertThat(plan(objects))
                .containsExactly(
                        "DELETED acme-20261217T000000Z-a.age",
                        "DELETED globe-20261217T000000Z-b.last.age",
                        "PLANNED initech-20261217T000000Z-c.age");
        assertThat(plan(objects, "acme", "nobody"))
                .containsExactly("PLANNED acme-20261217T000000Z-a.age", Outcome.FAILED + " ");
    }

    @Test
    void of_tenantWasCreatedEmptyAfterTheLoss_namesTheEarlierOneWhichAMomentChooses() {
        List<String> objects =
                bucket("acme-20261217T000000Z-a0toriginal.age", "acme-20261219T000000Z-b0tcreatedempty.age");

        assertThat(RecoveryPlan.of(objects, new TreeSet<>(), Instant.MAX, NOW))
                .singleElement()
                .extracting(RecoveredTenant::message)
                .isEqualTo("another tenant had this name until 2026-12-17T00:00:00Z");
        assertThat(RecoveryPlan.of(
                        Stream.concat(objects.stream(), Stream.of("acme-20261219T010000Z.deleted"))
                                .toList(),
                        new TreeSet<>(),
                        Instant.parse("2026-12-18T00:00:00Z"),
                        NOW))
                .containsExactly(
                        new RecoveredTenant("acme", Outcome.PLANNED, "acme-20261217T000000Z-a0toriginal.age", ""));
    }
}
