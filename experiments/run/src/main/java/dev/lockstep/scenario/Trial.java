package dev.lockstep.scenario;

import dev.lockstep.host.Observer;
import dev.lockstep.trace.DispatchListener;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One trial of an experiment. Trials run concurrently, so they must not share observers, listeners or mutable
 * conditions.
 *
 * @param scenario the scenario to run
 * @param observers receive every event of the run
 * @param listener receives each message arrival and each dispatched event; may be null
 * @param isDecided polled with the virtual time in nanoseconds, on the thread of the trial, which ends early once this
 *     returns true
 */
public record Trial(
        Scenario scenario,
        List<Observer> observers,
        @Nullable DispatchListener listener,
        LongPredicate isDecided) {

    public Trial {
        observers = List.copyOf(observers);
    }

    /** Returns a trial that has no observers and runs to its end. */
    public static Trial of(Scenario scenario) {
        return new Trial(scenario, List.of(), null, nowNanos -> false);
    }

    /** Returns a copy with one more observer. */
    public Trial observedBy(Observer observer) {
        return new Trial(
                scenario, Stream.concat(observers.stream(), Stream.of(observer)).toList(), listener, isDecided);
    }

    /** Returns a copy that ends early once this condition holds for the virtual time in nanoseconds. */
    public Trial until(LongPredicate condition) {
        return new Trial(scenario, observers, listener, condition);
    }
}
