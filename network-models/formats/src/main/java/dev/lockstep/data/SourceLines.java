package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Maps error messages about fields to source line numbers. */
@Internal
public final class SourceLines {

    private static final Pattern FIELD =
            Pattern.compile("[\\w-]+(?:\\[\\d+]|\\.[\\w-]+)*|(?:\\[\\d+])(?:\\[\\d+]|\\.[\\w-]+)*");

    private SourceLines() {}

    /**
     * Prefixes a message that starts with a field path with its line number, as in
     * {@code line 7: network.loss=2 must ...}. A missing field uses the line of its parent, and an absent field of a
     * list item uses the line of the item. The message is unchanged if the path does not occur in the input.
     *
     * @param text well-formed YAML or JSON
     */
    public static String locate(String text, String message) {
        Matcher field = FIELD.matcher(message);
        if (!field.lookingAt()) {
            return message;
        }
        Map<String, Integer> lines = lines(text);
        boolean isMissing = message.startsWith(" is missing", field.end());
        for (String path = field.group(); !path.isEmpty(); path = parent(path)) {
            Integer line = lines.get(path);
            if (line != null) {
                return "line " + line + ": " + message;
            }
            if (!isMissing && path.indexOf('[') < 0) {
                // The value is a default, so it has no source line.
                return message;
            }
        }
        return message;
    }

    private static Map<String, Integer> lines(String text) {
        Map<String, Integer> lines = new LinkedHashMap<>();
        try {
            YamlTree.locate(text, lines);
        } catch (InvalidInputException noYaml) {
            lines.clear();
            try {
                JsonText.locate(text, lines);
            } catch (InvalidInputException neither) {
                // The syntax error is reported separately, so this message needs no line.
                lines.clear();
            }
        }
        return lines;
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, Math.max(path.lastIndexOf('.'), path.lastIndexOf('['))));
    }
}
