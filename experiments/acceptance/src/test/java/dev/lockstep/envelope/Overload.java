package dev.lockstep.envelope;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scorecard.ServiceMonitor;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * One cell of the envelope: a cluster that gets a multiple of its capacity for a long time, and then a light load. The
 * overload must not sustain itself.
 *
 * @param capacity the measured capacity in operations per second
 * @param factor the offered load during the overload, as a multiple of the capacity
 * @param seconds the length of the overload
 */
record Overload(Setup setup, double capacity, int factor, int seconds) {

    private static final Duration DEADLINE = Duration.ofSeconds(1);
    private static final int START = Setup.LOAD_START + 1;

    /** The load before and after the overload, as a fraction of the capacity. */
    private static final double LIGHT_LOAD = 0.1;

    /** The fraction of its capacity that a cluster with a backlog must still use for operations, and not for retries or elections. */
    private static final double EFFICIENCY = 0.5;

    /** Service must stay normal for this long after the bound, which is enough for some operations at the lightest load. */
    private static final int OBSERVED_SECONDS = 20;

    /** A finished run. {@code recoverySeconds} counts from the end of the overload, and is infinite if service had not returned. */
    record Outcome(Overload overload, RunResult result, double recoverySeconds) {

        /** Progress may be undecided, because an overloaded cluster owes none. */
        boolean isWithinEnvelope() {
            return result.held()
                    && result.undecided().stream().allMatch(one -> one.check().equals("progress"))
                    && recoverySeconds <= overload.boundSeconds();
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%-52s %7.0f op/s  recovery %8.2f s  bound %5.1f s  %s%s",
                    overload,
                    overload.factor * overload.capacity,
                    recoverySeconds,
                    overload.boundSeconds(),
                    isWithinEnvelope() ? "ok" : "MISSED",
                    result.held() ? "" : " " + result.violations());
        }
    }

    Outcome run(long seed) {
        String rate = "{spike: {base: " + LIGHT_LOAD * capacity + ", peak: " + factor * capacity + ", at: "
                + (START - Setup.LOAD_START) + "s, lasts: " + seconds + "s}}";
        long end = START + seconds + (long) Math.ceil(boundSeconds()) + OBSERVED_SECONDS;
        Scenario scenario = setup.scenario(setup.openLoop(rate), "duration=" + end + "s");
        ServiceMonitor monitor = new ServiceMonitor(DEADLINE, scenario.duration());
        RunResult result = Runner.prepare(scenario, seed, List.of(monitor)).execute(ProgressListener.NONE);
        return new Outcome(
                this,
                result,
                monitor.recovery(Duration.ofSeconds(START + seconds))
                        .map(time -> time.toMillis() / 1e3)
                        .orElse(Double.POSITIVE_INFINITY));
    }

    /**
     * Returns the protocol's timeouts plus the time to drain. Twice the capacity for 60 s leaves a backlog of
     * 60 s * (2 - 0.5) = 90 s of work, which drains in 90 s / (0.5 - 0.1) = 225 s.
     */
    double boundSeconds() {
        return setup.timeoutSeconds() + seconds * (factor - EFFICIENCY) / (EFFICIENCY - LIGHT_LOAD);
    }

    @Override
    public String toString() {
        return setup + "/overload-" + factor + "x";
    }
}
