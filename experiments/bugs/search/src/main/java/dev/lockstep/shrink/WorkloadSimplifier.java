package dev.lockstep.shrink;

import dev.lockstep.data.ByteSize;
import dev.lockstep.node.Internal;
import dev.lockstep.workload.Arrivals;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.KeyChoice;
import dev.lockstep.workload.Keys;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Renewals;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.ValueSize;
import dev.lockstep.workload.Workload;
import dev.lockstep.workload.WriteMix;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Shrinks a workload towards about ten operations per client per second, on a single key. */
@Internal
public final class WorkloadSimplifier implements Simplifier<Workload> {

    /** The start time of the reference workloads. */
    public static final Duration START = Duration.ofSeconds(1);

    /** The reference workload: a closed loop in which each client invokes about ten operations per second. */
    public static final ClosedLoop PLAIN = new ClosedLoop(1, Duration.ofMillis(100), START, null, mix());

    private static final OpenLoop PLAIN_OPEN = new OpenLoop(Arrivals.CONSTANT, 10, START, null, mix());

    /** Creates a simplifier. */
    public WorkloadSimplifier() {}

    @Override
    public List<Function<Workload, Stream<Workload>>> passes() {
        return List.of(
                workload -> workload instanceof Script ? Stream.empty() : Stream.of(PLAIN),
                workload -> workload instanceof Phases phases ? phases.phases().stream() : Stream.empty(),
                workload -> workload instanceof Renewals renewals
                        ? Stream.ofNullable(renewals.load())
                        : RecordSimplifier.candidates((Record) workload, plainOf(workload))
                                .map(Workload.class::cast));
    }

    @Override
    public long[] distance(Workload workload) {
        return complexity(workload).numbers();
    }

    private static Complexity complexity(Workload workload) {
        if (workload instanceof Script script) {
            return ScriptSimplifier.complexity(script);
        }
        if (workload instanceof Renewals renewals) {
            return new Complexity(1, 0, 0).plus(complexity(renewals.load() == null ? PLAIN : renewals.load()));
        }
        Complexity kind = new Complexity(workload instanceof ClosedLoop ? 0 : 1, 0, 0);
        return kind.plus(
                workload instanceof Phases phases
                        ? Complexity.sum(phases.phases().stream()
                                .map(WorkloadSimplifier::complexity)
                                .toList())
                        : RecordSimplifier.complexity((Record) workload, plainOf(workload)));
    }

    private static Record plainOf(Workload workload) {
        return workload instanceof OpenLoop ? PLAIN_OPEN : PLAIN;
    }

    private static OperationMix mix() {
        return new OperationMix(
                new Keys(1, KeyChoice.UNIFORM, 0.99), 0.5, WriteMix.defaults(), new ValueSize.Fixed(new ByteSize(100)));
    }
}
