package dev.lockstep.stranger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.cli.Verbose;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.experiment.CapacityResult;
import dev.lockstep.experiment.CellSelection;
import dev.lockstep.experiment.Experiment;
import dev.lockstep.experiment.ExperimentResult;
import dev.lockstep.experiment.RealThreads;
import dev.lockstep.experiment.RealThreadsResult;
import dev.lockstep.gossip.antientropy.AntiEntropyEvent;
import dev.lockstep.gossip.broadcast.BroadcastEvent;
import dev.lockstep.gossip.rumor.RumorEvent;
import dev.lockstep.gossip.swim.SwimEvent;
import dev.lockstep.metric.MetricConstants;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Metrics;
import dev.lockstep.metric.Request;
import dev.lockstep.metric.Sent;
import dev.lockstep.metric.Signal;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.protocol.Metric;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.syntax.ProtocolTypes;
import dev.lockstep.stranger.ProtocolCopies.Copy;
import dev.lockstep.stranger.ProtocolCopies.Edit;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.RemoteRuns;
import dev.lockstep.sweep.RunPlace;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.sweep.SweepResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A signal works wherever a built-in metric does. Where it can, a test compares it with a built-in one of the same definition. */
class OwnMetricsTest {

    static final Metric FAST = fast(14);
    static final Metric EDITED = fast(8);
    static final Metric REVISED = EDITED.revised(2);
    static final Metric TRAFFIC = Signal.of(Sent.class).sum("traffic").lowerIsBetter();
    static final Metric MEAN = Signal.of(Request.class, Request::millis)
            .in(Metric.Unit.MILLIS)
            .statistic("typical", values -> values.getAverage())
            .lowerIsBetter();
    static final Metric BROKEN = Signal.of(Request.class, request -> Double.NaN).sum("broken");
    static final Metric ELECTED = Signal.of(RaftEvent.LeaderElected.class).sum("wholeRun.elected");

    private static final String YAML = "{protocol: raft, nodes: 3, duration: 5s, workload: {openLoop: {rate: 40}},"
            + " options: {replication: {batchDelay: 15ms}}}";
    private static final Experiment RAFT =
            Experiment.of(Scenario.fromYaml(YAML)).seeds(1, 2);
    private static final String DELAY = "options.replication.batchDelay";

    @TempDir
    private Path directory;

    private static Metric fast(double millis) {
        return Signal.of(Request.class)
                .share("fast", request -> request.millis() <= millis)
                .higherIsBetter();
    }

    @Test
    void estimatesDifferencesAndThresholdsAgreeWithTheBuiltInMetric() {
        ExperimentResult result = RAFT.compareWith("slow", scenario -> scenario.set(DELAY, "60ms"))
                .measure(MEAN, Metrics.LATENCY_MEAN, Metrics.OFFERED)
                .threshold("typical<25ms")
                .run();
        CellSelection slow = result.arm("slow");
        assertThat(slow.difference(MEAN).difference().mean()
                        / slow.difference(Metrics.LATENCY_MEAN).difference().mean())
                .isBetween(0.99, 1.01);
        assertThat(slow.estimate(Metrics.OFFERED).mean()).isBetween(30.0, 50.0);
        assertThatThrownBy(result::assertPassed).hasMessageContaining("typical<25ms");
        assertThatThrownBy(() -> slow.estimate(FAST)).hasMessageContaining("must be passed to measure");
    }

    @Test
    void aRemoteWorkerLoadsTheConstant() {
        assertThat(remotely("FAST").cells().get(0).measures())
                .containsEntry("fast", RAFT.measure(FAST).run().estimate(FAST));
        assertThatThrownBy(() -> remotely("BROKEN"))
                .hasCauseInstanceOf(InvalidInputException.class)
                .hasMessageContaining("metric=broken");
    }

    private SweepResult remotely(String field) {
        RunPlace place = new RunPlace() {
            @Override
            public int slots() {
                return 1;
            }

            @Override
            public String carryOut(String request) {
                return RemoteRuns.carryOut(request);
            }

            @Override
            public void stop() {}

            @Override
            public void close() {}
        };
        return Sweep.of(ScenarioTree.parse(YAML))
                .seeds(Seeds.range(1, 2))
                .prepare()
                .measuring(MetricConstants.with(MetricSelection.NONE, getClass().getName() + "." + field))
                .on(place)
                .run(run -> {});
    }

    @Test
    void eventsOfAllGroupsCount() {
        assertThat(RAFT.vary("nodes", 9)
                        .vary("groups", 3)
                        .vary("clients", 3)
                        .measure(ELECTED)
                        .run()
                        .estimate(ELECTED)
                        .mean())
                .isEqualTo(3);
    }

