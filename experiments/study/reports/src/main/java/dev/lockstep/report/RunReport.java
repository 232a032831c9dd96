package dev.lockstep.report;

import com.google.common.collect.Maps;
import com.google.common.collect.Ordering;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.measure.ActionOutcome;
import dev.lockstep.measure.KindLatency;
import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.LoadStep;
import dev.lockstep.measure.PhaseLatency;
import dev.lockstep.measure.SlowOperation;
import dev.lockstep.measure.WindowRequests;
import dev.lockstep.measure.latency.Access;
import dev.lockstep.measure.latency.LatencyStatistic;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Preformatted;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Report;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.results.Summary.Layout;
import dev.lockstep.results.TextTable;
import dev.lockstep.scenario.FaultImpact;
import dev.lockstep.scenario.NodeUse;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.TrafficByKind;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.scenario.notes.RunNotes;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.views.OutcomeText;
import dev.lockstep.views.SummaryText;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The report on one run. A table added to {@link #addDetails} appears in text, Markdown and HTML. */
public final class RunReport {

    private static final int MAX_NODE_ROWS = 16;

    private static final int LISTED_FAULTS = 3;
    private static final int FAULT_WIDTH = 34;

    private static final int SLOWEST = 3;

    private static final int MAX_ACTIONS = 30;

    static final String AVAILABILITY = "Availability";

    private RunReport() {}

    /** Prints the verdict and the main metrics, then all tables, and the verdict again as the last line. */
    public static void print(RunResult result, PrintStream out) {
        print(result, out, Layout.LEADING);
    }

    /** Prints the verdict and the main metrics on one screen. */
    public static void printSummary(RunResult result, PrintStream out) {
        print(result, out, Layout.ALONE);
    }

    private static void print(RunResult result, PrintStream out, Layout layout) {
        Outcome outcome = new RunSummary(null, result, RunDetails.NONE).alone(Thresholds.none());
        String loss = RunNotes.of(result)
                .recorded(RunNote.Kind.NETWORK_LOSS)
                .map(note -> note.subject() + ", ")
                .orElse("");
        new SummaryText(
                        outcome.summary()
                                .setUp(result.scenario() + ": "
                                        + ReportNumbers.counted(result.nodes().size(), "node") + ", " + loss
                                        + simulated(result)
                                        + ", seed "
                                        + result.seed()),
                        layout)
                .setUp()
                .forEach(out::println);
        OutcomeText.print(outcome, out, layout, "RunReport.print");
    }

    /** Adds everything that {@link RunSummary} omits. */
    static void addDetails(
            Report report, RunResult result, RunDetails details, MetricRegistry metrics, @Nullable Scenario scenario) {
        RunCharts charts = new RunCharts(result);
        report.highlights(() -> result.held() ? RunHeadlines.of(result, metrics, scenario) : List.of())
                .highlights(() -> SpreadReport.chart(details.reachByAge()))
                .highlights(() -> new TimeCharts(result).overview());
        if (result.operations().invoked() > 0) {
            addOperations(report, result, details, charts);
            report.section("Replication").charts(() -> new TimeCharts(result).replicaLag(details.lag()));
            report.section(AVAILABILITY).table(faultImpacts(result));
        }
        MachineReport machines = new MachineReport(result);
        machines.addTo(report, new TimeCharts(result));
        new DecisionReport(result.decisions()).addTo(report, new TimeCharts(result));
        report.section("Administration").table(administration(result.administration()));
        if (!machines.hasMachines()) {
            report.section("Nodes").pageOnly(charts::nodes).table(utilization(result));
        }
        addMetrics(report.section("Metrics"), result, new MetricLabels(metrics));
        report.section("Messages").charts(charts::messages).table(traffic(result));
        report.gap().cost(RunSentences.cost(result));
        for (Violation violation : result.violations()) {
            List<String> stacks = violation.stacks();
            if (!stacks.isEmpty()) {
                report.textOnly(stacks).highlights(() -> List.of(new Preformatted("", String.join("\n", stacks))));
            }
        }
        if (result.held()) {
            report.section("Safety").add(Facts.of(RunSentences.safety(result)));
        }
    }

    /** Returns whether the nodes have kinds and no client invoked an operation, so that only faults and checks matter. */
    @Internal
    public static boolean isApplication(RunResult result) {
        return result.operations().invoked() == 0 && result.nodeNames() != null;
    }

    private static void addOperations(Report report, RunResult result, RunDetails details, RunCharts charts) {
        report.section(AVAILABILITY).gap().add(RunSentences.service(result));
        report.section("Latency").charts(charts::latency).table(latency(result));
        OperationStatistics.addTo(report.section("Operations"), result, details);
        if (!result.phases().isEmpty()) {
            report.section("Phases").pageOnly(charts::phases).table(phases(result));
            report.prose("each phase includes the time that messages and completed syncs wait for a busy node");
        }
        report.section("Load steps").table(loadSteps(result));
        report.section("Operations").table(kinds(result));
        report.table(
                slowest(result, SLOWEST),
                () -> slowest(result, Integer.MAX_VALUE).toTable());
    }

    /** Returns the latency table, with a row per region and one for all clients. */
    static TextTable latency(RunResult result) {
        WindowRequests requests = new MeasuredRun(result).requests();
        // like the rows of the regions, that of all clients has only the served requests
        boolean isCensored = result.lowerBounds().contains(LatencyStatistic.MAX.metric());
        TextTable table = new TextTable()
                .text(isCensored ? "latency if served, ms" : "latency, ms")
                .figures("operations", "p50", "p90", "p99", "p99.9", "max");
        requests.latencyByGroup().forEach((group, latency) -> addLatency(table, group, latency));
        addLatency(
                table,
                "all clients",
                isCensored ? LatencyHistogram.parse(requests.latencyHistogram()).summary() : requests.latency());
        return table;
    }

    /** Formats a latency, or returns a dash if no operation succeeded. */
    static String millis(LatencySummary latency, double millis) {
        return latency.count() == 0 ? ReportNumbers.NONE : ReportNumbers.hundredths(millis);
    }

    private static void addLatency(TextTable table, String group, LatencySummary latency) {
        table.row(
                group,
                ReportNumbers.integer(latency.count()),
                millis(latency, latency.p50Millis()),
                millis(latency, latency.p90Millis()),
                millis(latency, latency.p99Millis()),
                millis(latency, latency.p999Millis()),
                millis(latency, latency.maxMillis()));
    }

    /** Returns throughput and latency for each step of a stepped load. */
    private static TextTable loadSteps(RunResult result) {
        TextTable table = new TextTable()
                .figures("step from, s", "offered/s", "completed/s", "p50, ms", "p95", "p99", "incomplete");
        for (LoadStep step : result.loadSteps()) {
            LatencySummary latency = step.latency();
            table.row(
                    ReportNumbers.of(step.fromSeconds()),
                    NumberFormats.fixed(step.askedPerSecond(), 1),
                    NumberFormats.fixed(step.donePerSecond(), 1),
                    millis(latency, latency.p50Millis()),
                    millis(latency, latency.p95Millis()),
                    millis(latency, latency.p99Millis()),
                    ReportNumbers.integer(step.notDone()));
        }
        return table;
    }

    /** Returns outcomes and latency by operation kind. */
    private static TextTable kinds(RunResult result) {
        TextTable table = new TextTable()
                .text("kind, ms")
                .figures("succeeded", "failed", "abandoned", "p50", "p95", "p99", "max");
        for (KindLatency kind : new MeasuredRun(result).requests().operationsByKind()) {
            String onlyWay =
                    kind.ways().size() == 1 ? ", " + String.join("", kind.ways().keySet()) : "";
            addKind(
                    table,
                    kind.kind() + onlyWay,
                    kind.latency(),
                    ReportNumbers.integer(kind.failed()),
                    ReportNumbers.integer(kind.abandoned()));
            if (onlyWay.isEmpty()) {
                kind.ways().forEach((way, latency) -> addKind(table, "  " + way, latency, "", ""));
            }
        }
        return table;
    }

    private static void addKind(TextTable table, String name, LatencySummary latency, String failed, String abandoned) {
        table.row(
                name,
                ReportNumbers.integer(latency.count()),
                failed,
                abandoned,
                millis(latency, latency.p50Millis()),
                millis(latency, latency.p95Millis()),
                millis(latency, latency.p99Millis()),
                millis(latency, latency.maxMillis()));
    }

    /** Returns the slowest operations. */
    static TextTable slowest(RunResult result, int limit) {
        TextTable table = new TextTable()
                .text("slowest", "key")
                .figures("client", "requested at, s", "latency, ms")
                .text("longest phase")
                .text("active faults", FAULT_WIDTH);
        for (SlowOperation slow :
                result.slowestOperations().stream().limit(limit).toList()) {
            Double phase = slow.phaseMillis();
            table.row(
                    slow.kind(),
                    slow.key() == null ? "" : slow.key(),
                    ReportNumbers.integer(slow.client()),
                    ReportNumbers.thousandths(slow.atSeconds()),
                    ReportNumbers.hundredths(slow.latencyMillis()),
                    phase == null ? "" : slow.phase() + " " + ReportNumbers.hundredths(phase),
                    firstFaults(slow.faults()));
        }
        return table;
    }

    /** A fault of a region is one fault for each of its nodes. */
    private static String firstFaults(List<String> faults) {
        int omitted = faults.size() - LISTED_FAULTS;
        return omitted <= 0
                ? String.join("; ", faults)
                : String.join("; ", faults.subList(0, LISTED_FAULTS)) + "; "
                        + ReportNumbers.counted(omitted, "more fault");
    }

    /** Returns the latency breakdown by phase. The result must have at least one phase. */
    private static TextTable phases(RunResult result) {
        long operations = result.phases().get(0).operations();
        TextTable table = new TextTable()
                .text("phase, of " + ReportNumbers.counted(operations, "operation"))
                .figures("mean, ms", "fraction", "p50", "p99", "max");
        for (PhaseLatency phase : result.phases()) {
            table.row(
                    phase.phase(),
                    ReportNumbers.hundredths(phase.meanMillis()),
                    String.format(Locale.ROOT, "%.1f %%", 100 * phase.share()),
                    ReportNumbers.hundredths(phase.p50Millis()),
                    ReportNumbers.hundredths(phase.p99Millis()),
                    ReportNumbers.hundredths(phase.maxMillis()));
        }
        return table;
    }

    /**
     * Returns the client-visible impact of each fault. If there are many, only those with the longest outages are
     * listed.
     */
    private static TextTable faultImpacts(RunResult result) {
        TextTable table =
                new TextTable().text("after a fault began").figures("longest outage, s", "throughput recovery, s");
        List<FaultImpact> impacts = FaultRows.ofImpacts(result.faultImpacts());
        List<FaultImpact> worst = impacts.size() <= Timeline.MAX_FAULTS
                ? impacts
                : impacts.stream()
                        .sorted(Timeline.LONGEST_OUTAGE_FIRST)
                        .limit(Timeline.MAX_FAULTS)
                        .toList();
        for (FaultImpact impact : worst) {
            table.row(impact.fault(), outage(impact), recovery(impact));
        }
        if (impacts.size() > worst.size()) {
            FaultImpact last = worst.getLast();
            table.row(
                    "and " + ReportNumbers.integer(impacts.size() - worst.size()) + " more, at most",
                    last.outageOpen() ? "unknown" : ReportNumbers.thousandths(last.outageSeconds()),
                    "");
        }
        return table;
    }

    /** Formats the outage, or returns a dash if the fault caused none. */
    static String outage(FaultImpact impact) {
        if (impact.outageOpen()) {
            return ReportNumbers.ABOVE + ReportNumbers.thousandths(impact.outageSeconds());
        }
        return impact.outageSeconds() == 0 ? ReportNumbers.NONE : ReportNumbers.thousandths(impact.outageSeconds());
    }

    private static String recovery(FaultImpact impact) {
        Double recovery = impact.recoverySeconds();
        if (recovery != null) {
            return ReportNumbers.thousandths(recovery);
        }
        return impact.throughputLost() ? "not in this run" : ReportNumbers.NONE;
    }

    /** Adds availability and the protocol's own metrics. */
    private static void addMetrics(Report report, RunResult result, MetricLabels labels) {
        TextTable table = new TextTable().text("metric").figures("value");
        // the table of operations has the latency of each kind
        Map<String, Number> shown = Maps.filterKeys(result.measures(), name -> !Access.isLatencyMetric(name));
        shown.forEach((name, value) -> table.row(name, ReportNumbers.of(value)));
        report.table(table, () -> {
            TextTable labelled = new TextTable().text("metric").figures("value").text("name in options and files");
            shown.forEach((name, value) -> labelled.row(labels.title(name), ReportNumbers.of(value), name));
            return labelled.toTable();
        });
    }

    /** Returns the traffic by message type, and the lost messages by cause. */
    private static TextTable traffic(RunResult result) {
        TextTable table = new TextTable().text("messages").figures("count", "bytes");
        result.messages()
                .forEach((kind, sent) ->
                        table.row(kind, ReportNumbers.integer(sent.messages()), ReportNumbers.integer(sent.bytes())));
        table.row("all messages", ReportNumbers.integer(messages(result)), ReportNumbers.integer(bytes(result)));
        Map<String, Number> values = MetricValues.of(result);
        Number messages = values.get("messagesPerOperation");
        Number bytes = values.get("bytesPerOperation");
        if (messages != null && bytes != null) {
            table.row(
                    result.window() == null ? "per operation" : "per operation in the window",
                    ReportNumbers.above(messages) + ReportNumbers.hundredths(messages.doubleValue()),
                    ReportNumbers.above(bytes) + ReportNumbers.hundredths(bytes.doubleValue()));
        }
        result.drops().forEach((reason, count) -> {
            if (count > 0) {
                table.row(
                        "lost: " + reason.toLowerCase(Locale.ROOT).replace('_', ' '), ReportNumbers.integer(count), "");
            }
        });
        if (result.damaged() > 0) {
            table.row("delivered corrupted", ReportNumbers.integer(result.damaged()), "");
        }
        return table;
    }

    /** Returns the total number of messages sent. */
    static long messages(RunResult result) {
        return result.messages().values().stream()
                .mapToLong(TrafficByKind::messages)
                .sum();
    }

    /** Returns the total number of bytes sent. */
    static long bytes(RunResult result) {
        return result.messages().values().stream()
                .mapToLong(TrafficByKind::bytes)
                .sum();
    }

    @Internal
    public static TextTable administration(List<ActionOutcome> actions) {
        TextTable table = new TextTable().figures("requested at, s").text("action", "outcome");
        boolean hasGroups = actions.stream().anyMatch(action -> action.group() > 0);
        for (ActionOutcome action : actions.subList(0, Math.min(MAX_ACTIONS, actions.size()))) {
            table.row(
                    ReportNumbers.thousandths(action.requestedSeconds()),
                    action.action() + (hasGroups ? " in group " + action.group() : ""),
                    outcome(action));
        }
        if (actions.size() > MAX_ACTIONS) {
            String rest = ReportNumbers.integer(actions.size() - MAX_ACTIONS);
            table.row("", "and " + rest + " more", "in all " + actionCounts(actions));
        }
        return table;
    }

    static String actionCounts(List<ActionOutcome> actions) {
        long pending =
                actions.stream().filter(action -> action.endedSeconds() == null).count();
        long rejected = actions.stream()
                .filter(action -> action.endedSeconds() != null && action.reason() != null)
                .count();
        return ReportNumbers.integer(actions.size() - pending - rejected) + " done, " + ReportNumbers.integer(rejected)
                + " rejected, " + ReportNumbers.integer(pending) + " pending at the end";
    }

    private static String outcome(ActionOutcome action) {
        Double ended = action.endedSeconds();
        if (ended == null) {
            return "pending at the end";
        }
        String after = " after " + ReportNumbers.thousandths(ended - action.requestedSeconds()) + " s";
        return action.reason() == null ? "done" + after : "rejected" + after + ": " + action.reason();
    }

    private static TextTable utilization(RunResult result) {
        List<NodeUse> nodes = result.nodes();
        TextTable table = new TextTable()
                .text(utilizationTitle(nodes.size()))
                .figures("CPU", "inbox, mean", "max", "NIC", "disk");
        busiest(new MeasuredRun(result).nodes())
                .forEach(node -> table.row(
                        nameOf(node, result),
                        percent(node.cpu()),
                        ReportNumbers.hundredths(node.meanInbox()),
                        ReportNumbers.integer(node.longestInbox()),
                        node.networkCard() == 0 ? "" : percent(node.networkCard()),
                        percent(node.disk())));
        return table;
    }

    static String nameOf(NodeUse node, RunResult result) {
        List<String> names = result.nodeNames();
        return names == null ? "node " + node.node() : names.get(node.node());
    }

    /** Returns all replicas if there are few, otherwise those with the highest CPU utilization, ordered by id. */
    static List<NodeUse> busiest(List<NodeUse> nodes) {
        Comparator<NodeUse> busiestFirst =
                Comparator.comparingDouble(NodeUse::cpu).reversed().thenComparingInt(NodeUse::node);
        return Ordering.from(busiestFirst).leastOf(nodes, MAX_NODE_ROWS).stream()
                .sorted(Comparator.comparingInt(NodeUse::node))
                .toList();
    }

    private static String utilizationTitle(int nodes) {
        return nodes <= MAX_NODE_ROWS
                ? "utilization"
                : "utilization, top " + MAX_NODE_ROWS + " of " + ReportNumbers.integer(nodes);
    }

    private static String percent(double fraction) {
        return String.format(Locale.ROOT, "%.1f %%", 100 * fraction);
    }

    /** Returns the text that follows "stopped" or "interrupted" for a run that ended early. */
    @Internal
    public static String partial(Scenario scenario, RunResult result) {
        return "after " + simulated(result) + " of " + DurationText.format(scenario.duration())
                + "; checks and metrics cover only that time";
    }

    private static String simulated(RunResult result) {
        return DurationText.format(Duration.ofMillis(Math.round(result.virtualSeconds() * 1e3)));
    }
}
