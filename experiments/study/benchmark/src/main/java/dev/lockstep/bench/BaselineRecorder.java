package dev.lockstep.bench;

import dev.lockstep.cost.Costs;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.ProtocolCost;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.StoredScenario;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.RunFigures;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Records the runs of a sweep as a baseline, which gates on the headline metrics. */
public final class BaselineRecorder implements SweepSink {

    private final SweepPlan plan;
    private final List<List<BaselineRun>> runs = new ArrayList<>();

    private final Map<String, JsonNode> written = new TreeMap<>();

    /** Creates a recorder for a sweep over the suite's {@link BenchSuite#arms}. Reruns use the defaults of their own time. */
    public BaselineRecorder(SweepPlan plan, BenchSuite suite) {
        this(plan);
        suite.cases().forEach(one -> written.put(one.name(), one.storable()));
    }

    /** Creates a recorder whose baseline fixes every field of the scenarios, so that reruns miss a changed default. */
    public BaselineRecorder(SweepPlan plan) {
        this.plan = plan;
        plan.cells().forEach(cell -> runs.add(new ArrayList<>()));
    }

    @Override
    public void completed(SweepRun run) {
        runs.get(run.cell().index()).add(of(run));
    }

    /**
     * Returns a baseline of the runs received so far.
     *
     * @param costs the CPU cost of simulating the cases; null if it was not measured
     */
    public Baseline baseline(@Nullable Costs costs) {
        return baseline(costs, cell -> cell.scenario().name());
    }

    /** Returns a baseline with a case for each cell of a grid, as {@link GridBaseline} names them. */
    @Internal
    public Baseline gridBaseline(@Nullable Costs costs) {
        return baseline(costs, cell -> GridBaseline.caseName(plan, cell));
    }

    private Baseline baseline(@Nullable Costs costs, Function<Cell, String> caseNames) {
        Set<String> threaded = protocolsThatDependOnJdk();
        boolean hasProtocolCosts = plan.addedMetrics().stream()
                .anyMatch(metric -> ProtocolCost.named(metric.name()).isPresent());
        List<BaselineCase> cases = new ArrayList<>();
        for (Cell cell : plan.cells()) {
            MetricRegistry metrics = MetricRegistry.of(cell.scenario());
            BaselineCase one = new BaselineCase(
                    caseNames.apply(cell),
                    StoredScenario.of(cell.scenario()).without(ScenarioTree.REVISION),
                    runs.get(cell.index()),
                    revisions(metrics, runs.get(cell.index())),
                    written.get(cell.scenario().name()),
                    null);
            cases.add(GateChoice.withDefault(one, metrics));
        }
        return Baseline.of(plan.seeds(), cases, costs, !threaded.isEmpty() || hasProtocolCosts)
                .withAdded(plan.addedMetrics());
    }

    private static SortedMap<String, Integer> revisions(MetricRegistry metrics, List<BaselineRun> runs) {
        SortedMap<String, Integer> revisions = new TreeMap<>(metrics.revisions());
        for (BaselineRun run : runs) {
            ResourceMetrics.REGISTERED.stream()
                    .filter(metric -> run.figures().containsKey(metric.name()))
                    .forEach(metric -> revisions.put(metric.name(), ResourceMetrics.revisionIn(run.figures(), metric)));
        }
        revisions.values().removeIf(revision -> revision == 0);
        return revisions;
    }

    private Set<String> protocolsThatDependOnJdk() {
        // the smallest case of each protocol is the cheapest to start
        Set<String> protocols = new HashSet<>();
        return plan.cells().stream()
                .map(Cell::scenario)
                .sorted(Comparator.comparingInt(Scenario::nodes))
                .filter(scenario -> protocols.add(scenario.protocol()))
                .filter(Runner::dependsOnJdk)
                .map(Scenario::protocol)
                .collect(Collectors.toSet());
    }

    static BaselineRun of(SweepRun run) {
        SortedMap<String, Double> metrics = new TreeMap<>();
        Map<String, Number> values = RunFigures.of(run.result());
        values.forEach((name, value) -> metrics.put(name, value.doubleValue()));
        return new BaselineRun(
                run.result().seed(),
                run.result().fingerprint(),
                run.result().held(),
                metrics,
                LowerBound.namesIn(values, List.of()));
    }
}
