package dev.lockstep.calibration.input;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The final figures of a YCSB run. A parameter named {@code types} is a pattern for names such as {@code READ}. */
sealed interface YcsbSummary {

    /** Matches one line of each summary. */
    Pattern START = Pattern.compile("^\\[OVERALL], ?Throughput\\(ops/sec\\),|^Run finished, takes ");

    /** Reads output with one line that matches {@link #START}. */
    static YcsbSummary of(List<Line> lines) {
        List<Line> rest = lines.stream().dropWhile(line -> !line.has(START)).toList();
        if (rest.get(0).text().startsWith("[")) {
            return new Java(lines);
        }
        // Earlier rows report progress.
        Map<String, Line> rows = new LinkedHashMap<>();
        for (Line line : rest) {
            int end = line.text().indexOf(" - Takes(s): ");
            if (end > 0 && rows.put(line.text().substring(0, end), line) != null) {
                throw line.invalid("each run of go-ycsb must follow its own command or properties");
            }
        }
        return new Go(List.copyOf(rows.values()));
    }

    double count(String types);

    /** Returns the number of requests of these types, including failed ones. */
    double attempts(String types);

    double failures(String types);

    /** Returns the number of requests according to the totals, or 0 if there are none. */
    double statedRequests();

    /** Returns the successes per second, given that no other types occurred. */
    double throughput(String types);

    /** Returns 0 if the mean is missing. */
    double meanNanos(String type);

    /** Returns whether the client combined several operations in one request. */
    boolean isBatched();

    /** Adds the values of the matching lines. The pattern's groups are the metric and the value. */
    private static double sumOf(List<Line> lines, String pattern) {
        Pattern row = Pattern.compile(pattern);
        return lines.stream()
                .flatMapToDouble(line -> row.matcher(line.text())
                        .results()
                        .mapToDouble(match -> line.number(match.group(1), match.group(2))))
                .sum();
    }

    /** The original YCSB prints one line per type and metric. */
    record Java(List<Line> lines) implements YcsbSummary {

        @Override
        public double count(String types) {
            return sum(types, "Operations");
        }

        @Override
        public double attempts(String types) {
            return Math.max(count("(?:" + types + ")(?:-FAILED)?"), sum(types, "Return=[^,]+"));
        }

        @Override
        public double failures(String types) {
            return Math.max(count("(?:" + types + ")-FAILED"), sum(types, "Return=(?!OK|0)[^,]+"));
        }

        @Override
        public double statedRequests() {
            return attemptsPerSecond() * sum("OVERALL", "RunTime\\(ms\\)") / 1e3;
        }

        @Override
        public double throughput(String types) {
            return attemptsPerSecond() * (1 - failures(types) / attempts(types));
        }

        @Override
        public double meanNanos(String type) {
            return 1e3 * sum(type, "AverageLatency\\(us\\)") + 1e6 * sum(type, "AverageLatency\\(ms\\)");
        }

        @Override
        public boolean isBatched() {
            return sum("\\w+", "Return=BATCHED_OK") > 0;
        }

        private double attemptsPerSecond() {
            return sum("OVERALL", "Throughput\\(ops/sec\\)");
        }

        /** The mean of no operations is NaN. */
        private double sum(String types, String metric) {
            return sumOf(lines, "^\\[(?:" + types + ")], ?(" + metric + "), ?+(?!NaN)(.*)");
        }
    }

    /** go-ycsb prints one line per type. */
    record Go(List<Line> lines) implements YcsbSummary {

        @Override
        public double count(String types) {
            return sum(types, "Count");
        }

        @Override
        public double attempts(String types) {
            return count(types) + failures(types);
        }

        @Override
        public double failures(String types) {
            return count("(?:" + types + ")_ERROR");
        }

        @Override
        public double statedRequests() {
            return count("TOTAL");
        }

        @Override
        public double throughput(String types) {
            return sum(types, "OPS");
        }

        @Override
        public double meanNanos(String type) {
            return 1e3 * sum(type, "Avg\\(us\\)");
        }

        @Override
        public boolean isBatched() {
            return count("BATCH_\\w+") > 0;
        }

        private double sum(String types, String metric) {
            return sumOf(lines, "^(?:" + types + ") - .*?, (" + metric + "): ([^,]*)");
        }
    }
}