    @Test
    void badMetricsAreRejected() {
        assertThatThrownBy(() -> RAFT.measure(FAST, EDITED).run()).hasMessageContaining("no other metric has");
        for (String taken : List.of("leaderlessSeconds", "seed", "nodes")) {
            assertThatThrownBy(() -> RAFT.vary("nodes", 3, 5)
                            .measure(Signal.of(Request.class).sum(taken))
                            .run())
                    .hasMessageStartingWith("metric=" + taken + " must have");
        }
        assertThatThrownBy(() -> RAFT.measure(Metric.fraction("mine", "")).run())
                .hasMessageContaining("with Signal");
        assertThatThrownBy(() -> RAFT.measure(BROKEN).run())
                .hasMessageStartingWith("metric=broken")
                .hasMessageContainingAll("NaN", "Request[", "seed 1");
        assertThatThrownBy(() -> RAFT.measure(TRAFFIC).runOnThreads()).hasMessageContaining("only in a simulation");
        assertThatThrownBy(() -> RAFT.measure(FAST).threshold("fast>1% over 1s").run())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("window");
    }

    @Tag("ci")
    @Test
    void theEventOfAnotherProtocolIsAbsentOrRejected() {
        Experiment four = RAFT.vary("nodes", 4).measure(ELECTED);
        ExperimentResult both = four.vary("protocol", "raft", "pbft").run();
        assertThat(both.where("protocol", "raft").estimate(ELECTED).mean()).isEqualTo(1);
        assertThat(both.where("protocol", "pbft").findEstimate(ELECTED)).isEmpty();
        assertThat(both.query().seeds(1, 1).table(ELECTED).column(ELECTED)).containsExactly(1.0, Double.NaN);
        assertThatThrownBy(() -> both.where("protocol", "pbft").query().table(ELECTED))
                .hasMessageContaining("never emits");
        assertThatThrownBy(() -> four.vary("protocol", "pbft").run()).hasMessageContaining("pbft never emits");
        Map<String, Class<?>> events = ImmutableMap.of(
                "raft",
                RaftEvent.class,
                "pbft",
                PbftEvent.class,
                "rumor",
                RumorEvent.class,
                "swim",
                SwimEvent.class,
                "broadcast",
                BroadcastEvent.class,
                "anti-entropy",
                AntiEntropyEvent.class);
        events.forEach((owner, type) -> assertThat(type.getPermittedSubclasses())
                .allSatisfy(event -> assertThat(events.keySet())
                        .filteredOn(protocol -> ProtocolTypes.mayEmit(protocol, event))
                        .containsExactly(owner)));
    }

    @Tag("full")
    @Test
    void aCopyReportsTheSignalsThatItListsAndRejectsThoseOfItsOriginal() {
        Copy copy = ProtocolCopies.variant(
                "rumor",
                "counting",
                new Edit(
                        "RumorProtocol.java",
                        "return RumorMetrics.ALL;",
                        "return List.of(dev.lockstep.metric.Signal.of(RumorEvent.Injected.class).sum(\"wholeRun.injected\"));"));
        copy.run(() -> {
            Scenario scenario =
                    Scenario.fromYaml("{protocol: counting, duration: 9s, workload: {openLoop: {rate: 5, stop: 3s}}}");
            RunResult result = Runner.run(scenario, 1);
            assertThat(result.measures().get("wholeRun.injected").longValue())
                    .isPositive()
                    .isEqualTo(result.operations().succeeded() + 1); // and the initial rumor
            Metric listed = MetricRegistry.of(scenario).require("wholeRun.injected");
            Experiment.of(scenario)
                    .seeds(1, 1)
                    .measure(listed)
                    .threshold("wholeRun.injected>0")
                    .run()
                    .assertPassed();
            assertThatThrownBy(() -> Experiment.of(scenario)
                            .measure(Signal.of(RumorEvent.Delivered.class).sum("reached"))
                            .run())
                    .hasMessageContaining("counting never emits");
        });
        for (Class<?> event : List.of(RaftEvent.LeaderElected.class, PbftEvent.Committed.class)) {
            Copy other = ProtocolCopies.unchanged(event.getPackageName().replace("dev.lockstep.", ""));
            other.run(
                    () -> assertThat(ProtocolTypes.mayEmit(other.name(), event)).isFalse());
        }
    }

    @Tag("ci")
    @Test
    void resumingMeasuresANewMetricAndRejectsAnEditedOne() {
        Experiment saved = RAFT.saveTo(directory).resume();
        saved.run();
        Estimate expected = RAFT.measure(FAST).run().estimate(FAST);
        assertThat(saved.measure(FAST).run().estimate(FAST)).isEqualTo(expected);
        assertThat(saved.measure(FAST).run().estimate(FAST)).isEqualTo(expected);
        assertThatThrownBy(() -> saved.measure(EDITED).run()).hasMessageContainingAll("has changed", "revised(2)");
        assertThatThrownBy(saved::run).hasMessageContaining("has the metric fast");
        assertThat(saved.measure(REVISED).run().estimate(REVISED).mean()).isLessThan(expected.mean());
    }

    @Tag("ci")
    @Test
    void aBaselineGatesInTheDirectionOfTheMetric() {
        Path file = directory.resolve("baseline.json");
        Experiment gated = RAFT.seeds(1, 3).measure(FAST);
        gated.saveBaseline(file).assertPassed();
        gated.vary(DELAY, "0s").compareWithBaseline(file).assertPassed();
        assertThatThrownBy(gated.vary(DELAY, "90ms").compareWithBaseline(file)::assertPassed)
                .hasMessageContaining("fast");
        assertThatThrownBy(() -> RAFT.seeds(1, 3).compareWithBaseline(file))
                .hasMessageContaining("has the metric fast");
    }

