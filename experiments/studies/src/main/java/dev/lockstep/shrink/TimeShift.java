package dev.lockstep.shrink;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScheduledAction;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.ScriptedOperation;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Removes idle time from a scripted scenario: everything after a gap moves earlier by the same amount. */
final class TimeShift {

    private static final long SECOND_NANOS = 1_000_000_000L;

    private TimeShift() {}

    /** Returns scenarios with one gap shortened, starting with the gap between boot and the first operation or step. */
    static Stream<Scenario> earlier(Scenario scenario) {
        if (!(scenario.workload() instanceof Script script)
                || script.operations().size() > ScriptSimplifier.MAX_READABLE) {
            return Stream.empty();
        }
        List<Duration> times = Stream.of(
                        Stream.of(Duration.ZERO),
                        new OverrideSimplifier(scenario).times(),
                        script.operations().stream().map(ScriptedOperation::at),
                        scenario.faults().faults().stream().map(Fault::at),
                        scenario.administration().stream().map(ScheduledAction::at))
                .flatMap(some -> some)
                .distinct()
                .sorted()
                .toList();
        return IntStream.range(1, times.size())
                .boxed()
                .flatMap(i -> amounts(times.get(i).minus(times.get(i - 1)).toNanos())
                        .flatMap(amount -> shifted(scenario, script, times.get(i), amount)));
    }

    /**
     * Returns the amounts by which to shorten a gap, starting with nearly all of it. They are whole seconds or tenths,
     * so round times stay round.
     */
    private static Stream<Duration> amounts(long gapNanos) {
        return LongStream.of(SECOND_NANOS, SECOND_NANOS / 10)
                .flatMap(grid -> {
                    long steps = (gapNanos - 1) / grid;
                    return LongStream.of(steps, steps - 1, steps - 2, steps / 2).map(count -> count * grid);
                })
                .filter(nanos -> nanos > 0)
                .distinct()
                .mapToObj(Duration::ofNanos);
    }

    private static Stream<Scenario> shifted(Scenario scenario, Script script, Duration from, Duration amount) {
        List<ScriptedOperation> operations = script.operations().stream()
                .map(operation -> RecordCopy.with(operation, "at", shifted(operation.at(), from, amount)))
                .toList();
        List<Fault> faults = scenario.faults().faults().stream()
                .map(fault -> RecordEdit.with((Record) fault, "at", shifted(fault.at(), from, amount))
                        .map(Fault.class::cast)
                        .orElse(fault))
                .toList();
        List<ScheduledAction> actions = scenario.administration().stream()
                .map(action -> action.movedTo(shifted(action.at(), from, amount)))
                .toList();
        return Steps.built(scenario.toBuilder()
                        .workload(new Script(operations))
                        .faults(new FaultPlan(faults))
                        .overrides(new OverrideSimplifier(scenario).moved(time -> shifted(time, from, amount)))
                        .administration(actions))
                .stream();
    }

    private static Duration shifted(Duration time, Duration from, Duration amount) {
        return time.compareTo(from) < 0 ? time : time.minus(amount);
    }
}
