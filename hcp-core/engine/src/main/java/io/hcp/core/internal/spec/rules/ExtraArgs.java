package io.hcp.core.internal.spec.rules;

import io.hcp.api.model.Component;
import io.hcp.api.model.ComponentProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Problems;
import java.util.List;
import java.util.Optional;

/** The {@code extraArgs} of one Kubernetes component, for validation. */
public record ExtraArgs(Component component, String field, ComponentProfile profile) {
    public static ExtraArgs apiServer(TenantControlPlane tenant) {
        return new ExtraArgs(
                Component.KUBE_APISERVER, "apiServer", tenant.controlPlane().apiServer());
    }

    public static ExtraArgs controllerManager(TenantControlPlane tenant) {
        return new ExtraArgs(
                Component.KUBE_CONTROLLER_MANAGER,
                "controllerManager",
                tenant.controlPlane().controllerManager());
    }

    public static List<ExtraArgs> all(TenantControlPlane tenant) {
        return List.of(
                apiServer(tenant),
                controllerManager(tenant),
                new ExtraArgs(
                        Component.KUBE_SCHEDULER,
                        "scheduler",
                        tenant.controlPlane().scheduler()));
    }

    public Optional<String> get(String flag) {
        return Optional.ofNullable(profile.extraArgs().get(flag));
    }

    /** Returns the value of a flag for which an empty value means unset. */
    public Optional<String> nonEmpty(String flag) {
        return get(flag).filter(value -> !value.isEmpty());
    }

    /** Returns whether a boolean flag is set to false. */
    public boolean isFalse(String flag) {
        return get(flag).filter(ExtraArgs::isFalseValue).isPresent();
    }

    /** Returns whether Go reads a value as false. */
    public static boolean isFalseValue(String value) {
        return value.matches("0|f|F|false|FALSE|False");
    }

    /** Returns the field path of a flag. */
    public String path(String flag) {
        return "spec.controlPlane." + field + ".extraArgs[" + flag + "]";
    }

    public void refuse(String code, String flag, String remedy, Problems problems) {
        problems.add(code, path(flag), get(flag).orElse(""), remedy);
    }
}
