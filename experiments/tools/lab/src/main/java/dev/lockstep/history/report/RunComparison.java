package dev.lockstep.history.report;

import com.google.common.collect.Lists;
import dev.lockstep.comparison.FieldDifference;
import dev.lockstep.history.RunRow;
import dev.lockstep.history.RunThresholds;
import dev.lockstep.history.StoredRunResult;
import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.measure.latency.LatencyStatistic;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.ResourceNoise;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Block;
import dev.lockstep.page.Page;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Tone;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.recording.RunLine;
import dev.lockstep.report.MeasuredRun;
import dev.lockstep.report.MetricLabels;
import dev.lockstep.report.RunCharts;
import dev.lockstep.report.TimeCharts;
import dev.lockstep.report.setup.SetUpText;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameText;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Report;
import dev.lockstep.results.RunLogReport;
import dev.lockstep.results.Verdicts;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.study.Frames;
import dev.lockstep.study.ProtocolDifferences;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepMetrics;
import dev.lockstep.views.OutcomePage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of two stored runs, with the columns and marks of any other comparison. One run of each has no confidence interval, so no
 * difference is a finding.
 */
@Internal
public final class RunComparison {

    private static final double PERCENT = 100;

    private final Arm first;
    private final Arm other;
    private final List<Arm> arms;
    private final MetricRegistry metrics;
    private final Set<String> measured = new LinkedHashSet<>();

    /** One of the runs. It is {@code loaded} only if this JVM has its protocol, which its notes and charts need. */
    private record Arm(String name, StoredRunResult stored, Optional<Loaded> loaded) {

        static Arm of(int index, String name, StoredRunResult stored) {
            try {
                Scenario scenario = stored.boundScenario();
                RunResult result = stored.isSimulated()
                        ? stored.boundResult(RunResult.class, scenario)
                        : stored.boundResult(RealResult.class, scenario).asRunResult();
                return new Arm(name, stored, Optional.of(new Loaded(RunLog.labelled(index, name, scenario), result)));
            } catch (IllegalArgumentException unknownProtocol) {
                return new Arm(name, stored, Optional.empty());
            }
        }

        /** As in every table, a run that failed a check has no values. */
        @Nullable
        Number value(String metric) {
            return stored.run().held() ? StoredMetrics.of(stored.run(), metric) : null;
        }

        boolean hasInvalidTimings() {
            return ResourceNoise.showsInterference(stored.run().figures());
        }

        String mark() {
            return RunValues.verdict(
                    stored.verdict(), hasInvalidTimings(), stored.thresholds().outcomes());
        }
    }

    private record Loaded(Cell row, RunResult result) {}

    public RunComparison(StoredRunResult first, StoredRunResult other) {
        boolean needsLetters = first.run().scenario().equals(other.run().scenario());
        this.first = Arm.of(0, first.run().scenario() + (needsLetters ? " A" : ""), first);
        this.other = Arm.of(1, other.run().scenario() + (needsLetters ? " B" : ""), other);
        this.arms = List.of(this.first, this.other);
        arms.forEach(arm -> measured.addAll(StoredMetrics.names(arm.stored.run())));
        this.metrics = MetricRegistry.ofStored(first.scenario())
                .and(MetricRegistry.ofStored(other.scenario()))
                .withReported(measured);
    }

    /** Returns the page, which ends with the commands that repeat the runs. */
    public Page page() {
        return OutcomePage.of(
                outcome(),
                arms.stream()
                        .map(arm -> StoredRunCommand.of(arm.stored))
                        .map(repeat -> Objects.requireNonNullElse(repeat.command(), "# " + repeat.note()))
                        .collect(Collectors.joining("\n")));
    }

    private Outcome outcome() {
        List<Loaded> loaded = arms.stream().flatMap(arm -> arm.loaded.stream()).toList();
        RunLog log = new RunLog(Lists.transform(loaded, Loaded::row));
        loaded.forEach(run -> log.addUnchecked(run.row, run.result));
        Outcome outcome = new Outcome(first.name + " compared with " + other.name);
        arms.forEach(arm -> outcome.summary().setUp(setUp(arm)));
        List<String> shown = SweepMetrics.leading(protocols(), measured);
        outcome.summary().showing(shown);
        outcome.answer("cells", values(shown, new RunLogReport(log))).chartEach();
        outcome.detail("fields", "Scenario differences", scenarioDifferences());
        outcome.details().section("Over time and by percentile").charts(this::charts);
        outcome.details()
                .section("All metrics")
                .add(FrameText.table(differences()).toTable());
        addVerdicts(outcome);
        addCaveats(outcome);
        return ProtocolDifferences.addTo(outcome.with(log), log);
    }

    private List<MetricRegistry> protocols() {
        Map<String, MetricRegistry> byName = new LinkedHashMap<>();
        arms.forEach(arm -> byName.put(arm.stored.run().protocol(), MetricRegistry.ofStored(arm.stored.scenario())));
        return List.copyOf(byName.values());
    }

    private static String setUp(Arm arm) {
        RunRow run = arm.stored.run();
        String setUp = arm.loaded
                .map(loaded ->
                        SetUpText.of(arm.name, List.of(loaded.row.scenario()), Seeds.range(run.seed(), run.seed())))
                .orElse(arm.name + ", seed " + run.seed());
        return setUp + (arm.stored.isSimulated() ? "" : ", in real time") + " (run " + run.run() + ")";
    }

