package dev.lockstep.tuning;

import com.google.common.io.Resources;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepSink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A throughput maximization problem on which searches are compared. */
record TuningProblem(String name, List<Parameter> parameters, Evaluator evaluator) {

    private static final String RAFT_BATCH = "options.replication.maxBatchEntries=1..4096";
    private static final String RAFT_WINDOW = "options.replication.pipelineEntries=1..16384";
    private static final String PBFT_BATCH = "options.batching.maxRequests=1..1024";
    private static final String PBFT_WINDOW = "options.batching.concurrentBatches=1..256";
    private static final String TENTATIVE = "options.optimizations.tentative=true,false";

    /** Returns the test problems. Do not adjust a search to them, or their comparison becomes biased. */
    static List<TuningProblem> simulated() throws IOException {
        return List.of(
                load("raft-wan", List.of(), RAFT_BATCH, RAFT_WINDOW),
                load("pbft-wan", List.of(), PBFT_BATCH, PBFT_WINDOW, TENTATIVE),
                load(
                        "raft-lan",
                        List.of("steady.p99<20ms"),
                        RAFT_BATCH,
                        RAFT_WINDOW,
                        "options.replication.batchDelay=0s..20ms",
                        "workload.closedLoop.outstanding=1..64"),
                load(
                        "pbft-lan",
                        List.of(),
                        PBFT_BATCH,
                        PBFT_WINDOW,
                        "options.persistence=BACKGROUND,BLOCKING",
                        "options.clients.lanes=1..256",
                        TENTATIVE,
                        "workload.closedLoop.outstanding=1..32"));
    }

    private static TuningProblem load(String name, List<String> bounds, String... over) throws IOException {
        ScenarioTree source = ScenarioTree.parse(
                Resources.toString(Resources.getResource(TuningProblem.class, name + ".yaml"), StandardCharsets.UTF_8));
        Scenario scenario = source.bind();
        Goal goal = Goal.parse("throughput", true, MetricRegistry.of(scenario));
        List<Parameter> parameters =
                Stream.of(over).map(text -> Parameter.parse(text, source)).toList();
        TuningPlan plan =
                new TuningPlan(scenario, goal, bounds, parameters, Seeds.range(1, 5), 0.05, Duration.ofDays(1));
        SearchBudget budget = new SearchBudget(plan.budget(), () -> 0, ProgressListener.NONE);
        return new TuningProblem(
                name,
                parameters,
                new RunEvaluator(
                        plan, source, Objects.requireNonNull(goal.measure()), 1, budget, setting -> SweepSink.NONE));
    }
}
