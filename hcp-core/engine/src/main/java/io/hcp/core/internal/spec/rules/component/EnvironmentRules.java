package io.hcp.core.internal.spec.rules.component;

import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.rules.Rule;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Validates the environment variables of the components. */
public final class EnvironmentRules {

    public static final List<Rule> ALL = List.of(EnvironmentRules::variables);

    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]{0,127}");

    /** etcd and kine read their flags from these variables, and kine's driver its connection settings. */
    private static final Pattern FLAGS = Pattern.compile("ETCD_.*|KINE_.*|PG.*");

    /** The pod template or its probes depend on these variables. */
    private static final Pattern MANAGED = Pattern.compile("POD_NAME|FOUNDERS|PATH|LD_.*");

    private EnvironmentRules() {}

    private static void variables(TenantControlPlane tenant, Problems problems) {
        ControlPlaneProfile profile = tenant.controlPlane();
        check("spec.controlPlane.apiServer", profile.apiServer().env(), problems);
        check("spec.controlPlane.controllerManager", profile.controllerManager().env(), problems);
        check("spec.controlPlane.scheduler", profile.scheduler().env(), problems);
        check("spec.controlPlane.kine", profile.kine().env(), problems);
        check(
                "spec.controlPlane.konnectivityServer",
                profile.konnectivityServer().env(),
                problems);
        check("spec.dataStore.etcd", tenant.dataStore().etcd().env(), problems);
    }

    private static void check(String component, Map<String, String> variables, Problems problems) {
        new TreeMap<>(variables).forEach((name, value) -> {
            String path = component + ".env[" + name + "]";
            if (!NAME.matcher(name).matches()) {
                problems.add(
                        "VariableNameInvalid",
                        path,
                        name,
                        "use letters, digits and underscores, and do not start with a digit");
            } else if (FLAGS.matcher(name).matches()) {
                problems.add(
                        "VariableManaged", path, name, "leave it out, and set flags in " + component + ".extraArgs");
            } else if (MANAGED.matcher(name).matches()) {
                problems.add("VariableManaged", path, name, "leave it out: hcp depends on this variable");
            } else if (value.contains("\0")) {
                problems.add("VariableValueInvalid", path, name, "use a value without NUL characters");
            }
        });
    }
}
