package dev.lockstep.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import com.google.common.base.Suppliers;
import dev.lockstep.cli.BusyMachine;
import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.metric.HeapProbing;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Metrics;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceSample;
import dev.lockstep.realtime.Threads;
import dev.lockstep.sampling.LongerRuns;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.Prediction;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.real.HeapGrowth;
import dev.lockstep.scenario.real.ResourceValues;
import dev.lockstep.study.real.RealOutcome;
import dev.lockstep.study.real.RealReport;
import dev.lockstep.sweep.RealCell;
import dev.lockstep.threshold.Thresholds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** Resources as metrics. A leak is planted in the samples of a short run, because a trend takes 40 s. */
@Tag("ci")
class RealResourcesTest {
    private static final String YAML =
            "{protocol: raft, nodes: 1, duration: 600ms, options: {electionTimeoutMin: 50ms, electionTimeoutMax: 100ms, heartbeatInterval: 10ms}, workload: {openLoop: {rate: 200, start: 200ms}}}";
    private static final Scenario SCENARIO = ScenarioTree.parse(YAML).bind();
    private static final Supplier<RealResult> SHORT = Suppliers.memoize(() -> LongerRuns.until(
            result -> result.operations().succeeded() > 0,
            SCENARIO.duration(),
            duration -> new RealRun(
                            SCENARIO.toBuilder().duration(duration).build(), 1, Threads.perReplica(), Duration.ZERO)
                    .execute(ProgressListener.NONE)));

    @TempDir
    private Path directory;

    /** Returns a minute in which the heap grows at this rate. Its trend has an error of about 4.7. */
    private static RealResult growing(double mebibytesPerMinute) {
        return withHeap(probe -> 20 + mebibytesPerMinute * probe / 12);
    }

    private static RealResult withHeap(IntToDoubleFunction mebibytesAtProbe) {
        List<ResourceSample> samples = IntStream.rangeClosed(2, 11)
                .mapToObj(probe -> new ResourceSample(
                        probe * 5_000_000_000L,
                        Map.of(
                                ResourceFigure.LIVE_HEAP,
                                mebibytesAtProbe.applyAsDouble(probe),
                                ResourceFigure.RETAINED_HEAP,
                                1.0)))
                .toList();
        ObjectNode tree = (ObjectNode) LockstepMapper.json().toTree(SHORT.get());
        tree.put("seconds", 60.0).set("samples", LockstepMapper.json().toTree(samples));
        return LockstepMapper.json().bind(tree, RealResult.class);
    }

