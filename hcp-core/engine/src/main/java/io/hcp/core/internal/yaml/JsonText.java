package io.hcp.core.internal.yaml;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes trees of maps and lists as JSON. This class avoids a dependency on a JSON library, which would be larger than
 * the rest of the module. There is no matching reader, because the YAML parser reads JSON.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc8259">RFC 8259</a>
 */
public final class JsonText {
    private static final String INDENT = "  ";

    private final StringBuilder text = new StringBuilder();

    private JsonText() {}

    /** Returns a tree of maps, lists, strings, numbers and booleans as indented JSON with a trailing newline. */
    public static String write(Map<String, ?> tree) {
        JsonText json = new JsonText();
        json.value(tree, "\n");
        return json.text.append('\n').toString();
    }

    private void value(@Nullable Object tree, String line) {
        switch (tree) {
            case Map<?, ?> map -> enclosed('{', map.entrySet().iterator(), '}', line);
            case List<?> list -> enclosed('[', list.iterator(), ']', line);
            case String string -> quoted(string);
            case null, default -> text.append(tree);
        }
    }

    private void enclosed(char first, Iterator<?> parts, char last, String line) {
        text.append(first);
        boolean any = parts.hasNext();
        while (parts.hasNext()) {
            text.append(line).append(INDENT);
            Object part = parts.next();
            if (part instanceof Map.Entry<?, ?> entry) {
                quoted(String.valueOf(entry.getKey()));
                text.append(": ");
                value(entry.getValue(), line + INDENT);
            } else {
                value(part, line + INDENT);
            }
            text.append(parts.hasNext() ? "," : "");
        }
        text.append(any ? line : "").append(last);
    }

    /**
     * Appends a quoted JSON string. Escapes the characters for which RFC 8259 requires it, and those that a YAML parser
     * would not read literally.
     */
    private void quoted(String string) {
        text.append('"');
        for (int i = 0; i < string.length(); i++) {
            char c = string.charAt(i);
            switch (c) {
                case '"' -> text.append("\\\"");
                case '\\' -> text.append("\\\\");
                case '\n' -> text.append("\\n");
                case '\t' -> text.append("\\t");
                default -> {
                    if (c < ' ' || (c > '~' && !Character.isLetterOrDigit(c))) {
                        text.append(String.format("\\u%04x", (int) c));
                    } else {
                        text.append(c);
                    }
                }
            }
        }
        text.append('"');
    }
}
