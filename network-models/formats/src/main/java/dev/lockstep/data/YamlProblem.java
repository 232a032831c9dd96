package dev.lockstep.data;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/** Formats a YAML syntax error as a single line. */
final class YamlProblem {

    private static final String FENCE = "```";
    private static final Pattern NON_BREAKING_SPACE = Pattern.compile(":[\\p{Z}&&[^ ]]");

    private YamlProblem() {}

    static String of(MarkedYAMLException error, String text) {
        Mark mark = error.getProblemMark();
        String context = error.getContext();
        String reason = (context == null ? "" : context + ", ") + error.getProblem();
        if (mark == null) {
            return reason;
        }
        String where = "line " + (mark.getLine() + 1) + ", column " + (mark.getColumn() + 1) + ": ";
        String line = text.lines().skip(mark.getLine()).findFirst().orElse("");
        String indentation =
                line.substring(0, line.length() - line.stripLeading().length());
        if (indentation.indexOf('\t') >= 0) {
            return where + "the line is indented with a tab, but YAML allows only spaces";
        }
        if (line.startsWith(FENCE)) {
            return where + "the line is a Markdown code fence: remove the lines with " + FENCE;
        }
        int brace = line.offsetByCodePoints(0, Math.min(mark.getColumn(), line.codePointCount(0, line.length())));
        if (line.startsWith("${", brace - 1) || line.startsWith("$[", brace - 1)) {
            return where + "inside {...} or [...], a value that contains $" + line.charAt(brace) + " must be in quotes";
        }
        String hard = nonBreakingSpaceError(text, mark.getLine());
        return hard == null ? where + reason.replaceAll("\\s*\\R\\s*", " ") : hard;
    }

    /** Reports the last non-breaking space after a colon, up to {@code lastLine}, or returns null if there is none. */
    private static @Nullable String nonBreakingSpaceError(String text, int lastLine) {
        List<String> lines = text.lines().limit(lastLine + 1L).toList();
        for (int i = lines.size() - 1; i >= 0; i--) {
            Matcher blank = NON_BREAKING_SPACE.matcher(lines.get(i));
            if (blank.find()) {
                return "line " + (i + 1) + ", column " + (blank.start() + 2)
                        + ": YAML does not treat a non-breaking space as whitespace: replace it with a regular space";
            }
        }
        return null;
    }
}
