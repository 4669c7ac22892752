package com.example.tenants;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.OperatorClient;
import io.hcp.spring.test.AutoConfigureFakeCluster;
import io.hcp.testbed.fake.FakeCluster;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

@SpringBootTest
@AutoConfigureMockMvc
@AutoConfigureFakeCluster
class TenantsTest {
    @Autowired
    FakeCluster cluster;

    @Autowired
    OperatorClient client;

    @Autowired
    MockMvcTester mvc;

    @Test
    void order_isFollowedUntilItsDeletion() throws Exception {
        MockHttpServletResponse stream = mvc.get().uri("/tenants").asyncExchange().getResponse();

        assertThat(order("acme", "1.36.3")).hasStatus(202);
        assertThat(lastEvent(stream)).contains("\"name\":\"acme\"", "\"ready\":true", "\"version\":\"1.36.3\"");
        assertThat(mvc.post().uri("/tenants/acme/kubeconfigs"))
                .bodyJson()
                .extractingPath("$.value")
                .asString()
                .contains("token:");

        cluster.namespace("tenants").breakPods("acme");
        assertThat(lastEvent(stream)).contains("\"ready\":false");

        assertThat(mvc.delete().uri("/tenants/acme")).hasStatus(202);
        assertThat(lastEvent(stream)).contains("\"type\":\"DELETED\"");
    }

    @Test
    void badOrder_namesTheField() {
        assertThat(order("acme", "latest"))
                .hasStatus(400)
                .bodyJson()
                .extractingPath("$.problems[0].path")
                .isEqualTo("spec.kubernetes.version");
    }

    @Test
    void tenant_thatWasNotOrderedOnThePage_isNotFound() {
        client.create(TenantControlPlane.builder().name("internal").kubernetesVersion("1.36.3").build());

        assertThat(mvc.delete().uri("/tenants/internal")).hasStatus(404);
        assertThat(mvc.post().uri("/tenants/internal/kubeconfigs")).hasStatus(404);
    }

    @Test
    void order_duringAnOutage_isUnavailable() {
        cluster.setApiAvailable(false);
        try {
            assertThat(order("globex", "1.36.3")).hasStatus(503);
        } finally {
            cluster.setApiAvailable(true);
        }
    }

    /** Lets the simulated operator work, and returns the event that the browser has received last. */
    private String lastEvent(MockHttpServletResponse stream) throws Exception {
        cluster.settle();
        String events = stream.getContentAsString();
        return events.substring(events.lastIndexOf("data:"));
    }

    private MockMvcTester.MockMvcRequestBuilder order(String name, String version) {
        return mvc.post()
                .uri("/tenants")
                .contentType(MediaType.APPLICATION_JSON)
                .content("{\"name\": \"%s\", \"version\": \"%s\"}".formatted(name, version));
    }
}
