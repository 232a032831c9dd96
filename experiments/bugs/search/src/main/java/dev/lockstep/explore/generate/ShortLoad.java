package dev.lockstep.explore.generate;

import com.google.common.collect.Iterables;
import dev.lockstep.data.Comparators;
import dev.lockstep.explore.generate.ShortRun.Setting;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The load of a short run: a few operations per timeout, with the boundary values of the operation mix.
 *
 * @param changes the times at which the load may change, in ascending order
 */
record ShortLoad(
        ClusterGenerator clusters,
        KeyedDraw run,
        Map<Setting, Object> chosen,
        FaultTiming times,
        List<Duration> changes)
        implements RecoveryPhase.Load {

    private static final List<Double> READ_FRACTIONS = List.of(0.5, 0.0, 1.0);
    private static final double MOSTLY_READS = 0.9;
    private static final List<Integer> VALUE_BYTES = List.of(1, 100, 600);

    // in operations per longest timeout
    private static final int SPARSE_RATE = 1;
    private static final int STEADY_RATE = 8;
    private static final int PEAK_RATE = 40;

    enum Shape {
        STEADY,
        /** Replicas are idle between requests. */
        SPARSE,
        /** Each client waits for its response, so no later request rescues a lost one. */
        CLOSED_LOOP,
        /** The rate and the operations change with each step, and the load may pause. */
        CHANGING,
        /** The rate peaks around each step. */
        BURSTS,
        /** Some read falls between the election of a leader and the end of its predecessor's lease. Only for runs with clock faults. */
        DENSE_READS
    }

    /** Returns the values of the workload's settings for a cluster. */
    static Map<Setting, List<?>> settings(ClusterGenerator clusters, Scenario cluster) {
        Map<Setting, List<?>> settings = new EnumMap<>(Setting.class);
        Set<OperationKind> operations = clusters.operations(cluster);
        if (!operations.isEmpty()) {
            settings.put(
                    Setting.LOAD,
                    ExploredControllers.needOpenLoop(clusters.base())
                            ? List.of(Shape.STEADY, Shape.SPARSE)
                            : List.copyOf(EnumSet.range(Shape.STEADY, Shape.BURSTS)));
            settings.put(Setting.KEYS, List.of(1, 3, 20));
            settings.put(Setting.VALUE_BYTES, VALUE_BYTES);
        }
        if (operations.contains(OperationKind.GET) && operations.size() > 1) {
            settings.put(Setting.READ_FRACTION, READ_FRACTIONS);
        }
        return settings;
    }

    @Override
    public List<Workload> until(Duration stop, WorkloadGenerator generator) {
        Duration start = times.scale().shortest();
        Duration healAt = times.healAt();
        OperationMix mix =
                mix(generator, (Double) chosen.getOrDefault(Setting.READ_FRACTION, READ_FRACTIONS.get(0)), (Integer)
                        chosen.getOrDefault(Setting.VALUE_BYTES, VALUE_BYTES.get(0)));
        List<Workload> phases = new ArrayList<>(
                switch ((Shape) chosen.getOrDefault(Setting.LOAD, Shape.STEADY)) {
                    case STEADY -> List.of(open(generator, STEADY_RATE, start, healAt, mix));
                    case SPARSE -> List.of(open(generator, SPARSE_RATE, start, healAt, mix));
                    case CLOSED_LOOP -> List.of(generator.closed(STEADY_RATE, start, healAt, mix));
                    case CHANGING -> changing(generator, start, mix);
                    case BURSTS -> bursts(generator, start, mix);
                    case DENSE_READS ->
                        List.of(open(
                                generator, PEAK_RATE, start, healAt, mix(generator, MOSTLY_READS, VALUE_BYTES.get(1))));
                });
        if (stop.compareTo(healAt) > 0) {
            // reads and writes of the same keys reveal what the faults have lost; stuck clients would stop a closed
            // loop
            phases.add(open(
                    generator,
                    2 * SPARSE_RATE,
                    healAt,
                    stop,
                    mix(generator, READ_FRACTIONS.get(0), VALUE_BYTES.get(1))));
        }
        return phases;
    }

    private List<Workload> changing(WorkloadGenerator generator, Duration start, OperationMix first) {
        List<Workload> phases = new ArrayList<>();
        Duration at = start;
        for (Duration next : Iterables.concat(changes, List.of(times.healAt()))) {
            KeyedDraw draw = new KeyedDraw(run.bits("load"), "explore", next.toString(), 0);
            if (next.compareTo(at) > 0 && (phases.isEmpty() || !draw.happens("idle", 0.3))) {
                OperationMix mix = phases.isEmpty()
                        ? first
                        : mix(generator, draw.oneOf("reads", READ_FRACTIONS), draw.oneOf("bytes", VALUE_BYTES));
                phases.add(open(
                        generator,
                        draw.oneOf("rate", List.of(SPARSE_RATE, STEADY_RATE, STEADY_RATE, PEAK_RATE)),
                        at,
                        next,
                        mix));
            }
            at = Comparators.max(at, next);
        }
        return phases;
    }

    private List<Workload> bursts(WorkloadGenerator generator, Duration start, OperationMix mix) {
        List<Workload> phases = new ArrayList<>();
        Duration half = times.scale().longest().dividedBy(STEADY_RATE);
        Duration at = start;
        for (Duration change : changes) {
            Duration begin = Comparators.max(at, change.minus(half));
            Duration end = Comparators.min(times.healAt(), begin.plus(half).plus(half));
            if (begin.compareTo(at) > 0) {
                phases.add(open(generator, 2 * SPARSE_RATE, at, begin, mix));
            }
            if (end.compareTo(begin) > 0) {
                phases.add(open(generator, 2 * PEAK_RATE, begin, end, mix));
            }
            at = end;
        }
        return phases;
    }

    private Workload open(
            WorkloadGenerator generator, int perTimeout, Duration start, Duration stop, OperationMix mix) {
        return generator.open(perTimeout, start, stop, mix, clusters.checks().hasDeadline());
    }

    private OperationMix mix(WorkloadGenerator generator, double readFraction, int valueBytes) {
        return generator.operations((Integer) chosen.getOrDefault(Setting.KEYS, 1), readFraction, valueBytes);
    }
}
