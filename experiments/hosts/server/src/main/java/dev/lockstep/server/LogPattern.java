package dev.lockstep.server;

import dev.lockstep.hosting.LogLine;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A regular expression for log lines. Users take theirs from log files, but a logger's message has no level. A pattern
 * that names the level of a line is therefore also matched against the line in the common layouts.
 */
final class LogPattern {

    private static final Pattern UNSEEN_LEVEL = Pattern.compile("FATAL|DEBUG|TRACE|FINE(R|ST)?\\b");

    private static final Pattern QUOTED = Pattern.compile("\\\\Q.*?(\\\\E|$)|\\\\.");
    private static final Pattern GROUP_NAME = Pattern.compile("\\(\\?<([a-zA-Z][a-zA-Z0-9]*)>");

    private final Matcher matcher;
    private final String levelsNamed;

    LogPattern(String pattern) {
        matcher = Pattern.compile(pattern).matcher("");
        levelsNamed = pattern.contains("(?i") ? pattern.toUpperCase(Locale.ROOT) : pattern;
    }

    /** Returns a warning if a pattern relies on a level that no line of a logger has. */
    static Optional<String> note(String option, String pattern) {
        return UNSEEN_LEVEL
                .matcher(pattern)
                .results()
                .map(level -> level.group())
                .filter(level -> !(level.equals("FATAL") && pattern.contains("ERROR")))
                .findFirst()
                .map(level -> option + "=" + pattern + " matches " + level
                        + " only in the text of a line: loggers are read from INFO up, and FATAL counts as ERROR");
    }

    /** Returns the text of each named group that took part in the match, or empty if the line does not match. */
    Optional<Map<String, String>> groupsIn(LogLine line) {
        if (!matches(line)) {
            return Optional.empty();
        }
        Map<String, String> groups = new TreeMap<>();
        GROUP_NAME
                .matcher(QUOTED.matcher(toString()).replaceAll("_"))
                .results()
                .forEach(name -> groups.compute(name.group(1), (group, absent) -> matcher.group(group)));
        return Optional.of(groups);
    }

    /** Leaves the matcher at the match, if there is one. */
    boolean matches(LogLine line) {
        if (isIn(line.text())) {
            return true;
        } else if (line.logger().equals("stdout") || line.logger().equals("stderr")) {
            return false;
        }
        List<String> names = switch (line.level()) {
            case INFO -> List.of("INFO");
            case WARN -> List.of("WARN", "WARNING");
            case ERROR -> List.of("ERROR", "SEVERE");
        };
        return names.stream().anyMatch(level -> levelsNamed.contains(level) && matchesWith(level, line));
    }

    private boolean matchesWith(String level, LogLine line) {
        return isIn(level + " " + line.text())
                || isIn(level + ": " + line.text())
                || isIn("[" + level + "] " + line.text())
                // the name of a logger or thread alone, which an alternative of the pattern may match, does not count
                || (!isIn(inFull("-", line)) && isIn(inFull(level, line)));
    }

    private static String inFull(String level, LogLine line) {
        return "[" + line.thread() + "] " + level + " " + line.logger() + " - " + line.text();
    }

    private boolean isIn(String text) {
        return matcher.reset(text).find();
    }

    @Override
    public String toString() {
        return matcher.pattern().pattern();
    }
}
