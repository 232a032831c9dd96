package dev.lockstep.envelope;

import com.google.common.collect.Lists;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scorecard.ServiceMonitor;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * One cell of the envelope: a cluster under open-loop load, and a disturbance from which it must recover.
 *
 * @param capacity the measured capacity in operations per second
 * @param drainCapacity the measured capacity after the disturbance
 * @param load the offered load as a fraction of the capacity
 */
record Incident(Setup setup, double capacity, double drainCapacity, double load, Kind kind) {

    private static final Duration DEADLINE = Duration.ofSeconds(1);
    private static final int START = Setup.LOAD_START + 1;
    private static final int FAULT_SECONDS = 5;
    private static final int NO_QUORUM_SECONDS = 10;

    /** In-order links back off from 200 ms, so their first retransmission after that partition is 2.6 s late. */
    private static final int SETTLING_SECONDS = 3;

    private static final int BURST_SECONDS = 3;
    private static final int BURST_LOAD = 2;

    /** Service must stay normal for this long after the bound and the end of the fault. */
    private static final int OBSERVED_SECONDS = 3;

    /** Keeps the bound finite if the cluster can barely serve the load after the disturbance. */
    private static final double MIN_SPARE = 0.1;

    enum Kind {
        CRASH,
        PAUSE,
        ISOLATE,
        WIPE,
        BURST,
        NO_QUORUM;

        boolean movesLeader() {
            return this != WIPE && this != BURST;
        }
    }

    /** A finished run. {@code recoverySeconds} is infinite if service had not returned at its end. */
    record Outcome(Incident incident, RunResult result, double recoverySeconds) {

        boolean isWithinEnvelope() {
            return result.held() && isDecided() && recoverySeconds <= incident.boundSeconds();
        }

        /** A wiped disk is outside Raft's fault model, so its invariants cannot be decided. */
        private boolean isDecided() {
            return result.undecided().stream()
                    .allMatch(one -> incident.kind == Kind.WIPE && one.check().equals("raft-safety"));
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%-52s %7.0f op/s  recovery %8.2f s  bound %5.1f s  %s%s%s",
                    incident,
                    incident.rate(),
                    recoverySeconds,
                    incident.boundSeconds(),
                    isWithinEnvelope() ? "ok" : "MISSED",
                    result.held() ? "" : " " + result.violations(),
                    isDecided() ? "" : " (undecided)");
        }
    }

    /** Runs until shortly after the bound. If that is missed, a longer run distinguishes a late recovery from none. */
    Outcome run(long seed) {
        Outcome outcome = run(scenario(boundSeconds()), seed);
        return outcome.recoverySeconds <= boundSeconds() ? outcome : run(scenario(2 * boundSeconds()), seed);
    }

    private Outcome run(Scenario scenario, long seed) {
        ServiceMonitor monitor = new ServiceMonitor(DEADLINE, scenario.duration());
        RunResult result = Runner.prepare(scenario, seed, List.of(monitor)).execute(ProgressListener.NONE);
        return new Outcome(
                this,
                result,
                monitor.recovery(Duration.ofSeconds(START))
                        .map(time -> time.toMillis() / 1e3)
                        .orElse(Double.POSITIVE_INFINITY));
    }

    double rate() {
        return Math.max(1, Math.rint(load * capacity));
    }

    /**
     * Returns the protocol's timeouts plus the time to drain. An outage of T leaves a backlog of T * rate, which the
     * spare capacity drains.
     */
    double boundSeconds() {
        if (kind == Kind.BURST) {
            return BURST_SECONDS + setup.timeoutSeconds() + BURST_SECONDS * (BURST_LOAD - 1) / (1 - load);
        }
        int faultSeconds =
                kind == Kind.NO_QUORUM ? NO_QUORUM_SECONDS + SETTLING_SECONDS : setup.failsOver() ? 0 : FAULT_SECONDS;
        return (setup.timeoutSeconds() + faultSeconds) / Math.max(MIN_SPARE, 1 - rate() / drainCapacity);
    }

    private Scenario scenario(double recoverySeconds) {
        String rate = kind == Kind.BURST
                ? "{spike: {base: " + rate() + ", peak: " + Math.round(BURST_LOAD * capacity) + ", at: "
                        + (START - Setup.LOAD_START) + "s, lasts: " + BURST_SECONDS + "s}}"
                : String.valueOf(rate());
        long end = START + (long) Math.ceil(Math.max(recoverySeconds, FAULT_SECONDS)) + OBSERVED_SECONDS;
        return setup.scenario(setup.openLoop(rate), "faults=[" + fault() + "]", "duration=" + end + "s");
    }

    private String fault() {
        String leader = "node: leader, at: " + START + "s";
        String lasts = ", lasts: " + FAULT_SECONDS + "s";
        return switch (kind) {
            case CRASH -> "{crash: {" + leader + (setup.failsOver() ? "" : lasts) + "}}";
            case PAUSE -> "{pause: {" + leader + lasts + "}}";
            case ISOLATE -> "{isolate: {" + leader + lasts + "}}";
            case WIPE -> "{crash: {node: follower, at: " + START + "s, restartAfter: 1s, disk: WIPE}}";
            case BURST -> "";
            case NO_QUORUM ->
                "{partition: {groups: "
                        + Lists.partition(
                                IntStream.range(0, setup.nodes()).boxed().toList(), setup.nodes() / 2) + ", at: "
                        + START + "s, lasts: " + NO_QUORUM_SECONDS + "s}}";
        };
    }

    @Override
    public String toString() {
        return setup + "/" + Math.round(100 * load) + "/" + kind.name().toLowerCase(Locale.ROOT);
    }
}
