package dev.lockstep.saturation;

import dev.lockstep.data.Comparators;
import dev.lockstep.measure.HeldThroughput;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.network.Topology;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.WindowResult;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.workload.OpenLoop;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Sizes the sample of a study by its precision. It lowers only a duration that the user has not set, and only if the scenario
 * is uniform in time.
 *
 * @param precision the relative difference that the study must resolve
 */
@Internal
public record SampleSize(Scenario scenario, double precision) {

    /** The sample of a run of the full length. */
    static final double ALL_REQUESTS = Double.POSITIVE_INFINITY;

    /** Returns the requests that one load needs. For 2 % they are 50,000, which makes 2 % 4.5 standard deviations of their number. */
    public double requests() {
        return 20 / (resolution() * resolution());
    }

    /** Returns whether runs may be shorter than the scenario's duration. */
    public boolean allowsShortRuns() {
        Checks checks = scenario.checks();
        // these checks need time, and could fail without it
        return scenario.unset().contains("duration")
                && isUniformInTime()
                && areAbsent(
                        checks.recovery(),
                        checks.synchronousHop(),
                        checks.undecided(),
                        checks.liveness(),
                        checks.leaks());
    }

    /** Returns whether a run of this length is short: at most half of the scenario's duration. A smaller saving is not worth a confirmation. */
    boolean isShort(double seconds) {
        return seconds <= scenario.duration().toMillis() / 1e3 / 2;
    }

    /**
     * Returns the length of a short run, or empty if the run must have the full length.
     *
     * @param loadSeconds the time in which the required requests arrive
     * @param pilot a run of the full length, which shows the start-up and the latency
     */
    public Optional<Duration> shortLength(double loadSeconds, RunResult pilot) {
        WindowResult window = pilot.window();
        if (!allowsShortRuns() || window == null || window.wholeRun()) {
            return Optional.empty();
        }
        // the requests in flight at the end must be within the precision
        double minSeconds = window.requests().latency().p50Millis() / 1e3 / resolution();
        double seconds = window.fromSeconds() + Math.max(loadSeconds, minSeconds);
        return isShort(seconds) ? Optional.of(Duration.ofMillis((long) Math.ceil(seconds * 1e3))) : Optional.empty();
    }

    /** Like {@link #shortLength}, for a run whose metrics are reported. The sustained throughput needs whole seconds of the window. */
    Optional<Duration> reportedLength(double loadSeconds, RunResult pilot) {
        return Optional.ofNullable(pilot.window())
                .map(window -> Math.ceil(window.fromSeconds()) + HeldThroughput.MIN_SECONDS)
                .filter(this::isShort)
                .flatMap(minSeconds -> shortLength(loadSeconds, pilot)
                        .map(length -> Comparators.max(length, Duration.ofSeconds(minSeconds.longValue()))));
    }

    /** Returns the requests after which a capped run ends. Four such runs miss a cost of one request in 200,000 less than once in 100 times. */
    double maxRequests() {
        return 5 * requests();
    }

    /** Returns the requests of a run that decides a result, unless the seeds disagree. */
    double decidingRequests(Seeds seeds) {
        return capsRuns(seeds) ? maxRequests() : ALL_REQUESTS;
    }

    /** Returns whether the seeds may have smaller samples. They may not where it matters which replica a seed makes the leader. */
    boolean capsRuns(Seeds seeds) {
        boolean areReplicasAlike =
                scenario.network().topology() instanceof Topology.Mesh && scenario.machines() == null;
        return seeds.isDefault() && isUniformInTime() && areReplicasAlike;
    }

    private double resolution() {
        return Math.min(precision, SaturationPlan.DEFAULT_PRECISION);
    }

    /** Returns whether nothing in the scenario happens at a given time or in episodes. */
    private boolean isUniformInTime() {
        NetworkConfig network = scenario.network();
        return !scenario.hasFaults()
                && scenario.administration().isEmpty()
                && scenario.workload().isSteady()
                && !(scenario.workload() instanceof OpenLoop loop && loop.gaps() != null)
                && areAbsent(
                        scenario.randomAdministration(),
                        scenario.pauses(),
                        scenario.overrides(),
                        scenario.controllers(),
                        scenario.preload(),
                        scenario.memory(),
                        scenario.window(),
                        scenario.workload().stop(),
                        network.burstLoss(),
                        network.jitter(),
                        network.model());
    }

    private static boolean areAbsent(@Nullable Object... fields) {
        return Arrays.stream(fields).allMatch(Objects::isNull);
    }
}
