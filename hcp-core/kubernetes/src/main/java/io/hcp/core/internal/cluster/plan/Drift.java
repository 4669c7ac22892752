package io.hcp.core.internal.cluster.plan;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.Quantity;
import io.hcp.core.internal.cluster.form.ShortList;
import io.hcp.core.internal.cluster.view.DeploymentView;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares a live object with the fields that this library applies. Drift is an applied field with a different live
 * value, or a field that the library applied earlier and no longer wants.
 *
 * <p>Fields that others have added are ignored, except in atomic maps such as selectors. Omitted zero values and
 * reformatted quantities are not drift.
 */
public final class Drift {
    /**
     * The fields by which desired and live list items can be matched. The first field whose values are unique in both
     * lists is used.
     */
    private static final List<String> KEYS =
            List.of("name", "uid", "mountPath", "containerPort", "port", "topologyKey", "path");

    /** The names of the fields that hold a Kubernetes quantity or a map of quantities. */
    private static final Set<String> QUANTITIES = Set.of("requests", "limits", "sizeLimit");

    /**
     * The names of the maps that are compared as a whole. An extra key in such a map would change which pods or nodes
     * are selected, so it counts as drift.
     */
    private static final Set<String> WHOLE = Set.of("selector", "matchLabels", "nodeSelector");

    private static final String HOLD = "spec.minReadySeconds";

    /** No apply can change this field, so a separate step compares it. */
    private static final String VOLUME_SIZE = "spec.volumeClaimTemplates[0].spec.resources.requests.storage";

    private static final int SHOWN_PATHS = 3;

    private final List<String> paths = new ArrayList<>();

    private Drift() {}

    /**
     * Returns the paths of the fields that differ, without their values; empty if there is no drift.
     *
     * @param desired the applied fields
     */
    public static List<String> between(Map<String, Object> desired, Map<String, Object> live) {
        Drift drift = new Drift();
        drift.compareMaps("", desired, live);
        drift.findLeftovers(desired, live);
        return drift.paths;
    }

    /**
     * Like {@link #between(Map, Map)}, but fields that admission changes on every write are not drift.
     *
     * @param stored the object that would be stored if {@code desired} were applied now
     */
    public static List<String> between(
            Map<String, Object> desired, Map<String, Object> stored, Map<String, Object> live) {
        Drift drift = new Drift();
        drift.compareMaps("", AdmittedFields.of(desired, stored), live);
        drift.findLeftovers(desired, live);
        return drift.paths;
    }

    /** The hold of an upgrade counts even if a backup tool owns the field, because it would stall later rollouts. */
    private void findLeftovers(Map<String, Object> desired, Map<String, Object> live) {
        paths.addAll(RelinquishedFields.between(desired, live));
        if (!paths.contains(HOLD) && isHeld(live) && !isHeld(desired)) {
            paths.add(HOLD);
        }
    }

    private static boolean isHeld(Map<String, Object> tree) {
        return tree.get("spec") instanceof Map<?, ?> spec
                && spec.get("minReadySeconds") instanceof Number seconds
                && seconds.intValue() == DeploymentView.HOLD_SECONDS;
    }

    /**
     * Returns whether any of these field paths is in a workload's pod template, so that changing the field replaces the
     * pods.
     */
    public static boolean isRoll(List<String> paths) {
        return paths.stream().anyMatch(path -> path.startsWith("spec.template"));
    }

    /** Formats the first few paths for a message. */
    static String text(List<String> paths) {
        return "differs in " + ShortList.ofNames(paths, SHOWN_PATHS);
    }

    @SuppressWarnings("unchecked")
    private void compare(String path, Object desired, @Nullable Object live) {
        if (desired instanceof Map<?, ?> map) {
            compareMaps(
                    path,
                    (Map<String, Object>) map,
                    live instanceof Map<?, ?> found ? (Map<String, Object>) found : Map.of());
        } else if (desired instanceof List<?> list) {
            compareLists(path, (List<Object>) list, live instanceof List<?> found ? (List<Object>) found : List.of());
        } else if (live == null ? !isZero(desired) : !isSame(path, desired, live)) {
            paths.add(path);
        }
    }

