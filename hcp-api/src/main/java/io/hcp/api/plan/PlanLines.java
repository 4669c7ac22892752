package io.hcp.api.plan;

import io.hcp.api.error.Redaction;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Collects the sections that the text of every kind of plan has. Long values are truncated. */
final class PlanLines {
    private static final int WIDTH = 110;
    private static final int WIDEST_PATH = 60;

    private final List<String> lines = new ArrayList<>();
    private boolean hasSteps;

    void add(String line) {
        lines.add(line);
    }

    void irreversible(List<String> reasons) {
        if (!reasons.isEmpty()) {
            lines.add("Irreversible:");
            reasons.forEach(reason -> wrapped(reason, "  ! ", "    "));
        }
    }

    static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    void changes(List<FieldChange> changes) {
        if (changes.isEmpty()) {
            return;
        }
        heading("Changes:");
        int column = changes.stream()
                .mapToInt(change -> change.path().length())
                .filter(length -> length <= WIDEST_PATH)
                .max()
                .orElse(WIDEST_PATH);
        for (FieldChange change : changes) {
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

    void steps(List<PlanStep> steps) {
        if (steps.isEmpty()) {
            return;
        }
        hasSteps = true;
        heading("Steps:");
        List<String> ids = steps.stream().map(PlanStep::id).toList();
        List<String> waits = steps.stream().map(step -> waitsFor(step, ids)).toList();
        int digits = String.valueOf(ids.size()).length();
        String format = "  %" + digits + "d  %-" + widest(ids) + "s  %-" + widest(waits) + "s  ";
        for (int i = 0; i < ids.size(); i++) {
            String start = format.formatted(i + 1, ids.get(i), waits.get(i));
            wrapped(steps.get(i).reason(), start, " ".repeat(start.length()));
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

    void obstacles(List<Obstacle> obstacles) {
        if (obstacles.isEmpty()) {
            return;
        }
        if (!hasSteps) {
            lines.add("");
        }
        lines.add("Cannot be applied:");
        for (Obstacle obstacle : obstacles) {
            wrapped(obstacle.problem(), "  x ", "    ");
            wrapped("remedy: " + obstacle.remedy(), "    ", "      ");
        }
    }

    private void heading(String heading) {
        lines.add("");
        lines.add(heading);
    }

    /** Wraps text at spaces. A word that is longer than a line is not split. */
    void wrapped(String text, String first, String further) {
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

    @Override
    public String toString() {
        return String.join("\n", lines);
    }
}
