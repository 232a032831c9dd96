package dev.lockstep.saturation;

import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.measure.WindowRequests;
import dev.lockstep.measure.availability.Availability;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.WindowResult;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.workload.LoadPeriods;
import java.time.Duration;
import java.util.Optional;

/**
 * Compares the throughput of an open loop with its arrivals in the measurement window. Success does not show overload, because a
 * backlog may drain after the load, or still be in flight when a short run ends.
 *
 * <p>The backlog may grow by 2 % of the arrivals, or by the noise in the number of requests in flight. That is 1 + b +
 * 3√(2n), where n requests arrive during the median latency, and b during the lowest latency (at most 5 % of all
 * arrivals). At 500 op/s with a constant latency of 100 ms, both are 50, and the noise is 81 requests.
 *
 * <p>If the window opens before the first responses to the load can arrive, the backlog grows at first even without
 * overload. Provided that it levels off in the first half of the window, it may grow by 10 % of the arrivals, or by the
 * requests that arrive in twice the lowest latency, if those are more. At 100 op/s with a latency of 2 s, that allows
 * at least 400 requests.
 */
@Internal
public final class OfferedLoad {

    /** The fraction of the arrivals by which the backlog may always grow. */
    private static final double TOLERANCE = 0.02;

    /** The largest fraction of the arrivals that is attributed to a batch that the window just missed. */
    private static final double MAX_BATCH = 0.05;

    /** The fraction of the arrivals that may fill a pipeline, whatever its latency. */
    private static final double MAX_FILLING = 0.1;

    private static final double DEVIATIONS = 3;

    private OfferedLoad() {}

    /** Returns the arrivals per second of load in the window; 0 without a window. */
    public static double perSecond(Scenario scenario, RunResult result) {
        WindowResult window = result.window();
        double seconds = window == null ? 0 : seconds(scenario, window);
        return window == null || seconds == 0
                ? 0
                : window.requests().operations().invoked() / seconds;
    }

    /** Returns whether the backlog grew by more than noise. Requests that failed or were abandoned have left it. */
    public static boolean exceedsThroughput(Scenario scenario, RunResult result) {
        WindowResult window = result.window();
        if (window == null) {
            return false;
        }
        WindowRequests requests = window.requests();
        OperationCounts counts = requests.operations();
        double arrivals = (double) counts.invoked();
        double growth = arrivals
                - counts.failed()
                - counts.abandoned()
                - requests.operationsPerSecond() * seconds(scenario, window);
        double perSecond = perSecond(scenario, result);
        // A pipeline that fills after the window has opened stops growing. Overload has half of its growth in the
        // second half.
        Long late = requests.secondHalfShortfall();
        boolean hasLeveledOff = late != null
                && mayHaveFilledIn(window, scenario, result)
                && growth <= maxFilling(arrivals, perSecond, requests.latency())
                && late <= Math.min(growth / 4, noise(arrivals / 2, perSecond, requests.latency()));
        return growth > noise(arrivals, perSecond, requests.latency()) && !hasLeveledOff;
    }

    /** Returns a number of arrivals that a Poisson process exceeds with a probability below 1e-21, by Bernstein's inequality. */
    static long maxArrivals(Scenario scenario, double rate) {
        double mean =
                rate * scenario.duration().minus(scenario.workload().start()).toNanos() / 1e9;
        return (long) (mean + 10 * Math.sqrt(mean) + 35);
    }

    /** Returns a note if the growth of the backlog that passes for noise exceeds the tolerance by more than the precision. */
    static Optional<RunNote> hiddenOverload(Scenario scenario, RunResult result, double precision) {
        return Optional.ofNullable(result.window())
                .map(window -> {
                    double arrivals = (double) window.requests().operations().invoked();
                    return noise(
                                    arrivals,
                                    perSecond(scenario, result),
                                    window.requests().latency())
                            / arrivals;
                })
                .filter(fraction -> fraction > TOLERANCE + precision)
                .map(fraction -> new RunNote(RunNote.Kind.HIDDEN_OVERLOAD, "", Math.min(1, fraction)));
    }

    /** Returns whether the window opened less than one latency after a steady load began, or stopped waiting for the cluster. That is the lowest latency, because overload raises the others. */
    private static boolean mayHaveFilledIn(WindowResult window, Scenario scenario, RunResult result) {
        double heldSeconds = scenario.workload().awaitsCluster()
                ? result.measures().getOrDefault(Availability.STARTUP, 0).doubleValue()
                : 0;
        double loadedMillis = (window.fromSeconds() - heldSeconds) * 1e3
                - scenario.workload().start().toMillis();
        return scenario.workload().isSteady()
                && loadedMillis < window.requests().latency().minMillis();
    }

    /**
     * Returns the most growth that a filling pipeline explains. More is queueing, even if the backlog seems to level off: in a
     * window of a few latencies, one large batch can hide the growth of the second half.
     */
    private static double maxFilling(double arrivals, double perSecond, LatencySummary latency) {
        return Math.max(MAX_FILLING * arrivals, 2 * perSecond / 1e3 * latency.minMillis());
    }

    /** Returns by how many requests the backlog of a stable system may grow during the given number of arrivals. */
    private static double noise(double arrivals, double perSecond, LatencySummary latency) {
        double perMilli = perSecond / 1e3;
        double batch = Math.min(MAX_BATCH * arrivals, perMilli * latency.minMillis());
        // At each end of the window, the requests in flight are a Poisson count whose mean follows from Little's law.
        double inFlight = Math.min(arrivals, perMilli * latency.p50Millis());
        return Math.max(TOLERANCE * arrivals, 1 + batch + DEVIATIONS * Math.sqrt(2 * inFlight));
    }

    private static double seconds(Scenario scenario, WindowResult window) {
        return LoadPeriods.of(scenario.workload(), Duration.ZERO, scenario.duration())
                        .nanosBetween(Math.round(window.fromSeconds() * 1e9), Math.round(window.untilSeconds() * 1e9))
                / 1e9;
    }
}
