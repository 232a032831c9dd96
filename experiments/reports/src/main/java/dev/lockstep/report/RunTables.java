package dev.lockstep.report;

import dev.lockstep.data.FigureText;
import dev.lockstep.measure.KindLatency;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.LoadStep;
import dev.lockstep.measure.PhaseLatency;
import dev.lockstep.measure.SlowOperation;
import dev.lockstep.scenario.FaultImpact;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.TrafficByKind;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The tables of a run, for terminals and pages alike. */
final class RunTables {

    private static final int FAULT_WIDTH = 34;

    private RunTables() {}

    /** Latency by region, and of all clients. */
    static TextTable latency(RunResult result) {
        TextTable table = new TextTable().text("latency, ms").figures("operations");
        for (String percentile : new String[] {"p50", "p90", "p99", "p99.9", "max"}) {
            table.figures(percentile);
        }
        result.latencyByGroup().forEach((group, latency) -> addLatency(table, group, latency));
        addLatency(table, "all clients", result.latency());
        return table;
    }

    /** A dash if no operation succeeded. */
    static String millis(LatencySummary latency, double millis) {
        return latency.count() == 0 ? Figures.NONE : Figures.hundredths(millis);
    }

    private static void addLatency(TextTable table, String group, LatencySummary latency) {
        table.row(
                group,
                Figures.whole(latency.count()),
                millis(latency, latency.p50Millis()),
                millis(latency, latency.p90Millis()),
                millis(latency, latency.p99Millis()),
                millis(latency, latency.p999Millis()),
                millis(latency, latency.maxMillis()));
    }

    /** What clients got on each step of a load in stairs. */
    static TextTable loadSteps(RunResult result) {
        TextTable table = new TextTable().figures("step from, s");
        for (String column : new String[] {"asked/s", "done/s", "p50, ms", "p95", "p99", "not done"}) {
            table.figures(column);
        }
        for (LoadStep step : result.loadSteps()) {
            LatencySummary latency = step.latency();
            table.row(
                    Figures.of(step.fromSeconds()),
                    FigureText.fixed(step.askedPerSecond(), 1),
                    FigureText.fixed(step.donePerSecond(), 1),
                    millis(latency, latency.p50Millis()),
                    millis(latency, latency.p95Millis()),
                    millis(latency, latency.p99Millis()),
                    Figures.whole(step.notDone()));
        }
        return table;
    }

    /** What became of operations by their kind. */
    static TextTable kinds(RunResult result) {
        TextTable table = new TextTable().text("kind, ms").figures("succeeded");
        for (String column : new String[] {"failed", "given up", "p50", "p95", "p99", "max"}) {
            table.figures(column);
        }
        for (KindLatency kind : result.operationsByKind()) {
            String onlyWay =
                    kind.ways().size() == 1 ? ", " + String.join("", kind.ways().keySet()) : "";
            addKind(
                    table,
                    kind.kind() + onlyWay,
                    kind.latency(),
                    Figures.whole(kind.failed()),
                    Figures.whole(kind.abandoned()));
            if (onlyWay.isEmpty()) {
                kind.ways().forEach((way, latency) -> addKind(table, "  " + way, latency, "", ""));
            }
        }
        return table;
    }

    private static void addKind(TextTable table, String name, LatencySummary latency, String failed, String givenUp) {
        table.row(
                name,
                Figures.whole(latency.count()),
                failed,
                givenUp,
                millis(latency, latency.p50Millis()),
                millis(latency, latency.p95Millis()),
                millis(latency, latency.p99Millis()),
                millis(latency, latency.maxMillis()));
    }

    /** The operations that took longest. */
    static TextTable slowest(RunResult result, int most) {
        TextTable table = new TextTable()
                .text("slowest")
                .text("key")
                .figures("client")
                .figures("asked at, s")
                .figures("took, ms")
                .text("longest phase")
                .text("meanwhile", FAULT_WIDTH);
        for (SlowOperation slow :
                result.slowestOperations().stream().limit(most).toList()) {
            Double phase = slow.phaseMillis();
            table.row(
                    slow.kind(),
                    slow.key() == null ? "" : slow.key(),
                    Figures.whole(slow.client()),
                    Figures.thousandths(slow.atSeconds()),
                    Figures.hundredths(slow.latencyMillis()),
                    phase == null ? "" : slow.phase() + " " + Figures.hundredths(phase),
                    String.join("; ", slow.faults()));
        }
        return table;
    }