    private static List<String> summary(RealResult real) {
        ByteArrayOutputStream out = new CapturedOutput();
        Prediction virtual = Prediction.of(SCENARIO, 1, Duration.ZERO, ProgressListener.NONE, () -> false);
        RealReport.print(new Comparison(real, virtual), new PrintStream(out, true, StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8).strip().lines().toList();
    }

    @Test
    void theCountOfOperationsSaysThatItOmitsTheWarmUp() {
        assertThat(summary(SHORT.get())).anyMatch(line -> line.endsWith("pending at the end"));
        assertThat(summary(RecordCopy.with(SHORT.get(), "measuredFromSeconds", 0.2)))
                .anyMatch(line -> line.endsWith("pending at the end (from 0.2 s)"));
    }

    @Test
    void modeledSyncsAreShownApartFromRealWrites() {
        RealResult modeled = RecordCopy.with(
                growing(0),
                "samples",
                List.of(new ResourceSample(
                        1_000_000_000L, Map.of(ResourceFigure.WRITTEN, 2.0, ResourceFigure.SYNC_LATENCY, 0.25))));
        RealResult onFiles = RecordCopy.with(modeled, "threads", modeled.threads() + ", storage in files");

        assertThat(summary(modeled))
                .contains(
                        "disk         modeled, 0.25 ms per sync; --storage writes real files",
                        "JVM file I/O 2.00 MiB/s written");
        assertThat(summary(onFiles)).contains("disk         2.00 MiB/s written, 0.25 ms per sync");
    }

    private static boolean meets(RealResult real, String threshold) {
        Thresholds thresholds = Thresholds.parse(List.of(threshold), MetricRegistry.ofReal(SCENARIO));
        thresholds.add(real.asRunResult(), "run");
        return thresholds.areKept();
    }

    private static String execute(int exitCode, String... arguments) {
        ByteArrayOutputStream bytes = new CapturedOutput();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        String[] all =
                Stream.concat(Stream.of(arguments), Stream.of("--history=none")).toArray(String[]::new);
        int actual = Verbose.execute(all, out, out);
        assertThat(BusyMachine.discount(actual, bytes.toString(StandardCharsets.UTF_8)))
                .as("%s", bytes)
                .isEqualTo(exitCode);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aLeakIsAVerdictAndTheDetailsHaveTheTotals() {
        List<String> lines = summary(growing(80));

        assertThat(Metrics.leaks(growing(80))).isTrue();
        assertThat(Metrics.leaks(growing(4))).isFalse();
        // only invalid timings can precede it
        assertThat(lines.subList(0, 2)).contains("MEMORY LEAKS: the live heap grows by 80.0 MiB per minute");
        assertThat(String.join("\n", lines))
                .containsSubsequence(
                        "\nCPU ", "\nallocation ", "\nlive heap ", "\nleak rate ", "\nGC pauses ", "\nthread count ");
    }

    @Test
    void aRunWithoutALeakSaysWhatItCouldHaveSeen() {
        assertThat(String.join("\n", summary(growing(2))))
                .contains("could have seen a leak of 4.7 MiB per minute", "at least 6 minutes")
                .doesNotContain("LEAK");
        assertThat(String.join("\n", summary(SHORT.get()))).contains("40 s can show a leak of 7.4 MiB per minute");
    }

    @ParameterizedTest
    @CsvSource({
        "80, <=0, false",
        "5, <=0, false",
        "4, <=0, true",
        "-4, =0, true",
        "80, =0, false",
        "80, <100, true",
        "80, <70, false",
        "80, <83, false",
        "4, <=1, false",
        "0, <=1, false",
        "0, <=5, true",
        "-9, <0, true"
    })
    void aBoundOfZeroForbidsACertainTrendAndAnyOtherMustHoldWithTheError(double growth, String bound, boolean isMet) {
        assertThat(meets(growing(growth), ResourceValues.HEAP_TREND + bound)).isEqualTo(isMet);
    }

    @Test
    void aHeapThatGrowsInStepsIsNotDeclaredFreeOfLeaks() {
        RealResult stepped = withHeap(probe -> probe < 6 ? 20 : 60);
        assertThat(HeapGrowth.of(stepped).orElseThrow().isCertain()).isFalse();
        assertThat(meets(stepped, ResourceValues.HEAP_TREND + "<=0")).isFalse();
        assertThat(String.join("\n", summary(stepped)))
                .contains("may be leaking")
                .doesNotContain("no sign of a leak");
    }

    @ParameterizedTest
    @CsvSource({"0, UNDECIDED", "80, FAILED"})
    void aBoundOnTheHeapIsNotMetWhileTheLeakCheckIsInDoubt(double growth, Conclusion status) {
        Map<String, Number> measures = new TreeMap<>(growing(growth).measures());
        measures.put(HeapGrowth.IN_DOUBT, 1);
        RealResult real = RecordCopy.with(growing(growth), "measures", measures);
        Thresholds thresholds =
                Thresholds.parse(List.of(ResourceValues.HEAP_TREND + "<=0"), MetricRegistry.ofReal(SCENARIO));
        thresholds.add(real.asRunResult(), "run");
        Prediction virtual = Prediction.of(SCENARIO, 1, Duration.ZERO, ProgressListener.NONE, () -> false);

        assertThat(thresholds.areKept()).isFalse();
        assertThat(RealOutcome.of(RealCell.of(SCENARIO, new Comparison(real, virtual), List.of()), thresholds)
                        .status())
                .isEqualTo(status);
    }

    @Test
    void aProbedRunMeetsNoBoundOnGcPauses() {
        assertThat(meets(SHORT.get(), ResourceValues.PAUSED + "<1h")).isTrue();
        assertThat(meets(growing(0), ResourceValues.PAUSED + "<1h")).isFalse();
        assertThat(Metrics.value(growing(0), Metrics.LONGEST_GC_PAUSE)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "true, false, '', true",
        "true, true, '', false",
        "true, false, latencyP99Millis, false",
        "true, false, process.max.gc_longest_pause_ms, false",
        "true, true, latencyP99Millis resources.live_heap_max_mib, true",
        "false, true, latencyP99Millis, true",
        "false, false, resources.gc_pauses resources.live_heap_max_mib, false"
    })
    void theHeapIsProbedIfThatIsRequestedOrDisturbsNothing(
            boolean hasProcesses, boolean hasFault, String bounded, boolean isProbed) {
        Scenario scenario = hasFault
                ? ScenarioTree.parse(YAML)
                        .with(List.of("faults=[{kill: {node: 0, at: 300ms}}]"))
                        .bind()
                : SCENARIO;
        List<String> metrics = Splitter.on(' ').omitEmptyStrings().splitToList(bounded);

        assertThat(HeapProbing.whyOmitted(scenario, hasProcesses, metrics).isEmpty())
                .isEqualTo(isProbed);
    }

    @Test
    void aThresholdOnGcPausesTurnsTheLeakCheckOffUnlessAnotherNeedsIt() throws IOException {
        String file =
                Files.writeString(directory.resolve("scenario.yaml"), YAML).toString();
        String pauses = "--threshold=" + ResourceValues.PAUSED + "<1h";

        assertThat(execute(0, "real", file, "--warm-up=1ms", pauses)).contains("the leak check is off, because");
        assertThat(execute(
                        2, "real", file, "--duration=60s", pauses, "--threshold=" + ResourceValues.HEAP_TREND + "<=0"))
                .contains("use separate runs");
    }

    @Test
    void theTotalAllocationIsThatOfTheChart() {
        ResourceSample second = new ResourceSample(
                1_000_000_000, Map.of(ResourceFigure.ALLOCATED, 2.0, ResourceFigure.OPERATIONS, 32.0));
        ObjectNode tree = (ObjectNode) LockstepMapper.json().toTree(SHORT.get());
        tree.set("samples", LockstepMapper.json().toTree(List.of(second)));

        assertThat(ResourceValues.of(LockstepMapper.json().bind(tree, RealResult.class)))
                .containsEntry(ResourceValues.ALLOCATED, 65_536.0);
    }

    @Test
    void whatWasNotMeasuredIsAbsentAndMeetsNoBound() {
        assertThat(Metrics.value(SHORT.get(), Metrics.HEAP_TREND)).isEmpty();
        assertThat(meets(SHORT.get(), ResourceValues.HEAP_TREND + "<1000")).isFalse();
        assertThat(Metrics.value(SHORT.get(), Metrics.LIVE_HEAP).orElseThrow()).isPositive();
    }

    @Test
    void everyValueIsRegistered() {
        assertThat(MetricRegistry.ofReal(SCENARIO).names())
                .containsAll(ResourceValues.of(growing(1)).keySet());
    }

    @Test
    void javaRejectsAResourceOfASimulation() {
        RunResult simulated = Runner.run(SCENARIO, 1);
        Thresholds thresholds =
                Thresholds.parse(List.of(ResourceValues.LIVE_HEAP + "<1"), MetricRegistry.ofReal(SCENARIO));

        assertThatThrownBy(() -> Metrics.value(simulated, Metrics.LIVE_HEAP)).hasMessageContaining("RealRun");
        assertThatThrownBy(() -> thresholds.add(simulated, "run")).hasMessageContaining("RealRun");
        assertThatThrownBy(() -> MetricRegistry.of(SCENARIO).value(simulated, ResourceValues.LIVE_HEAP))
                .hasMessageContaining("RealRun");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run      | --seed=1         | --threshold=resources.threads_max<9                 | only by 'lockstep real'
            sweep    | --set=nodes=1,3  | --threshold=resources.threads_max<9                 | only by 'lockstep real'
            run      | --seed=1         | --threshold=process.max.threads<9                   | with protocol server
            real     | --seed=1         | --threshold=process.max.threads<9                   | with protocol server
            real     | --duration=30s   | --threshold=resources.heap_trend_mib_per_minute<1   | requires 40s after the warm-up
            real     | --no-leak-check  | --threshold=resources.heap_trend_mib_per_minute<1   | remove --no-leak-check
            real     | --no-sampling    | --threshold=resources.threads_max<9                 | remove --no-sampling
            real     | --seed=1         | --threshold=resources.connections<9                 | --transport tcp
            real     | --seed=1         | --threshold=resources.threads<9 over 5s             | requires 6s after the warm-up
            real     | --seed=1         | --threshold=resources.threads<9 over 1500ms         | whole seconds
            real     | --seed=1         | --threshold=resources.gc_pauses<9 over 5s           | only for the whole run
            """)
    void aThresholdThatCannotBeMeasuredIsRejected(String command, String option, String threshold, String message)
            throws IOException {
        Path file = Files.writeString(directory.resolve("scenario.yaml"), YAML);

        assertThat(execute(2, command, file.toString(), option, threshold)).contains(message);
    }

    @Test
    void onlyARealCaseOfASuiteHasResources() throws IOException {
        assertThat(execute(2, "bench", "--suite", suite(false))).contains("real: true");
        assertThat(execute(1, "bench", "--seeds=1", "--suite", suite(true)))
                .containsPattern("MISSED +resources.live_heap_max_mib +[\\d.,]+ +under 1")
                .doesNotContain("0.00 s of CPU");
    }

    @Test
    void pausesAreCountedWithoutSampling() throws IOException {
        Path file = Files.writeString(directory.resolve("scenario.yaml"), YAML);
        String bound = "--threshold=" + ResourceValues.PAUSES + "<1000";

        assertThat(execute(0, "real", file.toString(), "--warm-up=1ms", "--no-sampling", bound))
                .contains("met: ");
    }

    private String suite(boolean isReal) throws IOException {
        String text = "cases: [{name: one, category: cost, real: " + isReal + ", scenario: " + YAML
                + ", target: [], acceptable: [], critical: [resources.live_heap_max_mib<1]}]";
        return Files.writeString(directory.resolve("suite.yaml"), text).toString();
    }
}
