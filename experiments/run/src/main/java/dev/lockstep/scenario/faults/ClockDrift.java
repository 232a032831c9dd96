package dev.lockstep.scenario.faults;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.scenario.FaultAssumptions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Stream;

/** The arithmetic of a limit on how fast clocks drift apart. */
public final class ClockDrift {

    private static final double MAX_DRIFT = 0.3;
    private static final double MILLION = 1e6;

    private static final double USEFUL_DRIFT = 0.01;

    private ClockDrift() {}

    /**
     * Returns the fraction by which one clock may run faster than another. The scenario's limit replaces that
     * of the protocol, even one on which the protocol relies: the scenario then tests what a broken assumption costs.
     */
    public static double tolerated(ClusterSetup scenario) {
        FaultAssumptions model = scenario.faultModel();
        Double stated = model == null ? null : model.clockDrift();
        return stated == null ? scenario.deployment().toleratedClockDrift() : stated;
    }

    /**
     * Returns the largest tolerated drift {@code d} of one fault, if {@code k} faults overlap on one clock and
     * {@code k} on another in the opposite direction: {@code (1 + k d) / (1 - k d) = 1 + tolerated}, rounded down.
     */
    public static double maxPartsPerMillion(double tolerated, int faults) {
        return Math.floor(Math.min(MAX_DRIFT, tolerated / (2 + tolerated) / Math.max(1, faults)) * MILLION);
    }

    /**
     * Returns the drift of the slowest clock that is tolerated beside exact ones, or empty if it is too small to change the order
     * of timeouts. With a tolerance of 0.25, it is -200,000.
     */
    public static OptionalDouble slowestPartsPerMillion(double tolerated) {
        return tolerated < USEFUL_DRIFT
                ? OptionalDouble.empty()
                : OptionalDouble.of(
                        Math.max(NodeFault.Clock.MIN_DRIFT, -Math.floor(MILLION * tolerated / (1 + tolerated))));
    }

    /**
     * Returns the first set of overlapping clock faults under which clocks drift apart faster than tolerated; empty if
     * there is none.
     *
     * @param clocks the clock faults of the plan that target one range of {@code replicas} consecutive ids
     */
    public static List<NodeFault.Clock> excess(
            List<NodeFault.Clock> clocks, FaultPlan plan, Duration duration, int replicas, double tolerated) {
        FaultEnds ends = new FaultEnds(plan);
        Function<Fault, Duration> end = fault -> Objects.requireNonNullElse(ends.of(fault), duration);
        return clocks.stream()
                .flatMap(clock -> Stream.of(clock.at(), end.apply(clock)))
                .distinct()
                .sorted()
                .map(time -> clocks.stream()
                        .filter(clock -> clock.at().compareTo(time) <= 0 && time.compareTo(end.apply(clock)) < 0)
                        .toList())
                .filter(active -> !isTolerated(active, replicas, tolerated))
                .findFirst()
                .orElse(List.of());
    }

    /**
     * Returns whether simultaneous drifts stay within the tolerance. Drifts on one clock add up, and a drift that
     * targets a role may hit the fastest or the slowest clock.
     */
    private static boolean isTolerated(List<NodeFault.Clock> active, int replicas, double tolerated) {
        double[] drifts = new double[replicas];
        double fastest = MILLION;
        double slowest = MILLION;
        for (NodeFault.Clock clock : active) {
            if (clock.node().isRole()) {
                fastest += Math.max(0, clock.driftPartsPerMillion());
                slowest += Math.min(0, clock.driftPartsPerMillion());
            } else {
                drifts[clock.node().id() % replicas] += clock.driftPartsPerMillion();
            }
        }
        fastest += Arrays.stream(drifts).max().orElseThrow();
        slowest += Arrays.stream(drifts).min().orElseThrow();
        return fastest <= Math.nextUp(slowest * (1 + tolerated));
    }
}
