package io.hcp.pki;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.pki.internal.DamagedException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file that records whether each generation (version) of a CA or key is signing, trusted or withdrawn. It has one
 * line {@code NUMBER STAGE} per generation. The first rotation creates the file; without the file, generation 1 signs.
 *
 * <p>A generation counts only once this file gives it a stage. While the key files of a new generation are being
 * written, the generation is listed as {@code preparing}, so that files left by a crash can be recognized. A key file
 * that is not listed at all means that this file was lost or is outdated, which is reported as an error.
 */
final class StageFile {
    private static final String PREPARING = "preparing";
    private static final Pattern LINE = Pattern.compile("([1-9]\\d{0,8}) (.*)");

    private final PkiTexts texts;
    private final String path;

    StageFile(PkiTexts texts, String path) {
        this.texts = texts;
        this.path = path;
    }

    /**
     * The parsed contents of the file.
     *
     * @param stages the stage of each generation, by its number
     * @param preparing whether incomplete files of the next generation may exist
     */
    record Content(SortedMap<Integer, Stage> stages, boolean preparing) {
        Content {
            stages = Collections.unmodifiableSortedMap(new TreeMap<>(stages));
        }

        /** Returns the number of the generation that would be added next. */
        int next() {
            return stages.lastKey() + 1;
        }

        String text() {
            StringBuilder text = new StringBuilder("# Stages of the generations: signing, trusted or withdrawn.\n");
            stages.forEach((number, stage) ->
                    text.append(number).append(' ').append(stage).append('\n'));
            if (preparing) {
                text.append(next()).append(' ').append(PREPARING).append('\n');
            }
            return text.toString();
        }
    }

    Content read() {
        Optional<String> text = texts.read(path);
        if (text.isEmpty()) {
            return new Content(new TreeMap<>(Map.of(1, Stage.SIGNING)), false);
        }
        try {
            return parse(text.get().lines().toList());
        } catch (DamagedException e) {
            throw e.in(texts.place(path), remedy());
        }
    }

    /** Returns the exception for a CA or key whose private key file exists, but which the stage file does not list. */
    HcpException stageMissing(String unlisted) {
        return new HcpException(
                ErrorKind.PKI_DAMAGED,
                texts.place(path) + " is missing or outdated: it does not list " + texts.place(unlisted),
                remedy());
    }

    private String remedy() {
        return "restore " + texts.place(path) + " from a backup; it records which CA or key is used for signing";
    }

    private static Content parse(List<String> lines) throws DamagedException {
        SortedMap<Integer, Stage> stages = new TreeMap<>();
        boolean preparing = false;
        for (String line : lines) {
            if (line.startsWith("#")) {
                continue;
            }
            Matcher parts = LINE.matcher(line);
            int number = parts.matches() ? Integer.parseInt(parts.group(1)) : 0;
            if (preparing || !follows(number, stages)) {
                throw unreadable();
            }
            if (parts.group(2).equals(PREPARING)) {
                preparing = true;
            } else {
                stages.put(number, stage(parts.group(2)));
            }
        }
        if (stages.values().stream().filter(stage -> stage == Stage.SIGNING).count() != 1) {
            throw unreadable();
        }
        return new Content(stages, preparing);
    }

    /**
     * The numbers start at 1 and ascend by one. Only old generations that follow a withdrawn first one may be omitted.
     */
    private static boolean follows(int number, SortedMap<Integer, Stage> stages) {
        int next = stages.isEmpty() ? 1 : stages.lastKey() + 1;
        return number == next || (number > next && stages.equals(Map.of(1, Stage.WITHDRAWN)));
    }

    private static Stage stage(String name) throws DamagedException {
        for (Stage stage : Stage.values()) {
            if (stage.toString().equals(name)) {
                return stage;
            }
        }
        throw unreadable();
    }

    private static DamagedException unreadable() {
        return new DamagedException(
                "is not a valid list of key versions (generations) with exactly one marked as signing");
    }
}
