package io.hcp.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HibernateCommandsTest extends Commands {
    @Test
    void hibernate_thenWake_asksFirstAndReportsEachState() {
        hcp("apply -f -", ACME).succeeded();

        assertThat(hcp("hibernate acme --dry-run").succeeded())
                .contains("spec.lifecycle.hibernated is true", "pods on its nodes keep running");
        hcp("hibernate acme").failed(1, "will be unavailable");
        assertThat(hcp("hibernate acme --yes").succeeded()).contains("tenant/acme hibernated");
        assertThat(hcp("get").succeeded()).contains("Hibernated");
        assertThat(hcp("wake acme").succeeded()).contains("tenant/acme awake");
        assertThat(hcp("hibernate acme --by-schedule").succeeded()).contains("tenant/acme awake");
    }

    @Test
    void apply_hibernatedTenant_endsOnceItSleeps() {
        hcp("apply -f -", manifest("acme", "lifecycle: {hibernated: true}")).succeeded();

        assertThat(hcp("get").succeeded()).contains("Hibernated");
    }
}
