package dev.lockstep.report;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.kernel.StopReason;
import dev.lockstep.measure.cluster.ChurnMeasure;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.metric.MixedPeriods;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Preformatted;
import dev.lockstep.report.setup.SweepLines;
import dev.lockstep.results.FaultNotes;
import dev.lockstep.results.NoteText;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Report;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.results.RunLogReport;
import dev.lockstep.results.Summary;
import dev.lockstep.results.TextTable;
import dev.lockstep.results.UndecidedText;
import dev.lockstep.results.Verdicts;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Churn;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.results.TakenNames;
import dev.lockstep.sweep.EstimateText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * Selects what one run leads with. If a check failed, its violation replaces the metrics, which move to the details.
 *
 * @param scenario null if only the result is known
 */
@Internal
public record RunSummary(@Nullable Scenario scenario, RunResult result, RunDetails details) implements ShownResult {

    private static final Block GAP = new Preformatted("", "\n");

    @Override
    public CheckSummary checks() {
        return CheckSummary.EMPTY.plus(result.verdict(), result.checks());
    }

    @Override
    public Outcome content() {
        MetricRegistry metrics = scenario == null ? SpreadReport.metricsOf(result) : MetricRegistry.of(scenario);
        Timeline timeline = new Timeline(result);
        Outcome outcome = new Outcome(result.scenario(), () -> report(metrics, timeline))
                .ofOneRun()
                .fingerprint(result.fingerprint());
        if (result.held()) {
            addAnswer(outcome.summary(), metrics, timeline);
        } else {
            outcome.summary().textOnly(outcomes(result));
        }
        return scenario == null ? outcome : outcome.fields(Map.of("notes", NoteText.of(scenario, result)));
    }

    private Report report(MetricRegistry metrics, Timeline timeline) {
        Report report = new Report(Report.RESULT, RunReport.AVAILABILITY, "Latency");
        if (!result.held()) {
            report.textOnly(facts(result, true))
                    .gap()
                    .textOnly(
                            hasOperations(result)
                                    ? timeline.lines(result.faults())
                                    : timeline.faults(result.faults(), Timeline.MAX_FAULTS));
        }
        if (result.held() && metrics.onlyAcceptsItems() && hasOperations(result)) {
            report.textOnly(new Facts(ofClients(result))).gap().textOnly(timeline.chart(result.faults()));
        }
        List<Fact> service = new ArrayList<>();
        add(service, "outages", RunSentences.outages(result));
        add(service, "leases", RunSentences.leases(result));
        report.section(RunReport.AVAILABILITY)
                .charts(() -> service.isEmpty() ? List.of() : List.of(new Facts(service)));
        RunReport.addDetails(report, result, details, metrics, scenario);
        if (scenario != null) {
            report.scenario(
                    result.stopped().equals(StopReason.STOPPED.name())
                            ? "This run was stopped early. Its scenario and seed give a longer run, with another fingerprint:"
                            : "This scenario and seed reproduce the fingerprint " + result.fingerprint() + ":",
                    scenario);
        }
        return report;
    }

    @Override
    public Outcome withVerdict(Outcome content, RunLog log) {
        content.summary()
                .violations(result.violations().stream().map(Violation::text).toList())
                .notesOf(shown -> NoteText.lines(result, shown))
                .notes(FaultNotes.of(result.faults()));
        if (scenario != null) {
            content.summary().notes(SweepLines.notes(List.of(scenario)));
        }
        if (result.held()) {
            new MeasuredRun(result)
                    .leaderText()
                    .ifPresent(text -> content.summary().notes(List.of(NoteText.PREFIX + "the leader was " + text)));
        }
        content.fields(FaultNotes.fields(log.notes()));
        // the notes of a log are worded for several runs
        RunLog withoutNotes = RunLog.of(result).evaluating(log.thresholds());
        return content.with(
                withoutNotes,
                Verdicts.of(result.verdict()),
                UndecidedText.lines(result.held() ? result.undecided() : List.of()));
    }

