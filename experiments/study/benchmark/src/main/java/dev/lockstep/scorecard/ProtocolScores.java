package dev.lockstep.scorecard;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scorecard.CapacityExperiment.Step;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.MetricSample;
import dev.lockstep.sweep.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Function;

/** The results of one protocol. */
public final class ProtocolScores {

    /** One point of the latency-against-load curve, over the seeds that reached it. */
    public record CurvePoint(int inFlight, Estimate perSecond, Estimate p50Millis, Estimate p99Millis) {}

    private final Contender contender;
    private final Map<Criterion, Score> scores = new HashMap<>();
    private final SortedMap<Integer, List<Step>> steps = new TreeMap<>();
    private final SetMultimap<Criterion, String> caveats = LinkedHashMultimap.create();
    private LatencyHistogram staleness = LatencyHistogram.empty();

    ProtocolScores(Contender contender) {
        this.contender = contender;
    }

    void add(Trial trial) {
        trial.values.forEach(
                (criterion, value) -> scores.put(criterion, score(criterion).with(trial.seed, value)));
        trial.absent.forEach(
                (criterion, reason) -> scores.put(criterion, score(criterion).without(reason)));
        trial.curve.forEach(step -> steps.computeIfAbsent(step.inFlight(), unseen -> new ArrayList<>())
                .add(step));
        caveats.putAll(trial.caveats);
        staleness = staleness.plus(trial.staleness);
    }

    /** Derives a criterion from its values under the benign faults that apply to the cluster, seed by seed. */
    void combine(Criterion criterion, Seeds seeds, DoubleBinaryOperator operator) {
        List<Score> parts = Disruption.BENIGN.stream()
                .filter(disruption -> contender.scenario().nodes() >= disruption.fewestNodes())
                .map(disruption -> score(criterion.under(disruption)))
                .toList();
        Score all = Score.empty(criterion);
        for (int i = 0; i < seeds.count(); i++) {
            long seed = seeds.at(i);
            Optional<Score> lacking = parts.stream()
                    .filter(part -> !part.observations().containsKey(seed))
                    .findFirst();
            all = lacking.isPresent()
                    ? all.without(lacking.get().absence())
                    : all.with(
                            seed,
                            parts.stream()
                                    .map(part -> Objects.requireNonNull(
                                            part.observations().get(seed)))
                                    .reduce(Measured.of(0), (some, next) -> some.combine(next, operator)));
        }
        scores.put(criterion, all);
    }

    public Contender contender() {
        return contender;
    }

    public String name() {
        return contender.name();
    }

    public Score score(Criterion criterion) {
        return scores.getOrDefault(criterion, Score.empty(criterion));
    }

    /** Returns the notes that qualify a score. */
    public List<String> caveats(Criterion criterion) {
        return List.copyOf(caveats.get(criterion));
    }

    /** Returns the curve of latency against load, from the lowest concurrency to beyond saturation. */
    public List<CurvePoint> curve() {
        return steps.entrySet().stream()
                .map(at -> new CurvePoint(
                        at.getKey(),
                        estimate(at.getValue(), Step::perSecond),
                        estimate(at.getValue(), Step::p50Millis),
                        estimate(at.getValue(), Step::p99Millis)))
                .toList();
    }

    /** Returns the staleness histogram of the stale reads in fault-free runs, over all seeds. */
    public LatencyHistogram staleness() {
        return staleness;
    }

    private static Estimate estimate(List<Step> ofSeeds, Function<Step, Double> value) {
        return MetricSample.mean(Metric.Unit.NUMBER, ofSeeds.stream().map(value).toList());
    }
}
