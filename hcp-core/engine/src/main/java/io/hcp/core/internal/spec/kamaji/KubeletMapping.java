package io.hcp.core.internal.spec.kamaji;

/** Converts the configuration of kubelets. */
final class KubeletMapping {
    private static final String KUBELET = "spec.kubernetes.kubelet.";

    private KubeletMapping() {}

    static void apply(Translation translation) {
        String meaning = "The configuration that kubelets get when they join cannot be changed.";
        String remedy = "Patch it on the nodes, with kubeadm join --patches.";
        new Gap(KUBELET + "cgroupfs", meaning, remedy).unless("systemd").apply(translation);
        new Gap(KUBELET + "configurationJSONPatches", meaning, remedy).apply(translation);
    }
}
