package dev.lockstep.report;

import com.google.common.base.Strings;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Breaks lines at the width of a screen. */
final class Wrapping {

    static final int WIDTH = 100;
    private static final int LABEL_WIDTH = 13;

    /** The label of a note, or one that is padded with spaces. */
    private static final Pattern LABEL =
            Pattern.compile("(note|warning): |(?=.{" + (LABEL_WIDTH - 1) + "} \\S)(\\S+( \\S+)?)? {2,}");

    private Wrapping() {}

    /** Returns a line whose text begins in the same column as that of the others. */
    static String labelled(String label, String text) {
        return Strings.padEnd(label + " ", LABEL_WIDTH, ' ') + text;
    }

    /** Replaces line breaks and tabs, so that a user's name in a text cannot begin a line of its own. */
    static String oneLine(String text) {
        return text.replaceAll("\\R\\s*|\\t", " ");
    }

    /** Breaks a line between words, or within one that fills a line. Later lines are indented past its label. */
    static List<String> of(String line) {
        Matcher label = LABEL.matcher(line);
        return of(line, label.lookingAt() ? Math.min(label.end(), LABEL_WIDTH) : 2);
    }

    /** Like {@link #of(String)}, with the indentation of the later lines. */
    static List<String> of(String line, int indent) {
        List<String> lines = new ArrayList<>();
        String rest = oneLine(line).stripTrailing();
        while (rest.length() > WIDTH) {
            int space = rest.lastIndexOf(' ', WIDTH);
            int end = space > LABEL_WIDTH ? space : WIDTH - (Character.isLowSurrogate(rest.charAt(WIDTH)) ? 1 : 0);
            lines.add(rest.substring(0, end).stripTrailing());
            rest = " ".repeat(indent) + rest.substring(end).stripLeading();
        }
        lines.add(rest);
        return lines;
    }
}
