package io.hcp.api.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.InvalidSpecException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnvironmentProxyTest {
    private static String proxy(Map<String, String> environment, String url) {
        Proxy chosen = new EnvironmentProxy(environment).select(URI.create(url)).get(0);
        return chosen.address() instanceof InetSocketAddress address
                ? address.getHostString() + ":" + address.getPort()
                : "direct";
    }

    @Test
    void select_bothVariables_followsTheScheme() {
        Map<String, String> both = Map.of("HTTPS_PROXY", "http://secure:3128", "http_proxy", "plain");

        assertThat(proxy(both, "https://objects.example.com")).isEqualTo("secure:3128");
        assertThat(proxy(both, "http://objects.example.com")).isEqualTo("plain:80");
        assertThat(proxy(Map.of("HTTP_PROXY", "plain"), "https://objects.example.com"))
                .isEqualTo("direct");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            example.com          | https://objects.example.com      | direct
            a.org, .example.com  | https://objects.example.com      | direct
            *.example.com        | https://Objects.Example.com      | direct
            *                    | https://objects.example.com      | direct
            objects:9000         | https://objects:9000             | direct
            10.0.0.0/8           | https://10.1.2.3:9000            | direct
            fd00::/8             | https://[fd00::1]:9000           | direct
            a.org                | https://127.0.0.1:9000           | direct
            ample.com            | https://objects.example.com      | proxy:3128
            10.0.0.0/8,1/x       | https://192.0.2.1                | proxy:3128
            ,                    | https://objects.example.com      | proxy:3128
            """)
    void select_noProxy_exemptsDomainsAndRanges(String noProxy, String url, String expected) {
        assertThat(proxy(Map.of("HTTPS_PROXY", "proxy:3128", "NO_PROXY", noProxy), url))
                .isEqualTo(expected);
    }

    @Test
    void select_malformedVariable_isRefusedWithoutItsPassword() {
        assertThatThrownBy(() -> proxy(Map.of("HTTPS_PROXY", "http://jane:pass word@proxy"), "https://example.com"))
                .isInstanceOf(InvalidSpecException.class)
                .hasMessageContaining("HTTPS_PROXY")
                .hasMessageNotContaining("word")
                .hasNoCause();
    }
}
