package dev.lockstep.results;

import com.google.common.base.Strings;
import dev.lockstep.node.Internal;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.text.WordUtils;

/** Breaks lines at the width of a screen. */
@Internal
public final class Wrapping {

    public static final int WIDTH = 100;
    private static final int LABEL_WIDTH = 13;

    /** The label of a note, or one that is padded with spaces. */
    private static final Pattern LABEL =
            Pattern.compile("(note|warning): |(?=.{" + (LABEL_WIDTH - 1) + "} \\S)(\\S+( \\S+)?)? {2,}");

    /** A line break between the two halves of a character. */
    private static final Pattern SPLIT_PAIR = Pattern.compile("\\n(\\p{Cs})");

    private Wrapping() {}

    /** Returns a line whose text begins in the same column as that of the others. */
    public static String labelled(String label, String text) {
        return Strings.padEnd(label + " ", LABEL_WIDTH, ' ') + text;
    }

    /** Replaces line breaks and tabs, so that a user's name in a text cannot begin a line of its own. */
    public static String oneLine(String text) {
        return text.replaceAll("\\R\\s*|\\t", " ");
    }

    /** Breaks a line between words, or within one that fills a line. Later lines are indented past its label. */
    public static List<String> of(String line) {
        Matcher label = LABEL.matcher(line);
        return of(line, label.lookingAt() ? Math.min(label.end(), LABEL_WIDTH) : 2);
    }

    /** Like {@link #of(String)}, with the indentation of the later lines. */
    public static List<String> of(String line, int indent) {
        String text = oneLine(line).stripTrailing();
        if (text.length() <= WIDTH) {
            return List.of(text);
        }
        // breaking only after a word keeps the padding of the first line
        String broken = WordUtils.wrap(text.substring(indent), WIDTH - indent, "\n", true, "(?<=\\S) ");
        String body = SPLIT_PAIR.matcher(broken).replaceAll("$1\n").replaceAll("\n *", "\n" + " ".repeat(indent));
        return (text.substring(0, indent) + body).lines().toList();
    }
}
