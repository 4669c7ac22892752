package io.hcp.core.internal.cluster.rotation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.internal.cluster.gateway.Endpoints.HttpAnswer;
import io.hcp.core.internal.cluster.gateway.TenantConnection;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReEncryptionTest {
    private static final String GROUP = "/apis/apiregistration.k8s.io/v1";
    private static final Map<String, String> ANSWERS = Map.of(
            GROUP,
            "{\"resources\": [{\"name\": \"apiservices\", \"verbs\": [\"list\", \"patch\"]}]}",
            GROUP + "/apiservices",
            "{\"items\": [{\"metadata\": {\"name\": \"v1.\"}, \"spec\": {\"version\": \"v1\"}}]}");

    @Test
    void run_allResources_writesApiServicesToo() {
        List<String> written = new ArrayList<>();
        TenantConnection api = (method, path, body, headers) -> {
            if (method.equals("PATCH")) {
                written.add(path);
            }
            return new HttpAnswer(200, ANSWERS.getOrDefault(URI.create(path).getPath(), "{}"));
        };

        assertThat(new ReEncryption(api).run(List.of("*.*")).objects()).isOne();
        assertThat(written).containsExactly(GROUP + "/apiservices/v1.");
    }
}
