package io.hcp.core.internal.cluster.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.testbed.cluster.RequestedPods;
import io.hcp.testbed.cluster.UpgradedPods;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Upgrades of several tenants, requested by one TenantOperation. */
class PodsUpgradeInWavesTest extends RequestedPods {
    private static final String FLEET = "TenantOperation all";
    private static final List<String> GOLD = List.of("t0", "t1", "t2", "t3");

    @BeforeEach
    void createTenants() {
        answering();
        GOLD.forEach(name -> world.applyAsOther(gold(name)));
        world.applyAsOther(description("other"));
        rest(Duration.ofMinutes(1));
    }

    private static ClusterObject gold(String name) {
        return description(name).with(Map.of("tier", "gold"), "metadata", "labels");
    }

    private void ask(String selector) {
        world.applyAsOther(ClusterObject.named(Kind.OPERATION, "tenants", "all")
                .with(Map.of("tenantSelector", selector, "upgrade", Map.of("version", "1.36.3")), "spec"));
    }

    private List<String> upgraded() {
        return Stream.concat(GOLD.stream(), Stream.of("other"))
                .filter(name -> status("TenantControlPlane " + name, "version").equals("1.36.3"))
                .toList();
    }

    private void breakRelease(String tenant) {
        world.breakPods(pod -> pod.name().startsWith(tenant) && UpgradedPods.runs(pod, ":v1.36.3"));
    }

    @Test
    void selector_healthyTenants_areUpgradedInGrowingWavesAlsoAfterACrash() {
        ask("tier=gold");
        Set<String> messages = new LinkedHashSet<>();
        for (int i = 0; i < 100 && !status(FLEET, "phase").equals("Done"); i++) {
            rest(Duration.ofSeconds(10));
            if (messages.add(status(FLEET, "message")) && messages.size() == 2) {
                instances.element().cluster.kill();
                answering();
            }
        }

        assertThat(messages)
                .containsExactly(
                        "0 upgraded; upgrading t0", "1 upgraded; upgrading t1, t2", "3 upgraded; upgrading t3", "");
        assertThat(upgraded()).isEqualTo(GOLD);
    }

    @Test
    void selector_badRelease_stopsAfterOneTenantAlsoWhenTheObjectReturnsFromGit() {
        breakRelease("t");
        ask("tier=gold");
        rest(Duration.ofMinutes(20));
        assertThat(status(FLEET, "message")).contains("0 tenants upgraded and 3 not started", "all-t0");

        world.breakPods(pod -> false);
        world.destroy(FLEET);
        String start =
                world.time().instant().plus(Duration.ofHours(3)).toString().substring(11, 16);
        world.applyAsOther(
                gold("t0").with(Map.of("start", start, "duration", "1h"), "spec", "lifecycle", "maintenanceWindow"));
        rest(Duration.ofSeconds(10));
        ask("tier=gold");
        rest(Duration.ofMinutes(5));

        assertThat(status(FLEET, "phase")).isEqualTo("Failed");
        assertThat(upgraded()).isEmpty();
        assertThat(object("TenantOperation all-t1")).isEmpty();
    }

    @Test
    void selector_preflightAndWindow_holdUpNoOtherTenant() {
        String start =
                world.time().instant().plus(Duration.ofHours(1)).toString().substring(11, 16);
        world.applyAsOther(
                gold("t0").with(Map.of("start", start, "duration", "1h"), "spec", "lifecycle", "maintenanceWindow"));
        world.loads()
                .requestDeprecated("t1", "group=\"a\",removed_release=\"1.36\",resource=\"b\",version=\"v1beta1\"");
        ask("tier=gold");

        rest(Duration.ofMinutes(15));
        assertThat(status(FLEET, "message")).isEqualTo("2 upgraded, 1 waiting for their maintenance windows");
        rest(Duration.ofHours(1));

        assertThat(upgraded()).containsExactly("t0", "t2", "t3");
        assertThat(status(FLEET, "phase")).isEqualTo("Failed");
        assertThat(status(FLEET, "message")).contains("3 tenants are upgraded, and 1 did not pass", "all-t1");
    }

    @Test
    void selector_failedTenantIsDeletedAtOnce_startsNoOtherWave() {
        breakRelease("t0");
        ask("tier=gold");
        for (int i = 0; i < 200 && !status("TenantOperation all-t0", "phase").equals("Failed"); i++) {
            rest(Duration.ofSeconds(10));
        }

        world.destroy("TenantControlPlane t0");
        rest(Duration.ofMinutes(5));

        assertThat(status(FLEET, "phase")).isEqualTo("Failed");
        assertThat(upgraded()).isEmpty();
    }

    @Test
    void selector_nameOfAPartIsTaken_failsAndNamesIt() {
        world.applyAsOther(ClusterObject.named(Kind.OPERATION, "tenants", "all-t0")
                .with(Map.of("tenant", "t0", "upgrade", Map.of("version", "1.35.4")), "spec"));
        ask("tier=gold");
        rest(Duration.ofSeconds(10));

        assertThat(status(FLEET, "phase")).isEqualTo("Failed");
        assertThat(status(FLEET, "message")).startsWith("TenantOperation all-t0 exists with another spec");
    }

    @Test
    void delete_duringTheFirstWave_startsNoOtherWave() {
        ask("");
        pass(Duration.ofSeconds(12));

        world.destroy(FLEET);
        rest(Duration.ofMinutes(5));

        assertThat(upgraded()).containsExactly("other");
    }

    @ParameterizedTest
    @CsvSource({"tier=silver, no tenant matches", "tier in, SelectorInvalid"})
    void selector_wrong_failsAtOnce(String selector, String message) {
        ask(selector);
        rest(Duration.ofSeconds(10));

        assertThat(status(FLEET, "phase")).isEqualTo("Failed");
        assertThat(status(FLEET, "message")).contains(message);
    }
}