    private void addAnswer(Summary summary, MetricRegistry metrics, Timeline timeline) {
        summary.textOnly(RunLogReport.checks(checks(), CheckStatus.PASSED));
        if (metrics.spreadsItems()) {
            TextTable table = new TextTable().text("metric").figures("value");
            SpreadReport.items(result, metrics, scenario).forEach(item -> table.row(item.label(), item.value()));
            if (!table.isEmpty()) {
                summary.textOnly(table.toTable());
            }
        }
        boolean showsClients = !metrics.onlyAcceptsItems();
        if (!showsClients) {
            summary.showing(metrics.leading());
        }
        summary.textOnly(GAP).textOnly(facts(result, showsClients)).textOnly(outcomes(result));
        if (scenario != null) {
            addSelected(summary, metrics, MetricSelection.of(scenario).names());
        }
        if (hasOperations(result) && showsClients) {
            summary.textOnly(GAP).textOnly(new Preformatted("", String.join("\n", timeline.chart(result.faults()))));
        } else if (!metrics.spreadsItems()) {
            TextTable table = new TextTable().text("metric").figures("value");
            MetricLabels labels = new MetricLabels(metrics);
            for (String name : RunHeadlines.names(metrics, result.measures().keySet())) {
                Number value = Objects.requireNonNull(result.measures().get(name));
                table.row(labels.title(name), ReportNumbers.above(value) + RunHeadlines.number(value.doubleValue()));
            }
            if (!table.isEmpty()) {
                summary.textOnly(table.toTable());
            }
        }
        Churn churn = scenario == null ? null : scenario.churn();
        if (churn != null) {
            summary.textOnly(new Facts(List.of(new Fact("churn", churnText(churn)))));
        }
        if (scenario != null && hasOnlyChurn(scenario)) {
            return;
        }
        summary.excerpt(
                Math.min(Timeline.MAX_FAULTS, FaultRows.of(result.faults()).size()),
                rows -> (showsClients ? timeline : new Timeline(ThroughputBars.of(result), List.of(), List.of()))
                        .faults(result.faults(), rows));
    }

    private String churnText(Churn churn) {
        Number crashes = result.measures().get(ChurnMeasure.CRASHES);
        Number down = result.measures().get(ChurnMeasure.DOWN_SHARE);
        if (crashes == null || (scenario != null && !TakenNames.measuresChurn(scenario))) {
            return "not measured";
        }
        String text = ReportNumbers.integer(crashes.longValue()) + (crashes.longValue() == 1 ? " crash" : " crashes");
        if (down == null) {
            return text;
        }
        OptionalDouble longRun = churn.longRunDownShare();
        return text + "; on average " + percent(down.doubleValue()) + " of its nodes were down"
                + (longRun.isPresent() ? " (" + percent(longRun.getAsDouble()) + " in the long run)" : "");
    }

    private static String percent(double share) {
        return NumberFormats.significant(100 * share, 2) + " %";
    }

    private static boolean hasOnlyChurn(Scenario scenario) {
        return scenario.churn() != null
                && scenario.faults().size() == 0
                && scenario.randomFaults() == null
                && scenario.pauses() == null
                && !scenario.toleratesExits();
    }

    private void addSelected(Summary summary, MetricRegistry metrics, List<String> names) {
        TextTable table = new TextTable().text("selected metric").figures("value");
        for (String name : metrics.resolve(names)) {
            Number value = MetricValues.of(result).get(name);
            table.row(
                    new MetricLabels(metrics).title(name),
                    value == null
                            ? "not measured"
                            : ReportNumbers.above(value) + ReportNumbers.of(value.doubleValue()));
        }
        if (!table.isEmpty()) {
            summary.answer(table).answer(MixedPeriods.legend(metrics, metrics.resolve(names)));
        }
    }

    private static boolean hasOperations(RunResult result) {
        return result.operations().invoked() > 0;
    }

    private static Facts outcomes(RunResult result) {
        return Facts.unlabelled(
                hasOperations(result) ? List.of(RunSentences.counts(result.operations()) + " (whole run)") : List.of());
    }

    private static Facts facts(RunResult result, boolean showsClients) {
        List<Fact> facts = showsClients ? ofClients(result) : new ArrayList<>();
        if (!result.administration().isEmpty()) {
            facts.add(new Fact("actions", RunReport.actionCounts(result.administration())));
            result.administration().stream()
                    .filter(action -> action.reason() != null)
                    .findFirst()
                    .ifPresent(action -> facts.add(new Fact("rejected", String.valueOf(action.reason()))));
        }
        if (!result.decisions().isEmpty()) {
            facts.add(new Fact("controllers", new DecisionReport(result.decisions()).summary()));
        }
        MachineReport machines = new MachineReport(result);
        add(facts, "groups", machines.unavailable());
        add(facts, "imbalance", machines.imbalance());
        return new Facts(facts);
    }

    public static List<Fact> ofClients(RunResult result) {
        List<Fact> facts = new ArrayList<>();
        if (hasOperations(result)) {
            MeasuredRun measured = new MeasuredRun(result);
            facts.add(new Fact("latency", measured.latencyText()));
            facts.add(new Fact("throughput", EstimateText.of(measured.requests().operationsPerSecond()) + " op/s"));
            facts.add(new Fact("availability", RunSentences.availability(result).orElse("not measured")));

            add(facts, "leases", RunSentences.leases(result));
        } else if (!RunReport.isApplication(result)) {
            facts.add(new Fact("", "no client operations, so latency, throughput and availability were not measured"));
        }
        return facts;
    }

    private static void add(List<Fact> facts, String label, Optional<String> text) {
        text.ifPresent(present -> facts.add(new Fact(label, present)));
    }
}
