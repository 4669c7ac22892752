package io.hcp.core.internal.cluster.adoption;

import static io.hcp.testbed.cluster.KamajiWorld.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.testbed.cluster.KamajiWorld;
import io.hcp.testbed.fake.Crashed;
import io.hcp.testbed.fake.FakeUnderCluster;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class KamajiRoutesTest {
    private final KamajiWorld kamaji = new KamajiWorld();

    static Stream<KamajiRoute> routes() {
        return Stream.of(new KamajiRoute("ingress", Kind.INGRESS), new KamajiRoute("gateway", Kind.TLS_ROUTE));
    }

    @ParameterizedTest
    @MethodSource("routes")
    void confirm_routeToALoadBalancer_keepsTheRouteAndItsName(KamajiRoute route) {
        ClusterObject before = kamaji.addRoute(route.field(), route.kind());

        kamaji.adopt();
        kamaji.on(hcp -> {
            hcp.adoptions().confirm("acme").await(LIMIT);
            hcp.reconcile("acme").await(LIMIT);
            assertThat(hcp.get("acme").orElseThrow().spec().networkProfile().certSans())
                    .contains("acme.example.com");
        });

        kamaji.assertIsConfirmed();
        assertThat(kamaji.object(before.id()).uid()).isEqualTo(before.uid());
        assertThat(kamaji.object(before.id()).object("spec")).isEqualTo(before.object("spec"));
    }

    @ParameterizedTest
    @MethodSource("routes")
    void handBack_route_staysKamajis(KamajiRoute route) {
        ClusterObject before = kamaji.addRoute(route.field(), route.kind());

        kamaji.adopt();
        kamaji.on(hcp -> hcp.adoptions().handBack("acme").await(LIMIT));

        assertThat(kamaji.object(before.id())).isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource("routes")
    @Tag("remedy")
    void start_routeWithoutALoadBalancer_isRefusedUntilThereIsOne(KamajiRoute route) {
        kamaji.addRoute(route.field(), route.kind());
        ClusterObject service = kamaji.object("Service acme");
        kamaji.world.restore(List.of(service.with("NodePort", "spec", "type")));

        assertThatThrownBy(kamaji::adopt).hasMessageContaining("set serviceType LoadBalancer");

        kamaji.world.restore(List.of(service));
        kamaji.adopt();
        kamaji.assertIsAdopted();
    }

    @ParameterizedTest
    @MethodSource("routes")
    @Tag("remedy")
    void resume_routeWasDeletedAfterThePlan_isRefusedUntilItIsBack(KamajiRoute route) {
        ClusterObject created = kamaji.addRoute(route.field(), route.kind());
        FakeUnderCluster victim = kamaji.world.open().crashAt(1, true);
        assertThatThrownBy(() -> kamaji.on(
                        victim, hcp -> hcp.adoptions().start(KamajiWorld.ACME).await(LIMIT)))
                .isInstanceOfAny(HcpException.class, Crashed.class);
        kamaji.world.destroy(created.id());

        assertThatThrownBy(kamaji::adopt).hasMessageContaining("has no " + route.kind() + " of version");

        kamaji.world.restore(List.of(created));
        kamaji.adopt();
        kamaji.assertIsAdopted();
    }
}
