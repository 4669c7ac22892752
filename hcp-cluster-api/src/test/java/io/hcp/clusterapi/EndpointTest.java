package io.hcp.clusterapi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointTest {
    @ParameterizedTest
    @CsvSource({
        "https://192.0.2.7:6443, 192.0.2.7, 6443",
        "https://[2001:db8::7]:6443, 2001:db8::7, 6443",
        "https://api.example, api.example, 443"
    })
    void parse_urlOfATenant_givesHostAndPort(String url, String host, int port) {
        assertThat(Endpoint.parse(url)).isEqualTo(new Endpoint(host, port));
    }
}
