package io.hcp.api.plan;

import io.hcp.api.model.Component;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Formats a plan for review in a terminal. Long values are truncated; nothing else is omitted. */
final class PlanText {
    /**
     * The names by which a step can refer to the API server. A step names either kube-apiserver itself or the whole
     * control plane.
     */
    private static final Set<String> SERVING = Set.of(Component.KUBE_APISERVER.toString(), "control plane");

    /** The ID prefix of the upgrade steps, which replace the control plane pods one at a time. */
    private static final String UPGRADE = "upgrade to ";

    /**
     * The IDs of the steps that move the API server's Service between Kamaji's pods and this library's pods. The target
     * pods are already serving, so the API stays available.
     */
    private static final Set<String> SWITCHING = Set.of("switch Service", "restore Service");

    /** The number of components in a full control plane: etcd or kine, API server, controller manager and scheduler. */
    private static final int EVERY = 4;

    private final Plan plan;

    private PlanText(Plan plan) {
        this.plan = plan;
    }

    static String of(Plan plan) {
        PlanText text = new PlanText(plan);
        PlanLines lines = new PlanLines();
        lines.wrapped(text.title(), "", "  ");
        lines.changes(plan.changes());
        lines.steps(plan.steps());
        if (!plan.isEmpty()) {
            lines.add("API: " + text.api());
        }
        lines.irreversible(plan.irreversible());
        lines.obstacles(plan.obstacles());
        if (!plan.isEmpty()) {
            lines.add("Digest: " + plan.digest());
        }
        return lines.toString();
    }

    private String title() {
        String version = ", Kubernetes " + plan.wanted().kubernetesVersion();
        String name = "tenant \"" + plan.wanted().name() + "\"";
        String what = switch (plan.kind()) {
            case APPLY -> (plan.createsTenant() ? "Plan to create " : "Plan for ") + name + version;
            case RECONCILE -> "Plan to reconcile " + name + version;
            case RESTORE -> "Plan to restore " + name + version;
            case DELETE -> "Plan to delete " + name;
        };
        if (plan.isEmpty()) {
            return what + ": nothing to do";
        }
        String changes =
                plan.changes().isEmpty() ? "" : PlanLines.count(plan.changes().size(), "change") + ", ";
        return what + ": " + changes + PlanLines.count(plan.steps().size(), "step") + "; " + touches();
    }

    /** Summarises the effect on the components. A component that is both stopped and started is shown as restarted. */
    private String touches() {
        Set<String> stopped = touched("stop ");
        Set<String> started = touched("start ");
        Set<String> restarted = new LinkedHashSet<>(stopped);
        restarted.retainAll(started);
        stopped.removeAll(restarted);
        started.removeAll(restarted);
        List<String> parts = new ArrayList<>();
        addNames(parts, "restarts ", restarted);
        addNames(parts, "rolls ", rolled());
        addNames(parts, "stops ", stopped);
        addNames(parts, "starts ", started);
        return parts.isEmpty() ? "touches no component" : String.join("; ", parts);
    }

    private Set<String> rolled() {
        Set<String> rolled = touched("roll ");
        if (plan.steps().stream().anyMatch(step -> step.id().startsWith(UPGRADE))) {
            rolled.add("control plane");
        }
        return rolled;
    }

    /**
     * Returns the names of the components that the plan applies {@code verb} to, for example "stop ". A step matches if
     * its ID starts with the verb. For a step without a component, the rest of its ID is used as the name, without a
     * remark in parentheses.
     */
    private Set<String> touched(String verb) {
        Set<String> found = new LinkedHashSet<>();
        plan.steps().stream()
                .filter(step -> step.id().startsWith(verb))
                .sorted(Comparator.comparing(
                        step -> step.component().map(Component::ordinal).orElse(0)))
                .forEach(step -> found.add(step.component()
                        .map(Component::toString)
                        .orElse(step.id().substring(verb.length()).replaceFirst(" \\(.*\\)$", ""))));
        return found;
    }

    private static void addNames(List<String> parts, String verb, Set<String> names) {
        if (names.size() == EVERY) {
            parts.add(verb + "every component");
        } else if (!names.isEmpty()) {
            parts.add(verb + String.join(", ", names));
        }
    }

    private String api() {
        if (plan.steps().stream().map(PlanStep::id).anyMatch(SWITCHING::contains)) {
            return "stays available; open connections are closed once";
        }
        if (plan.kind() == PlanKind.DELETE) {
            return serving("stop ").isPresent() ? "shuts down" : "already unavailable";
        }
        if (!plan.apiGap().isZero()) {
            return "unavailable for up to " + seconds(plan.apiGap());
        }
        return serving("start ")
                .map(name -> "available once " + name + " has started")
                .orElse("stays available");
    }

    /**
     * Returns "kube-apiserver" or "control plane" if the plan applies {@code verb}, for example "stop ", to that
     * target. Returns empty if it applies the verb to neither.
     */
    private Optional<String> serving(String verb) {
        return touched(verb).stream().filter(SERVING::contains).findFirst();
    }

    /** Formats a duration, rounded up: to tenths of a second below one minute, and to whole seconds otherwise. */
    private static String seconds(Duration duration) {
        BigDecimal exact = BigDecimal.valueOf(duration.toSeconds()).add(BigDecimal.valueOf(duration.toNanosPart(), 9));
        if (exact.compareTo(BigDecimal.valueOf(60)) < 0) {
            return exact.setScale(1, RoundingMode.CEILING).stripTrailingZeros().toPlainString() + "s";
        }
        long whole = exact.setScale(0, RoundingMode.CEILING).longValueExact();
        return whole / 60 + "m" + whole % 60 + "s";
    }
}
