package dev.lockstep.study.scorecard;

import com.google.common.base.CaseFormat;
import dev.lockstep.data.DurationText;
import dev.lockstep.node.Internal;
import dev.lockstep.report.setup.SetUpText;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameBuilder;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.syntax.LossText;
import dev.lockstep.scorecard.Contender;
import dev.lockstep.scorecard.Criterion;
import dev.lockstep.scorecard.Disruption;
import dev.lockstep.scorecard.ProtocolScores;
import dev.lockstep.scorecard.ProtocolScores.CurvePoint;
import dev.lockstep.scorecard.Schedule;
import dev.lockstep.scorecard.Score;
import dev.lockstep.scorecard.ScorecardPlan;
import dev.lockstep.scorecard.ScorecardResult;
import dev.lockstep.scorecard.ScorecardResult.Section;
import dev.lockstep.study.ProtocolDifferences;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.EstimateText;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A scorecard as an outcome: a summary of a few rows, and the conclusions and all rows as its details. */
@Internal
public final class ScorecardReport {

    private static final List<Double> PERCENTILES = List.of(1.0, 10.0, 25.0, 50.0, 75.0, 90.0, 95.0, 99.0, 99.9);

    private final ScorecardResult result;
    private final ScorecardPlan plan;

    public ScorecardReport(ScorecardResult result) {
        this.result = result;
        this.plan = result.plan();
    }

    /** Returns the first line, which is known before any run. */
    public static String setUp(ScorecardPlan plan) {
        Scenario first = plan.contenders().get(0).scenario();
        IntSummaryStatistics nodes = plan.contenders().stream()
                .mapToInt(contender -> contender.scenario().nodes())
                .summaryStatistics();
        List<Scenario> scenarios =
                plan.contenders().stream().map(Contender::scenario).toList();
        String loss = LossText.ofNetworks(scenarios);
        String values = SetUpText.valueSizes(scenarios);
        return names(plan, " | ") + ": "
                + (nodes.getMin() < nodes.getMax() ? nodes.getMin() + " to " : "")
                + ReportNumbers.counted(nodes.getMax(), "node") + ", " + SetUpText.networks(List.of(first)) + ", "
                + Stream.of(SetUpText.bandwidths(scenarios), loss)
                        .filter(part -> !part.isEmpty())
                        .map(part -> part + ", ")
                        .collect(Collectors.joining())
                + ReportNumbers.counted(first.clients(), "client") + ", " + EstimateText.of(plan.rate()) + " op/s, "
                + EstimateText.of(100 * plan.load().operations().readShare()) + " % reads, "
                + (values.isEmpty() ? "" : values + ", ") + "seeds " + plan.seeds();
    }

    /** Returns the outcome, given the checks that the log has counted. */
    public Outcome outcome(CheckSummary checks) {
        Outcome outcome = new Outcome("Scorecard: " + names(plan, ", "))
                .json(this::toJson)
                .fingerprint(result.fingerprint());
        // the measured run on real threads has no checks, but a node can fail in it
        if (!result.failures().isEmpty() && checks.status() != CheckStatus.FAILED) {
            outcome.failed("A CHECK FAILED on real threads");
        }
        new ScorecardTable(result).addTo(outcome, result.notes());
        addCharts(outcome);
        outcome.detail(
                "clusters",
                "Clusters",
                Frame.rowsOf(plan.contenders())
                        .label("protocol", Contender::name)
                        .number(
                                "nodes",
                                "nodes",
                                contender -> contender.scenario().nodes())
                        .number(
                                "toleratedCrashes",
                                "tolerates crashed",
                                contender -> contender.toleratedCrashes().stream()
                                        .boxed()
                                        .findFirst())
                        .number("toleratedByzantine", "Byzantine", Contender::toleratedByzantine)
                        .build());
        addDetails(outcome);
        outcome.summary().answer(unchecked());
        return outcome;
    }

