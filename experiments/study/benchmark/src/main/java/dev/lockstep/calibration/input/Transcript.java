package dev.lockstep.calibration.input;

import dev.lockstep.calibration.input.Command.Tool;
import dev.lockstep.data.InvalidInputException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the reports in a terminal transcript, and pairs each with its command. */
final class Transcript {

    private static final Pattern PING =
            Pattern.compile("\\b(?:rtt|round-trip) min/avg/max\\S* = [^/]+/(?<mean>[^/]+)/\\S+ (?<unit>\\p{L}+)");
    private static final Pattern PING_START = Pattern.compile("^PING6?[ (]|^Pinging |^Approximate round trip times");
    private static final Pattern LOSS = Pattern.compile(", (?!0(\\.0+)?%)([\\d.,]+% packet loss)");
    private static final Pattern FIO = Pattern.compile("\\bsync \\((?<unit>\\w+)\\):.* avg= ?(?<mean>\\S+),");
    private static final Pattern FIO_START = Pattern.compile("^\\S+: \\(groupid=|^\"fio version\"");
    /** Matches the lines that can only precede the throughput of a report. */
    private static final Pattern HEAD =
            Pattern.compile("^(bench with |Summary:|Average:|\\[OVERALL], ?RunTime)|FAIL: too many errors|"
                    + YcsbReport.ECHO.pattern());

    private final ClusterState cluster;
    private final MeasurementCollector collector;
    /** The benchmarks without output so far. A terminal shows all commands of a pasted block before any output. */
    private final List<Command> pending = new ArrayList<>();

    private Transcript(ClusterState cluster, MeasurementCollector collector) {
        this.cluster = cluster;
        this.collector = collector;
    }

    /** Returns whether a line is recognizable output of one of the tools. */
    static boolean isOutput(Line line) {
        return !line.text().startsWith("#")
                && (toolOf(line) != null
                        || Stream.of(PING, PING_START, FIO, FIO_START).anyMatch(line::has));
    }

    static void read(
            List<Line> lines, List<Command> commands, @Nullable Integer members, MeasurementCollector collector) {
        Transcript transcript = new Transcript(new ClusterState(commands, members, collector), collector);
        commands.forEach(transcript::readOutput);
        transcript.pending.forEach(transcript::warnOfNoResult);
        transcript.readMeans(
                lines,
                PING_START,
                PING,
                (source, mean) -> collector.addRoundTrip(mean),
                "ping printed no min/avg/max summary; use the ping of Linux or macOS");
        transcript.readMeans(
                lines,
                FIO_START,
                FIO,
                collector::addFsync,
                "fio printed no sync latency; use --fdatasync=1 and the normal output format");
        for (Line line : lines) {
            LOSS.matcher(line.text())
                    .results()
                    .forEach(loss -> collector.warn(line.source(), "ignored " + loss.group(2)));
        }
    }

    private void readOutput(Command command) {
        cluster.observe(command);
        Tool tool = command.tool();
        if (tool == Tool.BENCHMARK
                || tool == Tool.YCSB
                || (tool == Tool.ETCDCTL && command.words().contains("perf"))) {
            pending.add(command);
        } else if ((tool == Tool.PING || tool == Tool.FIO)
                && command.hasOutput()
                && command.output().stream().noneMatch(Transcript::isOutput)) {
            warnOfNoResult(command);
        }
        List<Line> results =
                command.output().stream().filter(line -> toolOf(line) != null).toList();
        if (tool == Tool.BENCHMARK && command.words().contains("txn-mixed") && pending.size() == 1) {
            // It prints separate reports for reads and writes.
            results = results.stream().limit(1).toList();
        }
        if (!results.isEmpty()) {
            pair(command, results);
        } else if (command.hasOutput()) {
            pending.forEach(this::warnOfNoResult);
            pending.clear();
        }
    }

    private void pair(Command last, List<Line> results) {
        while (results.size() == 1 && pending.size() > 1) {
            warnOfNoResult(pending.remove(0));
        }
        if (results.size() != pending.size()) {
            throw withoutCommand(results.get(Math.min(pending.size(), results.size() - 1)));
        } else if (results.size() > 1 || !pending.contains(last)) {
            collector.warn(
                    pending.get(0).line().source(), "assumed that the reports below are in the order of the commands");
        }
        List<List<Line>> reports = reports(last.output());
        for (int i = 0; i < results.size(); i++) {
            if (toolOf(results.get(i)) != pending.get(i).tool()) {
                throw withoutCommand(results.get(i));
            }
            readReport(pending.get(i), reports.get(i));
        }
        pending.clear();
    }

    /** Splits output into parts with one throughput each. */
    private List<List<Line>> reports(List<Line> output) {
        List<List<Line>> reports = new ArrayList<>();
        boolean hasResult = true;
        for (Line line : output) {
            if (reports.isEmpty() || (hasResult && (line.has(HEAD) || toolOf(line) != null))) {
                reports.add(new ArrayList<>());
                hasResult = false;
            }
            hasResult |= toolOf(line) != null;
            reports.getLast().add(line);
        }
        if (!hasResult) {
            collector.warn(reports.getLast().get(0).source(), "not used, because the report is incomplete");
        }
        return reports;
    }

    private void readReport(Command command, List<Line> report) {
        try {
            switch (command.tool()) {
                case YCSB -> new YcsbReport(command, report, cluster, collector).read();
                case ETCDCTL -> new EtcdReport(command, report, cluster, collector).readCheckPerf();
                default -> new EtcdReport(command, report, cluster, collector).readBenchmark();
            }
        } catch (InvalidInputException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(command.line().source() + ": " + e.getMessage(), e);
        }
    }

    /** Reads the results of a tool whose command is irrelevant, and warns of each run that has none. */
    private void readMeans(
            List<Line> lines, Pattern start, Pattern result, BiConsumer<String, Duration> sink, String missing) {
        List<Line> found = lines.stream()
                .filter(line -> !line.text().startsWith("#") && (line.has(start) || line.has(result)))
                .toList();
        for (int i = 0; i < found.size(); i++) {
            Line line = found.get(i);
            Matcher match = result.matcher(line.text());
            if (match.find()) {
                // These tools may print a decimal comma, but never group digits.
                Duration mean = line.duration("avg", match.group("mean").replace(',', '.'), match.group("unit"));
                if (mean.isZero()) {
                    throw line.invalid("avg=" + match.group("mean") + " must be positive");
                }
                sink.accept(line.source(), mean);
            } else if (i + 1 == found.size() || !found.get(i + 1).has(result)) {
                collector.warn(line.source(), "not used, because " + missing);
            }
        }
    }

    private void warnOfNoResult(Command command) {
        boolean hasFailed =
                command.output().stream().anyMatch(line -> line.text().startsWith("Error distribution"));
        collector.warn(
                command.line().source(),
                "not used, because "
                        + (hasFailed ? "all requests failed" : "no result in a known format follows the command"));
    }

    /** Returns the tool that prints its throughput in this form, or null for other lines. */
    private static @Nullable Tool toolOf(Line line) {
        if (line.has(EtcdReport.THROUGHPUT)) {
            return Tool.BENCHMARK;
        }
        return line.has(EtcdReport.PERF) ? Tool.ETCDCTL : line.has(YcsbSummary.START) ? Tool.YCSB : null;
    }

    private static InvalidInputException withoutCommand(Line result) {
        return result.invalid(
                "each report must follow its own command, which states the clients, value size and target");
    }
}
