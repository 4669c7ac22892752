package io.hcp.core.internal.spec.rules.component;

import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.rules.Rule;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates the environment variables of the components. */
public final class EnvironmentRules {

    public static final List<Rule> ALL = List.of(EnvironmentRules::variables);

    private static final String ETCD = "spec.dataStore.etcd";
    private static final String KINE = "spec.controlPlane.kine";

    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]{0,127}");

    /** etcd and kine read their flags from these variables. */
    private static final Map<String, String> FLAG_PREFIXES = Map.of(ETCD, "ETCD_", KINE, "KINE_");

    /** Go's runtime ends the process for a malformed GOMEMLIMIT, and silently ignores the other two. An empty value means its default. */
    private static final Map<String, Format> FORMATS = Map.of(
            "GOMEMLIMIT",
                    new Format(
                            EnvironmentRules::isMemoryLimit,
                            "use a whole number with B, KiB, MiB, GiB or TiB, such as 1GiB, below 8388608TiB, or off"),
            "GOGC",
                    new Format(
                            value -> value.matches("off|-?\\d{1,9}"),
                            "use a percentage without a unit, such as 200, or off"),
            "GOMAXPROCS", new Format(value -> value.matches("[1-9]\\d{0,8}"), "use a whole number of at least 1"));

    /** The pod template or its probes depend on these variables. */
    private static final Pattern MANAGED = Pattern.compile("POD_NAME|FOUNDERS|PATH|LD_.*");

    private static final Pattern BYTES = Pattern.compile("(\\d+)(?:B|([KMGT])iB)?");

    private record Format(Predicate<String> accepts, String remedy) {}

    private EnvironmentRules() {}

    private static void variables(TenantControlPlane tenant, Problems problems) {
        ControlPlaneProfile profile = tenant.controlPlane();
        check("spec.controlPlane.apiServer", profile.apiServer().env(), problems);
        check("spec.controlPlane.controllerManager", profile.controllerManager().env(), problems);
        check("spec.controlPlane.scheduler", profile.scheduler().env(), problems);
        check(KINE, profile.kine().env(), problems);
        check(
                "spec.controlPlane.konnectivityServer",
                profile.konnectivityServer().env(),
                problems);
        check(ETCD, tenant.dataStore().etcd().env(), problems);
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
            } else if (FLAG_PREFIXES.containsKey(component) && name.startsWith(FLAG_PREFIXES.get(component))) {
                problems.add(
                        "VariableManaged", path, name, "leave it out, and set flags in " + component + ".extraArgs");
            } else if (component.equals(KINE) && name.startsWith("PG")) {
                problems.add(
                        "VariableManaged", path, name, "leave it out: the DataStore has kine's connection settings");
            } else if (MANAGED.matcher(name).matches()) {
                problems.add("VariableManaged", path, name, "leave it out: hcp depends on this variable");
            } else if (value.contains("\0")) {
                problems.add("VariableValueInvalid", path, name, "use a value without NUL characters");
            } else if (FORMATS.containsKey(name)
                    && !value.isEmpty()
                    && !FORMATS.get(name).accepts().test(value)) {
                problems.add(
                        "VariableValueInvalid", path, value, FORMATS.get(name).remedy());
            }
        });
    }

    /** Go stores the limit in a signed 64-bit number of bytes. */
    private static boolean isMemoryLimit(String value) {
        Matcher bytes = BYTES.matcher(value);
        if (!bytes.matches()) {
            return value.equals("off");
        }
        int shift = bytes.group(2) == null ? 0 : 10 * ("KMGT".indexOf(bytes.group(2)) + 1);
        return new BigInteger(bytes.group(1)).shiftLeft(shift).bitLength() < Long.SIZE;
    }
}
