package io.hcp.api.plan;

import io.hcp.api.error.Redaction;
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
import java.util.stream.Collectors;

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

    private static final int WIDTH = 110;
    private static final int WIDEST_PATH = 60;

    private final Plan plan;
    private final List<String> lines = new ArrayList<>();

    private PlanText(Plan plan) {
        this.plan = plan;
    }

    static String of(Plan plan) {
        PlanText text = new PlanText(plan);
        text.wrapped(text.title(), "", "  ");
        text.changes();
        text.steps();
        text.consequences();
        text.obstacles();
        if (!plan.isEmpty()) {
            text.lines.add("Digest: " + plan.digest());
        }
        return String.join("\n", text.lines);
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
        String changes = plan.changes().isEmpty() ? "" : count(plan.changes().size(), "change") + ", ";
        return what + ": " + changes + count(plan.steps().size(), "step") + "; " + touches();
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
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

    private void changes() {
        if (plan.changes().isEmpty()) {
            return;
        }
        heading("Changes:");
        int column = plan.changes().stream()
                .mapToInt(change -> change.path().length())
                .filter(length -> length <= WIDEST_PATH)
                .max()
                .orElse(WIDEST_PATH);
        for (FieldChange change : plan.changes()) {
            String start = ("  %s %-" + column + "s").formatted(sign(change), Redaction.ofValue(change.path()));
            String values = values(change, Integer.MAX_VALUE);
            if (start.length() + 2 + values.length() <= WIDTH) {
                lines.add(start + "  " + values);
            } else {
                lines.add(start.stripTrailing());
                lines.add(" ".repeat(6) + values(change, WIDTH - 6));
            }
        }
    }

    private static char sign(FieldChange change) {
        if (change.before().isEmpty()) {
            return '+';
        }
        return change.after().isEmpty() ? '-' : '~';
    }

    private static String values(FieldChange change, int room) {
        if (change.before().isEmpty() || change.after().isEmpty()) {
            return change.before()
                    .or(change::after)
                    .map(value -> cut(value, room))
                    .orElse("");
        }
        int half = (room - " -> ".length()) / 2;
        return cut(change.before().get(), half) + " -> " + cut(change.after().get(), half);
    }

    private static String cut(String value, int room) {
        String line = Redaction.ofValue(value).replace("\r", "\\r").replace("\n", "\\n");
        return line.length() <= room ? line : line.substring(0, room - 3) + "...";
    }

    private void steps() {
        if (plan.isEmpty()) {
            return;
        }
        heading("Steps:");
        List<String> ids = plan.steps().stream().map(PlanStep::id).toList();
        List<String> waits =
                plan.steps().stream().map(step -> waitsFor(step, ids)).toList();
        int digits = String.valueOf(ids.size()).length();
        String format = "  %" + digits + "d  %-" + widest(ids) + "s  %-" + widest(waits) + "s  ";
        for (int i = 0; i < ids.size(); i++) {
            String start = format.formatted(i + 1, ids.get(i), waits.get(i));
            wrapped(plan.steps().get(i).reason(), start, " ".repeat(start.length()));
        }
        lines.add("");
    }

    private static String waitsFor(PlanStep step, List<String> ids) {
        String numbers = step.after().stream()
                .map(id -> ids.indexOf(id) + 1)
                .sorted()
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        return numbers.isEmpty() ? "" : "after " + numbers;
    }

    private static int widest(List<String> texts) {
        return Math.max(1, texts.stream().mapToInt(String::length).max().orElse(1));
    }

    private void consequences() {
        if (plan.isEmpty()) {
            return;
        }
        lines.add("API: " + api());
        if (!plan.irreversible().isEmpty()) {
            lines.add("Irreversible:");
            plan.irreversible().forEach(reason -> wrapped(reason, "  ! ", "    "));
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

    private void obstacles() {
        if (plan.obstacles().isEmpty()) {
            return;
        }
        if (plan.isEmpty()) {
            lines.add("");
        }
        lines.add("Cannot be applied:");
        for (Obstacle obstacle : plan.obstacles()) {
            wrapped(obstacle.problem(), "  x ", "    ");
            wrapped("remedy: " + obstacle.remedy(), "    ", "      ");
        }
    }

    private void heading(String heading) {
        lines.add("");
        lines.add(heading);
    }

    /** Wraps text at spaces. A word that is longer than a line is not split. */
    private void wrapped(String text, String first, String further) {
        StringBuilder line = new StringBuilder(first);
        int start = line.length();
        for (String word : text.split(" ", -1)) {
            if (line.length() > start && line.length() + 1 + word.length() > WIDTH) {
                lines.add(line.toString());
                line.setLength(0);
                line.append(further);
                start = further.length();
            }
            line.append(line.length() > start ? " " : "").append(word);
        }
        lines.add(line.toString());
    }
}
