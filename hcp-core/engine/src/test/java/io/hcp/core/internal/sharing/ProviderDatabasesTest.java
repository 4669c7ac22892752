package io.hcp.core.internal.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Condition;
import io.hcp.api.model.DataStore;
import io.hcp.api.postgresql.PostgresqlClient;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProviderDatabasesTest {
    private static Condition isolated(String... open) {
        DataStore store = DataStore.builder()
                .name("db")
                .cloudNativePg(c -> c.storageSize("1Gi"))
                .build();
        return new PostgresqlConditions(store, new PostgresqlClient.Server(18, true, List.of(open)), Optional.empty())
                .at(Instant.parse("2026-12-01T00:00:00Z"))
                .get(0);
    }

    @Test
    void isolated_onlyTheProvidersDatabaseIsOpen_isTrue() {
        assertThat(isolated("cloudsqladmin").status()).isEqualTo(Condition.Status.TRUE);
    }

    @Test
    void isolated_anotherDatabaseIsOpen_namesOnlyThatOne() {
        assertThat(isolated("cloudsqladmin", "shop").message()).startsWith("tenants can connect to databases [shop].");
    }
}