    /** Where the time of operations went; there is at least one phase. */
    static TextTable phases(RunResult result) {
        long operations = result.phases().get(0).operations();
        TextTable table = new TextTable()
                .text("phase, of " + Figures.whole(operations) + " operations")
                .figures("mean, ms")
                .figures("share")
                .figures("p50")
                .figures("p99")
                .figures("max");
        for (PhaseLatency phase : result.phases()) {
            table.row(
                    phase.phase(),
                    Figures.hundredths(phase.meanMillis()),
                    String.format(Locale.ROOT, "%.1f %%", 100 * phase.share()),
                    Figures.hundredths(phase.p50Millis()),
                    Figures.hundredths(phase.p99Millis()),
                    Figures.hundredths(phase.maxMillis()));
        }
        return table;
    }

    /** What clients felt of each fault; of many, of those after which nobody answered for longest. */
    static TextTable faultImpacts(RunResult result) {
        TextTable table = new TextTable()
                .text("after a fault began")
                .figures("longest outage, s")
                .figures("throughput back after, s");
        List<FaultImpact> impacts = result.faultImpacts();
        List<FaultImpact> worst = impacts.size() <= Timeline.MOST_FAULTS
                ? impacts
                : impacts.stream()
                        .sorted(Comparator.comparingDouble(FaultImpact::outageSeconds)
                                .reversed())
                        .limit(Timeline.MOST_FAULTS)
                        .toList();
        for (FaultImpact impact : worst) {
            table.row(impact.fault(), outage(impact), recovery(impact));
        }
        if (impacts.size() > worst.size()) {
            double least = worst.get(worst.size() - 1).outageSeconds();
            table.row(
                    "and " + Figures.whole(impacts.size() - worst.size()) + " more, at most",
                    Figures.thousandths(least),
                    "");
        }
        return table;
    }

    /** A dash if the fault caused no outage. */
    private static String outage(FaultImpact impact) {
        return impact.outageSeconds() == 0 ? Figures.NONE : Figures.thousandths(impact.outageSeconds());
    }

    private static String recovery(FaultImpact impact) {
        Double recovery = impact.recoverySeconds();
        if (recovery != null) {
            return Figures.thousandths(recovery);
        }
        return impact.throughputLost() ? "not in this run" : Figures.NONE;
    }

    /** Availability and the protocol's own metrics. */
    static TextTable measures(RunResult result) {
        TextTable table = new TextTable().text("measure").figures("value");
        result.measures().forEach((name, value) -> table.row(name, Figures.of(value)));
        return table;
    }

    /** What was sent, by type, and what became of it where it did not arrive. */
    static TextTable traffic(RunResult result) {
        TextTable table = new TextTable().text("messages").figures("count").figures("bytes");
        result.messages()
                .forEach((kind, sent) -> table.row(kind, Figures.whole(sent.messages()), Figures.whole(sent.bytes())));
        table.row("all messages", Figures.whole(messages(result)), Figures.whole(bytes(result)));
        long succeeded = result.operations().succeeded();
        if (succeeded > 0) {
            table.row(
                    "per operation",
                    Figures.hundredths((double) messages(result) / succeeded),
                    Figures.hundredths((double) bytes(result) / succeeded));
        }
        result.drops().forEach((reason, count) -> {
            if (count > 0) {
                table.row("lost: " + reason.toLowerCase(Locale.ROOT).replace('_', ' '), Figures.whole(count), "");
            }
        });
        if (result.damaged() > 0) {
            table.row("arrived damaged", Figures.whole(result.damaged()), "");
        }
        return table;
    }

    /** Number of messages sent. */
    static long messages(RunResult result) {
        return result.messages().values().stream()
                .mapToLong(TrafficByKind::messages)
                .sum();
    }

    /** Bytes sent. */
    static long bytes(RunResult result) {
        return result.messages().values().stream()
                .mapToLong(TrafficByKind::bytes)
                .sum();
    }
}