    private Frame values(List<String> shown, RunLogReport runs) {
        return Frame.rowsOf(arms)
                .label(ArmGrid.ARM, Arm::name)
                .numbers(Frames.metrics(metrics, shown), (arm, metric) -> arm.value(metric.name()))
                .verdict(Arm::mark)
                .caveat(arm -> arm.loaded.map(loaded -> runs.marks(loaded.row)).orElse(""))
                .note("one run of each, so a difference may be noise; 'lockstep compare' tests it over several seeds")
                .build();
    }

    private Frame differences() {
        MetricLabels labels = new MetricLabels(metrics);
        return Frame.rowsOf(measured)
                .label("metric", labels::title)
                .number("first", first.name, first::value)
                .number("other", other.name, other::value)
                .number("percent", "difference (%)", name -> percent(first.value(name), other.value(name)))
                .build();
    }

    /** The difference from or to a lower bound is unknown. */
    private static @Nullable Double percent(@Nullable Number from, @Nullable Number to) {
        if (from == null || to == null || from instanceof LowerBound || to instanceof LowerBound) {
            return null;
        }
        return PERCENT * (to.doubleValue() - from.doubleValue()) / Math.abs(from.doubleValue());
    }

    /** The options of two protocols have nothing in common, and would drown out what the user has chosen. */
    private Frame scenarioDifferences() {
        boolean isOneProtocol = protocols().size() == 1;
        List<FieldDifference> fields =
                FieldDifference.between(first.stored.scenario(), other.stored.scenario()).stream()
                        .filter(field -> !field.path().equals("name"))
                        .filter(field -> isOneProtocol || !field.path().startsWith("options"))
                        .toList();
        return Frame.rowsOf(fields)
                .label("field", FieldDifference::path)
                .text("first", first.name, FieldDifference::first)
                .text("other", other.name, FieldDifference::other)
                .build();
    }

    /** Returns the charts of each run's own page, with a line for each run, and says which lines are absent or incomplete. */
    private List<Block> charts() {
        Map<String, RunResult> results = new LinkedHashMap<>();
        Map<String, LatencyHistogram> latencies = new LinkedHashMap<>();
        List<Block> blocks = new ArrayList<>();
        for (Arm arm : arms) {
            RunResult result = arm.loaded.map(Loaded::result).orElse(null);
            if (result == null) {
                blocks.add(new Prose(arm.name + " has no lines, because its protocol or scenario cannot be loaded."));
            } else if (result.operations().invoked() == 0) {
                blocks.add(new Prose(arm.name + " has no lines, because it had no client operations."));
            } else {
                results.put(arm.name, result);
                addLatencies(arm.name, result, latencies).map(Prose::new).ifPresent(blocks::add);
            }
        }
        if (!results.isEmpty()) {
            blocks.add(TimeCharts.throughputs(results));
        }
        if (!latencies.isEmpty()) {
            blocks.add(RunCharts.percentiles(latencies, Map.of()));
        }
        return Report.inGrid(blocks);
    }

    /** Adds the latencies in the measurement window of a run, and returns what a reader must know about them. */
    private static Optional<String> addLatencies(String name, RunResult result, Map<String, LatencyHistogram> into) {
        LatencyHistogram served =
                LatencyHistogram.parse(new MeasuredRun(result).requests().latencyHistogram());
        if (served.count() == 0) {
            return Optional.of(name + " has no line of latencies, because none of its measured requests was served.");
        }
        into.put(name, served);
        return result.lowerBounds().contains(LatencyStatistic.MAX.metric())
                ? Optional.of("The latencies of " + name + " are those of its served requests. Others went unserved.")
                : Optional.empty();
    }

    /** Each run keeps the verdict that it has. */
    private void addVerdicts(Outcome outcome) {
        for (Arm arm : arms) {
            Banner checks = Verdicts.of(arm.stored.verdict());
            RunThresholds thresholds = arm.stored.thresholds();
            outcome.summary()
                    .violations(Stream.ofNullable(arm.stored.run().violation())
                            .map(violation -> arm.name + ": " + violation)
                            .toList());
            outcome.summary().verdict(new Banner(checks.tone(), arm.name + ": " + checks.text()));
            if (thresholds.tone() == Tone.BAD || thresholds.tone() == Tone.WARNING) {
                outcome.summary()
                        .verdict(new Banner(thresholds.tone(), arm.name + ": thresholds " + thresholds.text()));
            }
        }
    }

    private void addCaveats(Outcome outcome) {
        if (protocols().size() == 1 && differ(stored -> stored.run().figures().get(RunLine.METRICS_REVISION))) {
            outcome.reservation(
                    "some metrics were redefined between these runs, so a difference may not be the system's");
        } else if (differ(
                stored -> stored.origin() == null ? null : stored.origin().runtimeRevision())) {
            outcome.reservation("the runs are of different releases, so a difference may be the simulator's");
        }
    }

    private boolean differ(Function<StoredRunResult, @Nullable Object> property) {
        return !Objects.equals(property.apply(first.stored), property.apply(other.stored));
    }
}
