package dev.lockstep.workload;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Static factories for workloads. By default, a workload runs from its {@linkplain Workload#start() start} until the end of the run,
 * with half reads and half 100-byte puts on 10,000 keys. Rates are in operations per second, summed over all clients.
 *
 * <pre>{@code
 * Workloads.openLoop(500).until(Duration.ofSeconds(50)).withOperations(Workloads.uniformKeys(100).withReadShare(0.9))
 * }</pre>
 */
public final class Workloads {

    static final String START = "start";

    /** The mix of a loop whose author has chosen none. Only its identity tells it from an equal mix that was chosen. */
    private static final OperationMix UNSET_MIX = OperationMix.defaults();

    private Workloads() {}

    /** Returns an open loop with Poisson arrivals at a constant rate. */
    public static OpenLoop openLoop(double perSecond) {
        return openLoop(Rate.steady(perSecond));
    }

    /** Returns an open loop whose rate changes linearly and then stays at {@code toRate}. */
    public static OpenLoop ramp(double fromRate, double toRate, Duration over) {
        return openLoop(new Rate.Ramp(fromRate, toRate, over));
    }

    /**
     * Returns an open loop whose rate changes by {@code increment} at intervals of {@code every}, {@code steps} times.
     */
    public static OpenLoop stairs(double fromRate, double increment, int steps, Duration every) {
        return openLoop(new Rate.Stairs(fromRate, increment, steps, every));
    }

    /** Returns an open loop with a single spike, which begins {@code after} the start of the workload. */
    public static OpenLoop spike(double baseRate, double peakRate, Duration after, Duration lasts) {
        return openLoop(new Rate.Spike(baseRate, peakRate, after, lasts));
    }

    /** Returns an open loop with periodic bursts, the first at the start of the workload. */
    public static OpenLoop bursts(double baseRate, double peakRate, Duration every, Duration lasts) {
        return openLoop(new Rate.Burst(baseRate, peakRate, every, lasts));
    }

    /** Returns a closed loop in which each client keeps {@code outstanding} operations in flight. */
    public static ClosedLoop closedLoop(int outstanding) {
        return RecordCopy.with(ClosedLoop.defaults(), "outstanding", outstanding)
                .withOperations(UNSET_MIX);
    }

    /** Returns a workload that replays recorded operations, in the format of {@link Trace#csv}. */
    public static Trace trace(String csvFile) {
        return RecordCopy.with(Trace.defaults(), "csv", csvFile);
    }

    /** Returns a workload that invokes exactly the given operations. */
    public static Script script(ScriptedOperation... operations) {
        return new Script(List.of(operations));
    }

    /** Returns a workload in which each client renews a lease every {@code period}, within {@code deadline}. */
    public static Renewals renewals(Duration period, Duration deadline) {
        Renewals usual = Renewals.defaults();
        return new Renewals(period, deadline, null, usual.start(), null, null, usual.unset());
    }

    /** Returns a sequence of workloads. Each must stop before the next one starts. */
    public static Phases phases(Workload... phases) {
        return new Phases(List.of(phases));
    }

    /** Returns the default mix over {@code count} uniformly chosen keys. */
    public static OperationMix uniformKeys(int count) {
        return on(new Keys(count, KeyChoice.UNIFORM, 0));
    }

    /** Returns the default mix over keys with Zipfian popularity. YCSB uses a skew of 0.99. */
    public static OperationMix zipfianKeys(int count, double skew) {
        return on(new Keys(count, KeyChoice.ZIPFIAN, skew));
    }

    /**
     * Returns the operation mix of a YCSB core workload.
     *
     * @param letter the workload, from {@code 'A'} to {@code 'F'}
     * @throws IllegalArgumentException if there is no such workload
     */
    public static OperationMix ycsb(char letter) {
        OperationMix mix = OperationMix.presets().get("YCSB_" + Character.toUpperCase(letter));
        if (mix == null) {
            throw new IllegalArgumentException("letter=" + letter + " must name one of "
                    + String.join(", ", OperationMix.presets().keySet()));
        }
        return mix;
    }

    /** Gives a mix to those loops of a workload that this class has created and that have not been given one. */
    @Internal
    public static Workload withDefaultMix(Workload workload, OperationMix mix) {
        return mapParts(workload, part -> {
            if (part instanceof OpenLoop open && isUnset(open.operations())) {
                return open.withOperations(mix);
            }
            return part instanceof ClosedLoop closed && isUnset(closed.operations())
                    ? closed.withOperations(mix)
                    : part;
        });
    }

    /** Returns whether a mix is that of a loop which was created here, and has not been given another. */
    @Internal
    @SuppressWarnings("ReferenceEquality")
    public static boolean isUnset(OperationMix mix) {
        return mix == UNSET_MIX;
    }

    /** Returns a workload whose parts start at their time, without waiting for the cluster. */
    @Internal
    public static Workload withFixedStart(Workload workload) {
        return mapParts(
                workload instanceof Renewals renewals ? renewals.startingAt(renewals.start()) : workload,
                part -> part.awaitsCluster() ? (Workload) RecordCopy.with((Record) part, START, part.start()) : part);
    }

    /** Replaces each loop, trace and script of a workload. */
    static Workload mapParts(Workload workload, UnaryOperator<Workload> replacement) {
        if (workload instanceof Phases phases) {
            return new Phases(phases.phases().stream().map(replacement).toList());
        } else if (workload instanceof Renewals renewals) {
            return renewals.load() == null ? renewals : renewals.withLoad(mapParts(renewals.load(), replacement));
        }
        return replacement.apply(workload);
    }

    private static OpenLoop openLoop(Rate rate) {
        return RecordCopy.with(OpenLoop.defaults(), "rate", rate).withOperations(UNSET_MIX);
    }

    private static OperationMix on(Keys keys) {
        return RecordCopy.with(OperationMix.defaults(), "keys", keys);
    }
}
