package dev.lockstep.server;

import dev.lockstep.hosting.LogLine;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The end of one node's log, for the report of a failure. */
final class LastLines {
    private static final int LINES = 10;

    private final Deque<LogLine> lines = new ArrayDeque<>();

    void add(LogLine line) {
        if (lines.size() == LINES) {
            lines.removeFirst();
        }
        lines.addLast(line);
    }

    Stream<LogLine> stream() {
        return lines.stream();
    }

    /** Returns the lines, each indented and preceded by a line break. */
    String indented() {
        return stream().map(line -> "\n    " + line.level() + " " + line.text()).collect(Collectors.joining());
    }
}
