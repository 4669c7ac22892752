package io.hcp.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.InvalidSpecException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperatorOptionsTest {
    @Test
    void parse_nothing_hasTheDefaults() {
        assertThat(OperatorOptions.parse(List.of()))
                .isEqualTo(new OperatorOptions(
                        new InetSocketAddress(8080), Optional.empty(), Optional.empty(), false, false, false));
    }

    @Test
    void parse_allOptions_takesThem(@TempDir Path directory) {
        OperatorOptions options =
                OperatorOptions.parse(List.of("--usage", "--listen=[::1]:9090", "--snapshots=" + directory));

        assertThat(options.listen().getPort()).isEqualTo(9090);
        assertThat(options.listen().getAddress().isLoopbackAddress()).isTrue();
        assertThat(options.snapshots()).contains(directory);
        assertThat(options.usage()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "--listen=8080, :8080",
        "--listen=:65536, :8080",
        "--snapshots=, an existing directory",
        "--snapshots=pom.xml, an existing directory",
        "--usage=false, --component-metrics or --cluster-api",
        "--bucket=backups, s3://backups/tenants",
        "--bucket-endpoint=https://objects.example.com, add --bucket",
        "--bucket-lock-days=0, a positive integer",
        "--bucket-colour=red, --component-metrics or --cluster-api",
        "tenants, --component-metrics or --cluster-api"
    })
    void parse_invalidOption_namesTheRemedy(String argument, String remedy) {
        assertThatThrownBy(() -> OperatorOptions.parse(List.of(argument)))
                .isInstanceOf(InvalidSpecException.class)
                .hasMessageContaining(remedy);
    }
}
