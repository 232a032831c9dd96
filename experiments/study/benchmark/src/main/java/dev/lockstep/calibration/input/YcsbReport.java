package dev.lockstep.calibration.input;

import dev.lockstep.calibration.input.BenchmarkPoint.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads one report of YCSB or go-ycsb. The mix of operations comes from its counts, because the workload file is unknown. */
record YcsbReport(Command command, YcsbSummary summary, ClusterState cluster, MeasurementCollector collector) {

    /** Matches the line on which YCSB prints its arguments, or below which go-ycsb prints its properties. */
    static final Pattern ECHO = Pattern.compile("^Command line: |^\\*+ properties \\*+$");

    private static final Pattern PROPERTY = Pattern.compile("^\"[^\"]+\"=\"");
    private static final List<String> TYPES = List.of("READ", "UPDATE", "INSERT");
    private static final String MODELED = String.join("|", TYPES);
    private static final double MIN_LISTED_FRACTION = 0.99;

    YcsbReport(Command command, List<Line> lines, ClusterState cluster, MeasurementCollector collector) {
        this(asEchoed(command, lines), YcsbSummary.of(lines), cluster, collector);
    }

    /** Prefers the settings that the tool printed: they have no variables, and certainly belong to this report. */
    private static Command asEchoed(Command typed, List<Line> lines) {
        List<String> words = new ArrayList<>(typed.words());
        for (Line line : lines) {
            if (line.has(ECHO)) {
                words = new ArrayList<>(
                        List.of(ECHO.matcher(line.text()).replaceFirst("").split(" ", -1)));
            } else if (line.has(PROPERTY)) {
                words.add(line.text().replace("\"", ""));
            }
        }
        return new Command(typed.line(), typed.tool(), words, typed.annotations(), lines);
    }

    void read() {
        if (!isUsable()) {
            return;
        }
        double total = summary.count(MODELED);
        double reads = summary.count("READ") / total;
        double throughput = summary.throughput(MODELED);
        collector.add(new BenchmarkPoint(
                cluster.members(command),
                operation(reads),
                cluster.target(command, Integer.MAX_VALUE),
                clients(),
                valueBytes(total),
                throughput,
                latency(total),
                collector.checkRateLimit(source(), throughput, setting("-target", "target")),
                command.isHeldOut(),
                source(),
                reads));
    }

    private boolean isUsable() {
        double attempts = summary.attempts(MODELED);
        String reason;
        if (summary.attempts("SCAN|READ.MODIFY.WRITE|DELETE") > 0 || summary.isBatched()) {
            reason = "only READ, UPDATE and INSERT of single records are modeled";
        } else if (!collector.acceptsFailures(source(), summary.failures(MODELED), attempts)) {
            return false;
        } else if (summary.count(MODELED) == 0) {
            throw command.line()
                    .invalid(
                            "the report must have a line such as '[READ], Operations, 1000' or 'READ - Takes(s): 1.0, Count: 1000'");
        } else if (attempts < MIN_LISTED_FRACTION * summary.statedRequests()) {
            reason = "the report lists only " + Math.round(attempts) + " of " + Math.round(summary.statedRequests())
                    + " operations; paste all of it";
        } else if (isSerializable() && summary.count("READ") > 0 && summary.count("UPDATE|INSERT") > 0) {
            reason = "a mix of writes and serializable reads is not modeled";
        } else {
            if (summary.statedRequests() == 0) {
                collector.warn(source(), "the report has no total; assumed that it lists every type of operation");
            }
            return true;
        }
        collector.warn(source(), "not used, because " + reason);
        return false;
    }

    private Operation operation(double reads) {
        if (reads == 0) {
            return Operation.WRITE;
        } else if (isSerializable()) {
            return Operation.SERIALIZABLE;
        }
        collector.warn(source(), "assumed that YCSB's reads are linearizable");
        return reads == 1 ? Operation.LINEARIZABLE : Operation.MIXED;
    }

    private boolean isSerializable() {
        return command.isSet("etcd.serializable_reads");
    }

    private int clients() {
        int threads = setting("-threads", "threadcount");
        if (threads == 0) {
            collector.warn(
                    source(),
                    "assumed one client; if the workload file sets threadcount, add -threads to the arguments that YCSB printed, or else to the command");
        }
        return Math.max(1, threads);
    }

    /** Returns a flag, which has a second dash in go-ycsb, or else a property, or else 0. */
    private int setting(String flag, String property) {
        return command.integer(flag, command.integer("-" + flag, command.integer(property, 0)));
    }

    /** Returns the mean payload. By default, an update has one field, and other operations have all. */
    private int valueBytes(double total) {
        double partial = (command.isSet("writeallfields") ? 0 : summary.count("UPDATE"))
                + (command.value("readallfields", "true").equalsIgnoreCase("true") ? 0 : summary.count("READ"));
        double fields = (partial + (total - partial) * command.integer("fieldcount", 10)) / total;
        long bytes = Math.round(fields * command.integer("fieldlength", 100));
        boolean isAssumed = !command.isSet("fieldcount")
                || !command.isSet("fieldlength")
                || !command.value("fieldlengthdistribution", "constant").equals("constant");
        return cluster.valueBytes(command, command.line().integer("value_bytes", Long.toString(bytes)), isAssumed);
    }

    private @Nullable Duration latency(double total) {
        double nanos = 0;
        for (String type : TYPES) {
            double mean = summary.meanNanos(type);
            if (summary.count(type) > 0 && mean == 0) {
                collector.warn(source(), "ignored the latency, because " + type + " has no average");
                return null;
            }
            nanos += mean * summary.count(type) / total;
        }
        return Duration.ofNanos(Math.round(nanos));
    }

    private String source() {
        return command.line().source();
    }
}