    /** Returns the trade-offs as sentences. */
    public List<String> conclusions() {
        return Stream.concat(
                        TradeOffs.of(result).stream(),
                        Stream.of(
                                ProtocolDifferences.ofColumns(result.columns()).sentences()))
                .filter(sentence -> !sentence.isEmpty())
                .toList();
    }

    private Map<String, Object> toJson() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("seeds", plan.seeds().listing());
        json.put("protocols", result.columns().stream().map(this::toJson).toList());
        json.put("conclusions", conclusions());

        json.put("unchecked", unchecked());
        json.put("failures", result.failures());
        json.put("held", result.failures().isEmpty());
        json.put("fingerprint", result.fingerprint());
        return json;
    }

    private Map<String, Object> toJson(ProtocolScores column) {
        Map<String, Object> scores = new LinkedHashMap<>();
        Map<String, String> absent = new LinkedHashMap<>();
        for (Criterion criterion : result.criteria()) {
            Score score = column.score(criterion);
            scores.computeIfAbsent(
                    criterion.name(),
                    name -> score.estimate() != null && score.isLowerBound()
                            ? score.estimate().marked(Estimate.Bound.LOWER, null)
                            : score.estimate());
            if (!score.isComplete()) {
                absent.put(criterion.name(), score.whyAbsent());
            }
        }
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("protocol", column.name());

        ProtocolDifferences.waitsForDisk(column).ifPresent(waits -> json.put("waitsForDisk", waits));
        json.put("scores", scores);
        json.put("absent", absent);

        return json;
    }

    private void addDetails(Outcome outcome) {
        for (Section section : Section.values()) {
            List<Criterion> criteria = result.criteria(section);
            outcome.detail(
                    CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.LOWER_CAMEL, section.name()),
                    section.heading(),
                    ScorecardTable.byProtocol(
                                    result,
                                    criteria,
                                    Criterion::title,
                                    (row, column) -> ScoreText.value(column.score(row)))
                            .note(method(section))
                            .build());
        }
        conclusions().forEach(outcome.details()::prose);
        plan.contenders()
                .forEach(contender -> outcome.details()
                        .scenario(
                                "The scenario that the runs of " + contender.name() + " derive from:",
                                contender.scenario()));
    }

    private void addCharts(Outcome outcome) {
        outcome.detail(
                        "curves",
                        "",
                        series(ProtocolScores::curve, "inFlight", CurvePoint::inFlight)
                                .number(
                                        "throughput",
                                        "throughput (op/s)",
                                        row -> row.getValue().perSecond())
                                .number(
                                        "p50",
                                        "p50 latency (ms)",
                                        row -> row.getValue().p50Millis())
                                .number(
                                        "p99",
                                        "p99 latency (ms)",
                                        row -> row.getValue().p99Millis())
                                .build())
                .unlisted()
                .chartOver("throughput", "p50")
                .chartOver("throughput", "p99");
        if (plan.hasAllRows()) {
            outcome.detail(
                            "bySize",
                            Section.SCALING.heading(),
                            scores(
                                    series(column -> plan.sizes(), "nodes", size -> size),
                                    Criterion::at,
                                    Criterion.THROUGHPUT,
                                    Criterion.MESSAGES))
                    .unlisted()
                    .chartEach();
        }
        outcome.detail(
                        "byFault",
                        Section.FAULTS.heading(),
                        scores(
                                series(column -> List.of(Disruption.values()), "fault", Disruption::label),
                                Criterion::under,
                                Criterion.SERVED,
                                Criterion.RECOVERY))
                .unlisted()
                .chartEach();
        outcome.detail(
                        "staleness",
                        Section.CONSISTENCY.heading(),
                        series(
                                        column -> column.staleness().count() > 0 ? PERCENTILES : List.of(),
                                        "percentile",
                                        percent -> percent)
                                .number(
                                        "staleness",
                                        "staleness of stale reads (ms)",
                                        row -> row.getKey().staleness().percentileMillis(row.getValue()))
                                .build())
                .unlisted()
                .chartEach();
    }

    /** Starts a table with a row for each protocol and point of its series. */
    private <T> FrameBuilder<Map.Entry<ProtocolScores, T>> series(
            Function<ProtocolScores, List<T>> points, String label, Function<T, ?> place) {
        return Frame.rowsOf(result.columns().stream()
                        .flatMap(column -> points.apply(column).stream().map(point -> Map.entry(column, point)))
                        .toList())
                .label("protocol", row -> row.getKey().name())
                .label(label, row -> place.apply(row.getValue()));
    }

    private static <T> Frame scores(
            FrameBuilder<Map.Entry<ProtocolScores, T>> table,
            BiFunction<Criterion, T, Criterion> at,
            Criterion... criteria) {
        for (Criterion one : criteria) {
            table.number(
                    one.name(), one.title(), row -> ScoreText.value(row.getKey().score(at.apply(one, row.getValue()))));
        }
        return table.build();
    }

    private String method(Section section) {
        Schedule schedule = plan.schedule();
        return switch (section) {
            case PERFORMANCE ->
                "For the peak throughput, " + plan.saturatingClients()
                        + " closed-loop clients double their operations"
                        + " in flight until throughput peaks. A protocol that replicates in the background then keeps that load for"
                        + " several of its periods. The other rows are from "
                        + DurationText.format(schedule.steadyLength())
                        + " of the steady load, after its start-up. CPU, messages, bytes and"
                        + " fsyncs are totals over the cluster.";
            case REAL_THREADS ->
                "One short run of the steady load in this JVM. CPU and allocation are those of the replicas; the heap"
                        + " is what one of them retains.";
            case SCALING ->
                "The same measurements with other numbers of replicas. Peak throughput is from the first seed only.";
            case FAULTS ->
                "Each fault lasts " + DurationText.format(schedule.faultLength()) + ", at "
                        + ScorecardTable.faultRates(plan) + ". An operation is served if it"
                        + " succeeds within " + DurationText.format(schedule.deadline()) + " with a value that is not"
                        + " forged. Recovery is the time from the start of the fault until throughput is back at 80 %."
                        + " Faults target " + targets()
                        + (plan.hasAllRows()
                                ? ". The crash at half of each protocol's peak throughput is from the"
                                        + " first seed only, and counts until the backlog has drained so far that operations stop missing the deadline."
                                : ".");
            case CONSISTENCY ->
                "A stale read misses a write that was acknowledged before it began; these rows are without faults, at "
                        + ScorecardTable.rates(plan, plan::ownRate) + ". Lost"
                        + " writes are summed over the faults above, and the time to converge after healing is their"
                        + " longest.";
        };
    }

    private String targets() {
        return plan.contenders().stream()
                .map(contender ->
                        (contender.leaderRole() == null ? "an arbitrary replica" : "the " + contender.leaderRole())
                                + " of " + contender.name())
                .collect(Collectors.joining(", "));
    }

    /** Lists the properties that the verdict does not cover because a protocol does not claim them. */
    private List<String> unchecked() {
        List<String> parts = new ArrayList<>();
        String weak = names(contender -> !contender.isLinearizable());
        String trusting = names(contender -> contender.toleratedByzantine() == 0);
        if (!weak.isEmpty()) {
            parts.add("linearizability of " + weak);
        }
        if (!trusting.isEmpty()) {
            parts.add("Byzantine runs of " + trusting);
        }
        return parts.isEmpty() ? List.of() : List.of("not claimed, so not checked: " + String.join("; ", parts));
    }

    private String names(Predicate<Contender> condition) {
        return plan.contenders().stream().filter(condition).map(Contender::name).collect(Collectors.joining(", "));
    }

    private static String names(ScorecardPlan plan, String separator) {
        return plan.contenders().stream().map(Contender::name).collect(Collectors.joining(separator));
    }
}
