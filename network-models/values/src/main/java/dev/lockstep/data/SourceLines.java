package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the lines of a text that messages about its fields are about. */
@Internal
public final class SourceLines {

    private static final Pattern FIELD =
            Pattern.compile("[\\w-]+(?:\\[\\d+]|\\.[\\w-]+)*|(?:\\[\\d+])(?:\\[\\d+]|\\.[\\w-]+)*");

    private SourceLines() {}

    /**
     * Puts the line in front of a message that begins with a field, such as {@code network.loss=2 must ...}: {@code line 7:
     * network.loss=2 must ...}. A field that is missing gets the line of what should have it, and one of an item that of the
     * item. The message stays as it is if it is about nothing that the text has.
     *
     * @param text YAML or JSON that can be read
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
                // the value is a default, which stands nowhere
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
                // then there is another message to tell, and this one needs no line
                lines.clear();
            }
        }
        return lines;
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, Math.max(path.lastIndexOf('.'), path.lastIndexOf('['))));
    }
}
