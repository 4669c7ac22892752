package io.hcp.core.internal.cluster.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeViewTest {

    @ParameterizedTest
    @CsvSource({
        "kubernetes.io/hostname, gone, true",
        "topology.topolvm.io/node, gone, true",
        "openebs.io/nodename, gone, true",
        "kubernetes.io/hostname, here, false",
        "topology.kubernetes.io/zone, gone, false",
        "example.com/rack, gone, false"
    })
    void isStranded_onlyIfTiedToAMissingNode(String key, String value, boolean stranded) {
        Map<String, Object> rule = Map.of("key", key, "operator", "In", "values", List.of(value));
        ClusterObject volume = ClusterObject.named(Kind.VOLUME, "", "disk")
                .with(
                        List.of(Map.of("matchExpressions", List.of(rule))),
                        "spec",
                        "nodeAffinity",
                        "required",
                        "nodeSelectorTerms");
        ClusterObject node = ClusterObject.named(Kind.NODE, "", "here").with(Map.of(key, "here"), "metadata", "labels");

        assertThat(new VolumeView(volume).isStranded(List.of(new NodeView(node))))
                .isEqualTo(stranded);
    }

    @Test
    void isStranded_withoutNodeAffinity_isFalse() {
        assertThat(new VolumeView(ClusterObject.named(Kind.VOLUME, "", "disk")).isStranded(List.of()))
                .isFalse();
    }
}
