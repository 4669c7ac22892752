package io.hcp.core.internal.cluster.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ImageTrialObjectTest {
    private final TenantObjects objects = ClusterTenants.objects(ClusterTenants.rich("1.36.3"));
    private final PodTemplateSpec member =
            objects.etcd().statefulSet().getSpec().getTemplate();

    /** Returns the template of the trial pod for all images of {@code template}. */
    static PodTemplateSpec trial(TenantObjects objects, PodTemplateSpec template) {
        Set<String> images = template.getSpec().getContainers().stream()
                .map(Container::getImage)
                .collect(Collectors.toSet());
        return new ImageTrialObject(objects.metadata())
                .deployment(template, images, Optional.of("node-1"), ImageTrialObject.Size.SMALL)
                .getSpec()
                .getTemplate();
    }

    @Test
    void pod_forAMember_isPulledForAsTheMemberIs() {
        PodTemplateSpec trial = trial(objects, member);
        assertThat(trial.getSpec().getImagePullSecrets())
                .isEqualTo(member.getSpec().getImagePullSecrets());
        assertThat(trial.getSpec().getTolerations()).isEqualTo(member.getSpec().getTolerations());
        assertThat(trial.getSpec().getNodeSelector()).isEqualTo(member.getSpec().getNodeSelector());
        assertThat(trial.getSpec().getVolumes()).isEmpty();
        assertThat(trial.getSpec().getAffinity().toString()).contains("metadata.name", "node-1");
        assertThat(trial.getSpec().getContainers()).singleElement().satisfies(container -> {
            assertThat(container.getImagePullPolicy())
                    .isEqualTo(member.getSpec().getContainers().get(0).getImagePullPolicy());
            assertThat(container.getArgs()).containsExactly("--version");
        });
    }

    @Test
    void pod_labels_areSelectedByNothingElseOfTheTenant() {
        Map<String, String> labels = trial(objects, member).getMetadata().getLabels();
        assertThat(labels)
                .containsEntry(ObjectMetadata.TENANT_LABEL, objects.tenant().name());
        for (Map<String, String> selector : List.of(
                objects.services().etcd().getSpec().getSelector(),
                objects.services().api(objects.tenant()).getSpec().getSelector(),
                objects.etcd().budget().getSpec().getSelector().getMatchLabels(),
                objects.controlPlane().budget().getSpec().getSelector().getMatchLabels())) {
            assertThat(labels.entrySet().containsAll(selector.entrySet()))
                    .as(selector.toString())
                    .isFalse();
        }
    }
}
