package dev.lockstep.workload;

import dev.lockstep.data.RecordCopy;
import java.time.Duration;
import java.util.List;

/**
 * Creates workloads. By default, one runs from 1 s to the end, with half reads and half 100-byte puts on 10,000 keys.
 * Rates are in operations per second over all clients.
 *
 * <pre>{@code
 * Workloads.openLoop(500).until(Duration.ofSeconds(50)).withOperations(Workloads.uniformKeys(100).withReadShare(0.9))
 * }</pre>
 */
public final class Workloads {

    private Workloads() {}

    /** Poisson arrivals at a constant rate, regardless of responses. */
    public static OpenLoop openLoop(double perSecond) {
        return openLoop(Rate.steady(perSecond));
    }

    /** An open loop whose rate changes linearly and then stays at {@code toRate}. */
    public static OpenLoop ramp(double fromRate, double toRate, Duration over) {
        return openLoop(new Rate.Ramp(fromRate, toRate, over));
    }

    /** An open loop whose rate changes by {@code increment}, {@code steps} times. */
    public static OpenLoop stairs(double fromRate, double increment, int steps, Duration every) {
        return openLoop(new Rate.Stairs(fromRate, increment, steps, every));
    }

    /** An open loop with one peak, which begins {@code after} the start of the workload. */
    public static OpenLoop spike(double baseRate, double peakRate, Duration after, Duration lasts) {
        return openLoop(new Rate.Spike(baseRate, peakRate, after, lasts));
    }

    /** An open loop with periodic peaks, the first at its start. */
    public static OpenLoop bursts(double baseRate, double peakRate, Duration every, Duration lasts) {
        return openLoop(new Rate.Burst(baseRate, peakRate, every, lasts));
    }

    /** Each client keeps this many operations in flight. */
    public static ClosedLoop closedLoop(int outstanding) {
        return RecordCopy.with(ClosedLoop.defaults(), "outstanding", outstanding);
    }

    /** Replays recorded operations, in the format of {@link Trace#csv}. */
    public static Trace trace(String csvFile) {
        return RecordCopy.with(Trace.defaults(), "csv", csvFile);
    }

    /** Invokes exactly these operations. */
    public static Script script(ScriptedOperation... operations) {
        return new Script(List.of(operations));
    }

    /** Consecutive workloads. Each must stop before the next one starts. */
    public static Phases phases(Workload... phases) {
        return new Phases(List.of(phases));
    }

    /** The default operations on this many equally popular keys. */
    public static OperationMix uniformKeys(int count) {
        return on(new Keys(count, KeyChoice.UNIFORM, 0));
    }

    /** The default operations on keys with Zipfian popularity. YCSB uses a skew of 0.99. */
    public static OperationMix zipfianKeys(int count, double skew) {
        return on(new Keys(count, KeyChoice.ZIPFIAN, skew));
    }

    /**
     * The operations of a YCSB core workload.
     *
     * @param letter such as {@code 'A'}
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

    private static OpenLoop openLoop(Rate rate) {
        return RecordCopy.with(OpenLoop.defaults(), "rate", rate);
    }

    private static OperationMix on(Keys keys) {
        return RecordCopy.with(OperationMix.defaults(), "keys", keys);
    }
}