    private void compareMaps(String path, Map<String, Object> desired, Map<String, Object> live) {
        desired.forEach((key, value) -> compare(path.isEmpty() ? key : path + "." + key, value, live.get(key)));
        if (isWhole(path.substring(path.lastIndexOf('.') + 1))) {
            live.keySet().stream().filter(key -> !desired.containsKey(key)).forEach(key -> paths.add(path + "." + key));
        }
    }

    /** Whether a map with this field name is compared as a whole. */
    static boolean isWhole(String name) {
        return WHOLE.contains(name);
    }

    /** The items of the desired list and of the live list, each indexed by a key field such as {@code name}. */
    record KeyedItems(Map<String, Object> desired, Map<String, Object> live) {}

    /**
     * Indexes both lists by the first field in {@link #KEYS} whose values are unique in both lists. Returns empty if
     * there is no such field.
     */
    static Optional<KeyedItems> keyed(List<Object> desired, List<Object> live) {
        return KEYS.stream()
                .filter(key -> !desired.isEmpty())
                .map(key -> new KeyedItems(keyed(desired, key), keyed(live, key)))
                .filter(items ->
                        items.desired().size() == desired.size() && items.live().size() == live.size())
                .findFirst();
    }

    private void compareLists(String path, List<Object> desired, List<Object> live) {
        Optional<KeyedItems> keyed = keyed(desired, live);
        if (keyed.isPresent()) {
            keyed.get()
                    .desired()
                    .forEach((name, item) -> compare(
                            path + "[" + name + "]", item, keyed.get().live().get(name)));
            return;
        }
        if (desired.size() != live.size()) {
            paths.add(path);
            return;
        }
        for (int i = 0; i < desired.size(); i++) {
            compare(path + "[" + i + "]", desired.get(i), live.get(i));
        }
    }

    /**
     * Indexes list items by the value of field {@code key}. The result is smaller than the list if an item lacks the
     * field or a value is repeated.
     */
    private static Map<String, Object> keyed(List<Object> items, String key) {
        Map<String, Object> keyed = new LinkedHashMap<>();
        items.stream()
                .filter(Map.class::isInstance)
                .filter(item -> ((Map<?, ?>) item).containsKey(key))
                .forEach(item -> keyed.put(String.valueOf(((Map<?, ?>) item).get(key)), item));
        return keyed;
    }

    /** Returns whether a value is false, 0 or the empty string. The API server omits such values. */
    private static boolean isZero(Object value) {
        return value.equals(false) || value.equals("") || (value instanceof Number number && isZero(number));
    }

    private static boolean isZero(Number number) {
        return new BigDecimal(number.toString()).signum() == 0;
    }

    private static boolean isSame(String path, Object desired, Object live) {
        if (desired.equals(live) || path.equals(VOLUME_SIZE)) {
            return true;
        }
        if (desired instanceof Number one && live instanceof Number other) {
            return new BigDecimal(one.toString()).compareTo(new BigDecimal(other.toString())) == 0;
        }
        return isQuantity(path)
                && amount(desired.toString())
                        .flatMap(one -> amount(live.toString()).map(other -> one.compareTo(other) == 0))
                        .orElse(false);
    }

    private static boolean isQuantity(String path) {
        Set<String> steps = new HashSet<>(List.of(path.split("\\.", -1)));
        steps.retainAll(QUANTITIES);
        return !steps.isEmpty();
    }

    /** Parses a quantity, including the suffix {@code m} of CPU amounts; empty if it is invalid. */
    private static Optional<BigDecimal> amount(String text) {
        try {
            return Optional.of(
                    text.endsWith("m")
                            ? new BigDecimal(text.substring(0, text.length() - 1)).movePointLeft(3)
                            : plainOrBytes(text));
        } catch (NumberFormatException | InvalidSpecException e) {
            return Optional.empty();
        }
    }

    private static BigDecimal plainOrBytes(String text) {
        try {
            return new BigDecimal(text);
        } catch (NumberFormatException e) {
            return new BigDecimal(Quantity.parse(text).bytes());
        }
    }
}
