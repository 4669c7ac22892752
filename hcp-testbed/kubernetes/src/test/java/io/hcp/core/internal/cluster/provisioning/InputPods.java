package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.Manifests;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.spec.codec.YamlText;
import io.hcp.testbed.cluster.RemediedPods;
import io.hcp.testbed.fake.InMemoryPods;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Base class for tests that submit a spec, written as YAML, from Java or with kubectl. */
abstract class InputPods extends RemediedPods {
    enum Client {
        JAVA,
        KUBECTL
    }

    /** Returns tenant acme with fragments of a spec. A later fragment overrides the fields of an earlier one. */
    static TenantControlPlane spec(String... fragments) {
        return spec(List.of(fragments));
    }

    static TenantControlPlane spec(List<String> fragments) {
        Object spec = Map.of("kubernetes", Map.of("version", "1.36.3"));
        for (String fragment : fragments) {
            spec = merged(spec, YamlText.readAll("{" + fragment + "}").get(0));
        }
        return Manifests.read(YamlText.write(Map.of(
                "apiVersion",
                "hcp.io/v1alpha1",
                "kind",
                "TenantControlPlane",
                "metadata",
                Map.of("name", "acme"),
                "spec",
                spec)));
    }

    private static Object merged(Object under, Object over) {
        if (under instanceof Map<?, ?> first && over instanceof Map<?, ?> second) {
            Map<Object, Object> all = new LinkedHashMap<>(first);
            second.forEach((key, value) -> all.merge(key, value, InputPods::merged));
            return all;
        }
        return over;
    }

    /** Plans a spec. With kubectl, the spec is first written to the custom resource. */
    Plan plan(Client client, TenantControlPlane spec) {
        if (client == Client.KUBECTL) {
            world.applyAsOther(described(spec));
        }
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            return client == Client.JAVA ? hcp.plan(spec) : hcp.plan("acme");
        }
    }

    /** Applies a spec, and waits until nothing is left to do. */
    void submit(Client client, TenantControlPlane spec) {
        if (client == Client.JAVA) {
            apply(spec);
        } else {
            world.applyAsOther(described(spec));
            reconcile();
        }
        with(hcp -> assertThat(hcp.plan("acme").steps()).isEmpty());
    }

    /** Returns the message with which a spec is refused. */
    String refusal(Client client, TenantControlPlane spec) {
        InvalidSpecException refusal = catchThrowableOfType(InvalidSpecException.class, () -> plan(client, spec));
        assertThat(refusal).isNotNull();
        return String.valueOf(refusal.getMessage());
    }

    /** Returns the stored spec, with the assigned values. */
    TenantControlPlane stored() {
        return new TenantResource(object(OWN)).spec();
    }
}
