package dev.lockstep.shrink;

import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.function.Supplier;

/**
 * Repeats a run in which an invariant failed, and shows it every event at time 0. An
 * invariant does not declare its deadlines, but it cannot miss one while its clock stands still.
 */
final class FrozenClock {

    private boolean hidesViolation;
    private long events;

    /**
     * Executes the run.
     *
     * @param suspects the invariants that may have failed; without any, nothing runs
     */
    FrozenClock(Scenario scenario, long seed, List<Supplier<Invariant>> suspects, ProgressListener progress) {
        if (suspects.isEmpty()) {
            return;
        }
        GroupIds groups = GroupIds.of(scenario.groups(), scenario.cluster());
        List<Watcher> watchers = suspects.stream()
                .map(suspect -> new Watcher(groups.perGroup(group -> suspect.get())))
                .toList();
        Scenario unchecked = scenario.edit()
                .checks(RecordCopy.with(RecordCopy.with(scenario.checks(), "custom", null), "invariants", false))
                .toScenario();
        Run run = Runner.prepare(unchecked, seed, List.<Observer>copyOf(watchers));
        run.findViolation(progress);
        events = run.dispatchedEvents();
        hidesViolation = watchers.stream().noneMatch(watcher -> watcher.hasFailed);
    }

    /** Returns whether the violation depends on time. */
    boolean hidesViolation() {
        return hidesViolation;
    }

    long events() {
        return events;
    }

    private static final class Watcher implements Observer {

        private final Invariant invariant;
        private boolean hasEnded;
        private boolean hasFailed;

        Watcher(Invariant invariant) {
            this.invariant = invariant;
        }

        @Override
        public List<Class<? extends ProtocolEvent>> interests() {
            return invariant.interests();
        }

        @Override
        public boolean isDeferrable() {
            return invariant.isDeferrable();
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            try {
                if (!hasEnded) {
                    invariant.observe(0, node, event);
                }
            } catch (RuntimeException | AssertionError thrown) {
                // any other exception, such as a division by the elapsed time, shows that it needs its clock
                hasFailed = thrown instanceof InvariantViolation;
                hasEnded = true;
            }
        }
    }
}