    @Tag("ci")
    @Test
    void searchesUseItAsBoundAndGoal() {
        CapacityResult capacity = RAFT.seeds(1, 1)
                .measure(Metrics.OFFERED)
                .threshold("offeredPerSecond<100")
                .capacity(0.1, 500);
        assertThat(capacity.estimate().mean()).isBetween(75.0, 120.0);
        assertThat(capacity.curve(Metrics.OFFERED)).isNotEmpty();
        assertThat(RAFT.seeds(1, 3)
                        .measure(FAST)
                        .threshold("fast>99%")
                        .tuning()
                        .over(DELAY, List.of("0s", "15ms"))
                        .samples(0)
                        .minimize(MEAN)
                        .settings())
                .containsEntry(DELAY, "0s");
    }

    @Tag("full")
    @Test
    void realThreadsRecordIt() {
        RealThreadsResult result = RAFT.seeds(1, 1)
                .measure(MEAN, ELECTED)
                .runOnThreads(RealThreads.defaults().withWarmUp(Duration.ZERO));
        assertThat(result.cells().get(0).runs().get(0).measures()).containsKeys("typical", "wholeRun.elected");
        assertThat(result.simulated(ELECTED).mean()).isEqualTo(1);
    }

    @Tag("ci")
    @Test
    void shardsNameTheConstantAndMergeToTheWholeSweep() throws IOException {
        String sweep = "sweep @s.yaml --set nodes=3,5 --seeds 1..2 --measure #FAST --threshold fast>1% --out @";
        lockstep(0, sweep + "whole");
        lockstep(0, sweep + "one --shard 1/2");
        lockstep(0, sweep + "two --shard 2/2");
        assertThat(lockstep(0, "merge @one @two --out @merged --measure fast")).contains("fast (fraction)");
        for (String file : List.of("runs.csv", "cells.csv", "sweep.json")) {
            assertThat(directory.resolve("merged").resolve(file))
                    .hasSameTextualContentAs(directory.resolve("whole").resolve(file));
        }
        assertThat(lockstep(2, "merge @one @two --out @edited --measure #EDITED"))
                .contains("has changed");
        lockstep(0, "merge @one @two --out @revised --measure #REVISED");
        assertThat(lockstep(0, "compare --stored @whole @revised --measure fast --measure throughput"))
                .contains("definition of fast");
    }

    @Tag("ci")
    @Test
    void commandsTakeAConstant() throws IOException {
        assertThat(lockstep(1, "run @s.yaml --measure #FAST --measure bytes --threshold fast>99%"))
                .contains("fast (fraction)", "bytes sent");
        assertThat(lockstep(0, "run @s.yaml --seeds 1..2 --measure #FAST --measure offeredPerSecond"))
                .contains("fast (fraction)", "offered per second");
        assertThat(lockstep(0, "saturate @s.yaml --seeds 1 --precision 20% --measure #FAST --threshold throughput<100"))
                .contains("fast (fraction)");
        assertThat(lockstep(0, "tune @s.yaml --minimize #MEAN --samples 0 --seeds 1..3 --over " + DELAY + "=0s,15ms"))
                .contains(DELAY + "=0s");
        assertThat(lockstep(2, "run @s.yaml --measure #FSAT")).contains("must be a static field", "FAST");
        assertThat(lockstep(2, "sweep @s.yaml --measure com.acme.Slo.FAST")).contains("--with");
        for (String command : List.of(
                "run", "run --seeds 1..2", "sweep", "compare --arm nodes=5", "saturate", "tune --minimize broken")) {
            assertThat(lockstep(2, command + " @s.yaml --measure #BROKEN"))
                    .contains("metric=broken must be finite")
                    .doesNotContain("violation");
        }
    }

    @Tag("ci")
    @Test
    void aTrendKnowsTheDirectionAndOmitsEarlierRevisions() throws IOException {
        lockstep(0, "run @s.yaml --measure #FAST --history @db");
        lockstep(0, "run @s.yaml --measure #REVISED --history @db");
        double latest =
                RAFT.seeds(1, 1).measure(REVISED).run().estimate(REVISED).mean();
        assertThat(lockstep(0, "history trends --measure fast --json --history @db"))
                .contains("fast was redefined", Double.toString(latest))
                .doesNotContain("no registered direction");
    }

    /** Runs a command in which {@code @} stands for the directory, and {@code #} for this class. */
    private String lockstep(int exitCode, String command) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), YAML);
        String[] arguments = Stream.of(command.split(" "))
                .map(word -> word.replace("#", getClass().getName() + ".").replace("@", directory + "/"))
                .toArray(String[]::new);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int actual = Verbose.execute(arguments, stream, stream);
        String text = bytes.toString(StandardCharsets.UTF_8);
        assertThat(actual).as("%s%n%s", command, text).isEqualTo(exitCode);
        return text;
    }
}
