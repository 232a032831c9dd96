package dev.lockstep.recording;

import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.WindowMetrics;
import dev.lockstep.node.RecordClass;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.LockstepVersion;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.RunFigures;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts sessions and runs to spool lines. */
final class Lines {

    private Lines() {}

    static SessionLine session(String id, SessionPlan plan, Instant now) {
        return new SessionLine(
                Spool.FORMAT.name(),
                Spool.FORMAT.version(),
                id,
                plan.kind(),
                plan.command(),
                plan.subject(),
                plan.runs(),
                Recorder.text(now),
                LockstepVersion.current(),
                LockstepVersion.commit(),
                LockstepVersion.isChanged(),
                Machine.current());
    }

    static RunLine run(int number, Cell cell, RunResult result, boolean listsRevisions) {
        Scenario scenario = cell.scenario();
        return new RunLine(
                number,
                RunLine.VIRTUAL,
                result.scenario(),
                cell.scenarioHash(),
                scenario.protocol(),
                scenario.nodes(),
                scenario.clients(),
                ImmutableSortedMap.copyOf(cell.parameters()),
                result.seed(),
                result.fingerprint(),
                result.stopped(),
                result.held(),
                text(result.violations()),
                result.events(),
                result.virtualSeconds(),
                result.wallSeconds(),
                result.cpuSeconds(),
                Recorder.text(Instant.now()),
                withVerdict(stored(result, scenario, listsRevisions), result.verdict()),
                WholeResult.of(result));
    }

    /**
     * Converts a run on real threads. Its CPU time spans many threads, including Maven's, so it appears only in the
     * full result.
     */
    static RunLine run(int number, Cell cell, RealResult result, boolean listsRevisions) {
        Scenario scenario = cell.scenario();
        return new RunLine(
                number,
                RunLine.WALL,
                result.scenario(),
                cell.scenarioHash(),
                scenario.protocol(),
                scenario.nodes(),
                scenario.clients(),
                ImmutableSortedMap.copyOf(cell.parameters()),
                result.seed(),
                null,
                result.stopped(),
                result.held(),
                text(result.violations()),
                result.events(),
                result.seconds(),
                result.seconds(),
                null,
                Recorder.text(Instant.now()),
                withVerdict(stored(result.asRunResult(), scenario, listsRevisions), result.verdict()),
                JsonNodeFactory.instance.pojoNode(result));
    }

    private static @Nullable String text(List<Violation> violations) {
        return violations.isEmpty()
                ? null
                : violations.get(0).invariant() + ": " + violations.get(0).summary();
    }

    /** Marks a run that neither passed nor failed, so that queries need not parse its result. */
    private static Map<String, Double> withVerdict(Map<String, Double> metrics, Verdict verdict) {
        if (verdict.status() == CheckStatus.NOT_RUN) {
            metrics.put(RunLine.UNCHECKED, 1.0);
        }
        if (verdict.status() == CheckStatus.UNDECIDED) {
            metrics.put(RunLine.UNDECIDED_CHECKS, (double) verdict.causes().size());
        }
        return metrics;
    }

    /**
     * Returns the finite metric values, since JSON cannot represent others, plus the revision of the metric
     * definitions.
     */
    private static Map<String, Double> stored(RunResult result, Scenario scenario, boolean listsRevisions) {
        Map<String, Number> metrics = new LinkedHashMap<>(RunFigures.of(result));
        if (result.window() == null && result.operations().invoked() > 0) {
            // in the sweep of an earlier release, these do not have the current definition
            metrics.keySet().removeIf(WindowMetrics::dependsOnWindow);
        }
        Map<String, Double> finite = new LinkedHashMap<>();
        metrics.forEach((name, value) -> {
            if (Double.isFinite(value.doubleValue())) {
                finite.put(name, value.doubleValue());
            }
        });
        LowerBound.namesIn(metrics, List.of()).forEach(name -> finite.put(RunLine.LOWER_BOUND + name, 1.0));
        Map<String, Integer> revisions = MetricRegistry.revisionsOf(Protocols.named(scenario.protocol()));
        finite.put(
                RunLine.METRICS_REVISION,
                revisions.values().stream().mapToDouble(Integer::doubleValue).sum());
        for (Metric metric : MetricSelection.of(scenario).added()) {
            finite.put(RunLine.ADDED + metric.unit() + "." + metric.direction() + "." + metric.name(), (double)
                    metric.revision());
        }
        if (listsRevisions) {
            revisions.forEach((name, revision) -> finite.put(RunLine.REVISION + name, revision.doubleValue()));
        }
        return finite;
    }

    /**
     * Converts a result for recording. For large clusters it omits the per-node utilization, which would make a line of
     * 90 kB at 1,000 nodes. The extremes remain available as metrics.
     */
    private static final class WholeResult {

        private static final int MAX_NODES = 100;
        private static final List<String> PER_NODE_FIELDS = List.of("nodes", "nodeCpuSeconds");

        private WholeResult() {}

        static JsonNode of(RunResult result) {
            if (result.nodes().size() <= MAX_NODES) {
                return JsonNodeFactory.instance.pojoNode(result);
            }
            ObjectNode parts = JsonNodeFactory.instance.objectNode();
            for (RecordComponent component : RecordClass.of(RunResult.class).components()) {
                Object value = RecordClass.value(result, component);
                if (value != null && !PER_NODE_FIELDS.contains(LockstepMapper.fieldName(component))) {
                    parts.set(
                            LockstepMapper.fieldName(component),
                            LockstepMapper.json().toTree(value));
                }
            }
            return parts;
        }
    }
}
