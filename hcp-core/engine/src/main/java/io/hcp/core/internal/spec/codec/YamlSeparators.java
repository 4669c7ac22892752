package io.hcp.core.internal.spec.codec;

import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.scanner.Scanner;
import org.snakeyaml.engine.v2.scanner.ScannerImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.tokens.Token;

/**
 * Rewrites the separators that {@code kubectl} accepts and the YAML parser rejects: tabs between tokens, byte order
 * marks, and JSON objects that follow each other without {@code ---}. The content of scalars stays as it is.
 */
public final class YamlSeparators {
    private static final Pattern BYTE_ORDER_MARK = Pattern.compile("(?m)^\\uFEFF");
    private static final Pattern ADJACENT_OBJECTS = Pattern.compile("}\\s*+\\{");
    private static final Pattern INDENTING_TAB = Pattern.compile("(?m)^ *+\\t");

    /** The code points of the text, which the positions of tokens count. */
    private final int[] source;

    private final StringBuilder result = new StringBuilder();
    private int position;
    private int flowDepth;
    private boolean inIndentation = true;
    private boolean afterObject;

    private YamlSeparators(String text) {
        this.source = text.codePoints().toArray();
    }

    /**
     * Returns the text with separators that the parser accepts. Tabs that indent a block stay, and remain an error.
     *
     * @throws YamlEngineException if the text is not YAML
     */
    public static String normalize(String original, LoadSettings settings) {
        String text = BYTE_ORDER_MARK.matcher(original).replaceAll("");
        if (text.indexOf('\t') < 0 && !ADJACENT_OBJECTS.matcher(text).find()) {
            return text;
        }
        try {
            // Find the tokens in a copy without tabs, in which they have the same positions.
            Scanner scanner = new ScannerImpl(settings, new StreamReader(settings, text.replace('\t', ' ')));
            YamlSeparators separators = new YamlSeparators(text);
            while (scanner.hasNext()) {
                separators.add(scanner.next());
            }
            return separators.result.toString();
        } catch (YamlEngineException e) {
            if (INDENTING_TAB.matcher(text).find()) {
                return text; // The copy has another indentation, which may have caused the error.
            }
            throw e;
        }
    }

    private void add(Token token) {
        copySeparators(token.getStartMark().map(Mark::getIndex).orElse(position));
        Token.ID id = token.getTokenId();
        if (id == Token.ID.FlowMappingStart && afterObject) {
            result.append(source[position - 1] == '\n' ? "--- " : "\n--- ");
        }
        if (id == Token.ID.FlowMappingStart || id == Token.ID.FlowSequenceStart) {
            flowDepth++;
        } else if (id == Token.ID.FlowMappingEnd || id == Token.ID.FlowSequenceEnd) {
            flowDepth--;
        }
        afterObject = id == Token.ID.FlowMappingEnd && flowDepth == 0;
        int end = token.getEndMark().map(Mark::getIndex).orElse(position);
        while (position < end) {
            copy(source[position]);
        }
    }

    private void copySeparators(int end) {
        while (position < end) {
            boolean separates = source[position] == '\t' && (flowDepth > 0 || !inIndentation);
            copy(separates ? ' ' : source[position]);
        }
    }

    private void copy(int character) {
        result.appendCodePoint(character);
        position++;
        inIndentation = character == '\n' || (inIndentation && (character == ' ' || character == '\t'));
    }
}
