package dev.lockstep.scorecard;

import dev.lockstep.data.Comparators;
import dev.lockstep.data.DurationText;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.Optional;

/**
 * Measures the recovery from a leader crash at half of a protocol's own peak throughput. There, the backlog and its
 * retries decide the result, which the light load of {@link FaultExperiment} cannot show.
 */
final class LoadedCrashExperiment {

    /** Bounds the time and memory of a run. */
    private static final double MAX_OPERATIONS = 4e6;

    /** A run must have room for this many deadlines after the crash. */
    private static final int MIN_DEADLINES = 4;

    private LoadedCrashExperiment() {}

    static void run(ScorecardPlan plan, Trial trial, double peakPerSecond) {
        if (trial.contender.capabilities().poolsConnections()) {
            // the peak and the drain would be those of the client's fixed connections
            trial.put(Criterion.LOADED_RECOVERY, null, "n/a: peak unknown");
            return;
        }
        Schedule schedule = plan.schedule();
        double rate = peakPerSecond / 2;
        Duration observed = Comparators.min(
                schedule.faultLength().plus(schedule.afterFault()), Duration.ofSeconds((long) (MAX_OPERATIONS / rate)));
        if (observed.compareTo(schedule.deadline().multipliedBy(MIN_DEADLINES)) < 0) {
            trial.put(Criterion.LOADED_RECOVERY, null, "n/a: load too high");
            return;
        }
        Duration crash = schedule.loadStart().plus(schedule.deadline());
        Scenario scenario = trial.scenario("leader-crash-at-half-peak")
                .clients(plan.saturatingClients())
                .workload(Workloads.openLoop(rate)
                        .withOperations(plan.load().operations())
                        .startingAt(schedule.loadStart()))
                .fault(Disruption.LEADER_CRASH.fault(
                        trial.contender.scenario().cluster(), crash, schedule.faultLength()))
                .duration(crash.plus(observed))
                .build();
        ServiceMonitor monitor = new ServiceMonitor(schedule.deadline(), scenario.duration());
        Run run = trial.prepare(scenario, monitor);
        RunResult result = trial.runUntil(run, () -> monitor.recovery(crash).isPresent());
        if (!result.held()) {
            trial.put(Criterion.LOADED_RECOVERY, null, Absence.CHECK_FAILED);
        } else if (result.faultImpacts().isEmpty()) {
            trial.put(Criterion.LOADED_RECOVERY, null, Trial.NO_EFFECT);
        } else {
            // the last late operation became overdue one deadline after its invocation
            Optional<Duration> recovery =
                    monitor.recovery(crash).map(time -> time.isZero() ? time : time.plus(schedule.deadline()));
            trial.put(
                    Criterion.LOADED_RECOVERY,
                    recovery.map(time -> time.toMillis() / 1e3).orElse(null),
                    "not in " + DurationText.format(observed.minus(schedule.deadline())));
        }
    }
}
