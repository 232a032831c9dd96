package dev.lockstep.calibration.input;

import dev.lockstep.calibration.input.BenchmarkPoint.Operation;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads one report of etcd's {@code benchmark} or of {@code etcdctl check perf}. */
record EtcdReport(Command command, List<Line> lines, ClusterState cluster, MeasurementCollector collector) {

    static final Pattern THROUGHPUT = Pattern.compile("^Requests/sec: ?(.*)");
    static final Pattern PERF = Pattern.compile("(PASS: Throughput is|FAIL: Throughput too low:) (\\S+) writes/s");

    private static final Pattern AVERAGE = Pattern.compile("Average: ?(\\S*\\d) ?(\\p{L}+)\\.?");
    private static final Pattern SLOWEST = Pattern.compile("Slowest request took (?:too long: )?(\\S+)s");
    private static final Pattern ERRORS = Pattern.compile("^\\[(\\d+)] ");
    private static final Pattern CONSISTENCY = Pattern.compile("^bench with (l|s)\\w+ range");
    /** Matches the flags that are read, and those that hardly affect the cost of a request. */
    private static final Pattern KNOWN_FLAG = Pattern.compile(
            "--(endpoints|clients|conns|target-leader|consistency|val-size|key-size|rate|total|precise|sample|prefix|limit"
                    + "|sequential-keys|key-space-size|check-hashkv|cert|key|cacert|user|dial-timeout|insecure-skip-tls-verify)");

    // The defaults of the tools
    private static final int TOTAL = 10_000;
    private static final int VALUE_BYTES = 8;
    private static final int PERF_VALUE_BYTES = 1_024;

    private static final int MAX_SMALL_KEY_BYTES = 64;

    /** A load of {@code check perf}, whose rate limit is in writes per second. */
    private record PerfLoad(int clients, int rateLimit) {}

    void readBenchmark() {
        List<String> operands = command.operands();
        if (!isSingleKey(operands)
                || !collector.acceptsFailures(source(), failures(), command.integer("--total", TOTAL))) {
            return;
        }
        warnOfIgnoredFlags();
        boolean isPut = operands.get(0).equals("put");
        Operation operation = operation(isPut);
        Line result =
                lines.stream().filter(line -> line.has(THROUGHPUT)).findFirst().orElseThrow();
        double throughput =
                result.number("Requests/sec", THROUGHPUT.matcher(result.text()).replaceFirst("$1"));
        collector.add(new BenchmarkPoint(
                cluster.members(command),
                operation,
                cluster.target(command, command.integer("--conns", 1)),
                command.integer("--clients", 1),
                isPut ? command.integer("--val-size", VALUE_BYTES) : cluster.storedBytes(command, operands.get(1)),
                throughput,
                latency(),
                collector.checkRateLimit(source(), throughput, command.integer("--rate", 0)),
                command.isHeldOut(),
                source()));
    }

    void readCheckPerf() {
        if (lines.stream().anyMatch(line -> line.text().contains("FAIL: too many errors"))) {
            collector.warn(source(), "not used, because requests failed");
            return;
        }
        String name = command.value("--load", "s");
        PerfLoad load = switch (name) {
            case "s", "small" -> new PerfLoad(50, 150);
            case "m", "medium" -> new PerfLoad(200, 1_000);
            case "l", "large" -> new PerfLoad(500, 8_000);
            case "xl", "xLarge" -> new PerfLoad(1_000, 15_000);
            default -> throw command.line().invalid("--load=" + name + " must be s, m, l or xl");
        };
        for (Line line : lines) {
            Matcher result = PERF.matcher(line.text());
            if (result.find()) {
                double throughput = line.number("Throughput", result.group(2));
                collector.add(new BenchmarkPoint(
                        cluster.members(command),
                        Operation.WRITE,
                        cluster.target(command, load.clients()),
                        load.clients(),
                        PERF_VALUE_BYTES,
                        throughput,
                        null,
                        collector.checkRateLimit(source(), throughput, load.rateLimit())
                                || checkIdleClients(throughput, load),
                        command.isHeldOut(),
                        source()));
            }
        }
    }

