package dev.lockstep.story;

import dev.lockstep.hosting.LogLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The latest lines that hosted libraries have logged. They are stored apart from other events, which they would displace. */
final class LibraryLog {
    /** If the run continued after the failure, 1/N of the lines shown come from after it. */
    private static final int AFTER_ONE_IN = 4;

    private final RingBuffer<ObservedEvent> entries;
    private long count;

    LibraryLog(int capacity) {
        entries = new RingBuffer<>(capacity);
    }

    /** Counts a line, and stores it if {@code isStored} is true. */
    void add(long event, long timeNanos, int node, LogLine line, boolean isStored) {
        count++;
        if (isStored) {
            entries.add(new ObservedEvent(count, event, timeNanos, node, line));
        }
    }

    /** Returns the stored lines in chronological order. */
    List<ObservedEvent> entries() {
        return entries.inOrder();
    }

    void clear() {
        entries.clear();
    }

    /**
     * Returns a heading and at most {@code limit} entries around the given time, or an empty list if there are none.
     */
    List<String> around(long focusNanos, int limit, EventFormatter formatter) {
        List<ObservedEvent> all = entries.inOrder();
        long upToFocus =
                all.stream().filter(entry -> entry.timeNanos() <= focusNanos).count();
        int end = (int) Math.min(all.size(), Math.max(limit, upToFocus + limit / AFTER_ONE_IN));
        List<ObservedEvent> shown = all.subList(Math.max(0, end - limit), end);
        if (shown.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        lines.add(String.format(Locale.ROOT, "library log, %,d of %,d lines:", shown.size(), count));
        for (ObservedEvent entry : shown) {
            lines.add(String.format(
                    Locale.ROOT,
                    "%10.6f s  %s  %s",
                    entry.timeNanos() / 1e9,
                    formatter.name(entry.node()),
                    text((LogLine) entry.payload())));
        }
        return lines;
    }

    /** Formats a log line. Continuation lines, such as a stack trace, are indented. */
    static String text(LogLine line) {
        String message = line.text().stripTrailing().replaceAll("\\R\\t?", "\n    ");
        return String.format(Locale.ROOT, "%-5s [%s] %s: %s", line.level(), line.thread(), line.logger(), message);
    }
}
