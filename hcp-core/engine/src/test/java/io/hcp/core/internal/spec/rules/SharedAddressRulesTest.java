package io.hcp.core.internal.spec.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.Problem;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.ClusterDefaults;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.core.internal.spec.form.TenantSchema;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedAddressRulesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hostname: a.example, gateway: {name: g}                         |
            hostname: a.example, ownRoutes: true, port: 8443                |
            address: 192.0.2.1, sharesAddress: true                         |
            gateway: {name: g}                                              | Required
            hostname: a, ownRoutes: true                                    | HostnameInvalid
            hostname: a--pods.example, ownRoutes: true                      | HostnameInvalid
            hostname: a.example, ownRoutes: true, exposure: LoadBalancer    | NotWithRoutes
            hostname: a.example, ownRoutes: true, address: 192.0.2.1        | NotWithRoutes
            hostname: a.example, ownRoutes: true, sharesAddress: true       | NotWithRoutes
            hostname: a.example, ownRoutes: true, gateway: {name: g}        | NotWithRoutes
            sharesAddress: true                                             | Required
            address: 192.0.2.1, sharesAddress: true, exposure: NodePort     | LoadBalancerOnly
            address: 192.0.2.1, sharesAddress: true, externalTrafficPolicy: Local | NotWithSharedAddress
            """)
    void network_atASharedAddress_hasTheExpectedProblem(String network, @Nullable String code) {
        TenantControlPlane spec = Documents.read(TenantSchema.TENANT, """
                apiVersion: hcp.io/v1alpha1
                kind: TenantControlPlane
                metadata: {name: acme}
                spec: {kubernetes: {version: 1.36.3}, networkProfile: {%s}}
                """.formatted(network));

        assertThat(SpecValidator.problems(ClusterDefaults.resolve(spec, Optional.empty()), ClusterRules.ALL))
                .extracting(Problem::code)
                .isEqualTo(Stream.ofNullable(code).toList());
    }
}
