package dev.lockstep.shrink;

import dev.lockstep.data.Comparators;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScheduledAction;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.ScriptedOperation;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Removes idle time or whole rounds from a scenario: everything after them moves earlier by the same amount. */
final class TimeShift {

    private static final long SECOND_NANOS = 1_000_000_000L;

    /** Faults that follow each other this closely belong to one round. */
    private static final Duration BURST = Duration.ofMillis(1);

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
        return Steps.built(scenario.edit()
                        .workload(new Script(operations))
                        .faults(new FaultPlan(faults))
                        .overrides(new OverrideSimplifier(scenario).moved(time -> shifted(time, from, amount)))
                        .administration(actions))
                .stream();
    }

    /** Returns the start times of the rounds. A round lasts from one fault, or burst of faults, to the next. */
    static List<Duration> rounds(Scenario scenario) {
        List<Duration> times =
                scenario.faults().faults().stream().map(Fault::at).sorted().toList();
        return IntStream.range(0, times.size())
                .filter(i -> i == 0 || times.get(i).minus(times.get(i - 1)).compareTo(BURST) > 0)
                .mapToObj(times::get)
                .toList();
    }

    /**
     * Returns the scenario without the rounds from index {@code first} up to {@code end}. What lies within them is dropped, faults that
     * overlap them are shortened, and the rest moves earlier. Returns nothing unless faults and a script describe the whole run.
     */
    static Stream<Scenario> withoutRounds(int first, int end, Scenario scenario) {
        List<Duration> rounds = rounds(scenario);
        if (!(scenario.workload() instanceof Script)
                || Steps.count(scenario) != scenario.faults().size()
                || end >= rounds.size()) {
            return Stream.empty();
        }
        return without(rounds.get(first), rounds.get(end), scenario);
    }

    /**
     * Divides the time from the start of the load to a violation into equal parts, and returns a shorter scenario with only the last
     * one and a margin. Returns nothing if the scenario has other steps than faults.
     */
    static Stream<Scenario> lastPart(int parts, Duration violated, Scenario scenario) {
        Duration start =
                scenario.clients() == 0 ? Duration.ZERO : scenario.workload().start();
        Duration part = violated.minus(start).dividedBy(parts).truncatedTo(ChronoUnit.MILLIS);
        if (part.toMillis() <= 0 || Steps.count(scenario) != scenario.faults().size()) {
            return Stream.empty();
        }
        Duration end = start.plusMillis(part.toMillis() * 5 / 4 + parts);
        return without(start, start.plus(part.multipliedBy(parts - 1)), scenario)
                .filter(moved -> end.compareTo(violated) < 0)
                .flatMap(moved -> Steps.built(Steps.until(end, moved).edit().duration(end)).stream());
    }

    /** Cuts an interval out of the faults and the script. A generated workload stays as it is. */
    private static Stream<Scenario> without(Duration from, Duration to, Scenario scenario) {
        UnaryOperator<Duration> move =
                time -> time.compareTo(from) < 0 ? time : Comparators.max(from, time.minus(to.minus(from)));
        Workload load = scenario.workload() instanceof Script script
                ? new Script(script.operations().stream()
                        .filter(operation -> operation.at().compareTo(from) < 0
                                || operation.at().compareTo(to) >= 0)
                        .map(operation -> RecordCopy.with(operation, "at", move.apply(operation.at())))
                        .toList())
                : scenario.workload();
        List<Fault> faults = scenario.faults().faults().stream()
                .filter(fault -> fault.at().compareTo(from) < 0
                        || fault.at().compareTo(to) >= 0
                        || fault.window() == null
                        || fault.at().plus(fault.window()).compareTo(to) > 0)
                .map(fault -> moved(fault, move))
                .toList();
        return Steps.built(scenario.edit()
                        .workload(load)
                        .faults(new FaultPlan(faults))
                        .overrides(new OverrideSimplifier(scenario).moved(move))
                        .duration(move.apply(scenario.duration())))
                .stream();
    }

    private static Fault moved(Fault fault, UnaryOperator<Duration> move) {
        Duration at = move.apply(fault.at());
        Record moved = RecordEdit.with((Record) fault, "at", at).orElse((Record) fault);
        Duration window = fault.window();
        if (window == null) {
            return (Fault) moved;
        }
        Duration shorter = move.apply(fault.at().plus(window)).minus(at);
        return (Fault) RecordEdit.with(moved, "lasts", shorter)
                .or(() -> RecordEdit.with(moved, "restartAfter", shorter))
                .orElse(moved);
    }

    private static Duration shifted(Duration time, Duration from, Duration amount) {
        return time.compareTo(from) < 0 ? time : time.minus(amount);
    }
}