    /** Returns whether the clients were mostly idle, even if every request took as long as the slowest. Warns either way. */
    private boolean checkIdleClients(double throughput, PerfLoad load) {
        double busySeconds = MeasurementCollector.CLIENT_LIMITED * load.clients() / throughput;
        boolean wereIdle = lines.stream().anyMatch(line -> {
            Matcher slowest = SLOWEST.matcher(line.text());
            return slowest.find() && line.number("Slowest request", slowest.group(1)) < busySeconds;
        });
        collector.warn(
                source(),
                wereIdle
                        ? "even the slowest request was too short to keep the clients busy, so the throughput is only a lower bound"
                        : "check perf reports no mean latency; assumed that the cluster was the limit, not the client");
        return wereIdle;
    }

    private boolean isSingleKey(List<String> operands) {
        String subcommand = operands.isEmpty() ? "" : operands.get(0);
        boolean isRange = subcommand.equals("range") && (operands.size() == 2 || operands.size() == 3);
        boolean isScan = operands.size() == 3
                || Stream.of("--prefix", "--count-only", "--keys-only").anyMatch(command::isSet);
        if ((isRange && isScan)
                || subcommand.matches("(txn|stm|watch|lease|mvcc).*")
                || (subcommand.equals("range") && command.isSet("--prefix"))) {
            collector.warn(source(), "not used, because only put and a range of one value are modeled");
            return false;
        } else if (!isRange && !operands.equals(List.of("put"))) {
            throw command.line()
                    .invalid(
                            "the command must be 'benchmark put' or 'benchmark range KEY', with its flags written out");
        }
        return true;
    }

    private void warnOfIgnoredFlags() {
        for (String word : command.words()) {
            String flag = word.replaceFirst("=.*", "");
            if (flag.startsWith("-") && !KNOWN_FLAG.matcher(flag).matches()) {
                collector.warn(source(), "ignored the flag " + flag);
            }
        }
        if (command.integer("--key-size", 0) > MAX_SMALL_KEY_BYTES) {
            collector.warn(source(), "ignored --key-size, because only the size of values is modeled");
        }
    }

    private Operation operation(boolean isPut) {
        String consistency = command.value("--consistency", "l");
        if (!consistency.matches("l|s")) {
            throw command.line().invalid("--consistency=" + consistency + " must be l or s");
        }
        for (Line line : lines) {
            Matcher printed = CONSISTENCY.matcher(line.text());
            if (printed.find() && (isPut || !printed.group(1).equals(consistency))) {
                throw line.invalid("'" + printed.group() + "' must match the command at " + source());
            }
        }
        return isPut ? Operation.WRITE : consistency.equals("l") ? Operation.LINEARIZABLE : Operation.SERIALIZABLE;
    }

    private @Nullable Duration latency() {
        for (Line line : lines) {
            if (line.text().startsWith("Average:")) {
                Matcher average = AVERAGE.matcher(line.text());
                if (!average.matches()) {
                    throw line.invalid("Average must be a time, such as 0.0016 secs");
                } else if (average.group(1).matches("0\\.000[012]")) {
                    collector.warn(line.source(), "ignored the latency, which has too few digits; add --precise");
                    return null;
                }
                return line.duration("Average", average.group(1), average.group(2));
            }
        }
        collector.warn(source(), "the report has no Average; assumed that the cluster was the limit, not the client");
        return null;
    }

    private double failures() {
        return lines.stream()
                .dropWhile(line -> !line.text().startsWith("Error distribution"))
                .flatMapToDouble(line -> ERRORS.matcher(line.text())
                        .results()
                        .mapToDouble(count -> line.number("errors", count.group(1))))
                .sum();
    }

    private String source() {
        return command.line().source();
    }
}
