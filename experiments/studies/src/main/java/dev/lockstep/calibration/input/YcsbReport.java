package dev.lockstep.calibration.input;

import dev.lockstep.calibration.input.BenchmarkPoint.Operation;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads one report of YCSB. The mix of operations comes from its counts, because the workload file is unknown. */
record YcsbReport(Command command, List<Line> lines, ClusterState cluster, MeasurementCollector collector) {

    static final Pattern START = Pattern.compile("^\\[OVERALL], ?Throughput\\(ops/sec\\),");

    private static final List<String> TYPES = List.of("READ", "UPDATE", "INSERT");

    void read() {
        if (count("SCAN|READ-MODIFY-WRITE|DELETE") > 0) {
            collector.warn(source(), "not used, because only READ, UPDATE and INSERT are modeled");
            return;
        }
        double total = count(String.join("|", TYPES));
        double attempts = total + count("\\w+-FAILED");
        if (attempts == 0) {
            throw command.line().invalid("the report must have a line such as '[READ], Operations, 1000'");
        }
        double failures = Math.max(attempts - total, sum(String.join("|", TYPES), "Return=(?!OK|BATCHED_OK|0)[^,]+"));
        if (!collector.acceptsFailures(source(), failures, attempts)) {
            return;
        }
        double reads = count("READ") / total;
        if (reads > 0) {
            collector.warn(source(), "assumed that YCSB's reads are linearizable");
        }
        double throughput = sum("OVERALL", "Throughput\\(ops/sec\\)") * (1 - failures / attempts);
        collector.add(new BenchmarkPoint(
                cluster.members(command),
                reads == 0 ? Operation.WRITE : reads == 1 ? Operation.LINEARIZABLE : Operation.MIXED,
                cluster.target(command, 1),
                clients(),
                valueBytes(total),
                throughput,
                latency(total),
                collector.checkRateLimit(
                        source(), throughput, command.integer("-target", command.integer("target", 0))),
                false,
                source(),
                reads));
    }

    private int clients() {
        if (!command.isSet("-threads") && !command.isSet("threadcount")) {
            collector.warn(
                    source(), "assumed one client; if the workload file sets threadcount, add -threads to the command");
        }
        return command.integer("-threads", command.integer("threadcount", 1));
    }

    /** Returns the mean payload. By default, an update has one field, and other operations have all. */
    private int valueBytes(double total) {
        double partial = (command.isSet("writeallfields") ? 0 : count("UPDATE"))
                + (command.value("readallfields", "true").equalsIgnoreCase("true") ? 0 : count("READ"));
        double fields = (partial + (total - partial) * command.integer("fieldcount", 10)) / total;
        long bytes = Math.round(fields * command.integer("fieldlength", 100));
        boolean isAssumed = !command.isSet("fieldcount") || !command.isSet("fieldlength");
        return cluster.valueBytes(command, command.line().integer("value_bytes", Long.toString(bytes)), isAssumed);
    }

    private @Nullable Duration latency(double total) {
        double nanos = 0;
        for (String type : TYPES) {
            double mean = 1e3 * sum(type, "AverageLatency\\(us\\)") + 1e6 * sum(type, "AverageLatency\\(ms\\)");
            if (count(type) > 0 && mean == 0) {
                collector.warn(source(), "ignored the latency, because " + type + " has no AverageLatency");
                return null;
            }
            nanos += mean * count(type) / total;
        }
        return Duration.ofNanos(Math.round(nanos));
    }

    private double count(String types) {
        return sum(types, "Operations");
    }

    /** Adds the values of the matching lines. YCSB prints NaN as the mean of no operations. */
    private double sum(String types, String metric) {
        Pattern row = Pattern.compile("^\\[(?:" + types + ")], ?(" + metric + "), ?+(?!NaN)(.*)");
        return lines.stream()
                .flatMapToDouble(line -> row.matcher(line.text())
                        .results()
                        .mapToDouble(match -> line.number(match.group(1), match.group(2))))
                .sum();
    }

    private String source() {
        return command.line().source();
    }
}
