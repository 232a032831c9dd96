package dev.lockstep.check;

import dev.lockstep.host.Observer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A property that must hold throughout a run. An invariant observes the run's events and throws an
 * {@link InvariantViolation} as soon as one violates the property. The cost per event should be proportional to what
 * the event changed.
 */
public interface Invariant extends Observer {

    /** Returns the name of the property in lower case with dashes, preferably the name used in the literature. */
    String name();

    /**
     * Returns the names of the application's events that an invariant in {@code checks.custom} needs. It is undecided
     * unless each of them occurs, and still receives all others. By default it needs any one event whose name or type
     * appears in its class or settings, unless it counts for itself in {@link #examined}.
     */
    default List<String> requiredEvents() {
        return List.of();
    }

    /**
     * Called at the end of the run, to check properties of the final state.
     *
     * @param endNanos the true time at which the run ended; this is the time limit even if the event queue emptied
     *     earlier
     */
    default void finish(long endNanos) {}

    /**
     * Returns the parts of the run for which the property could not be decided; empty by default. Called after
     * {@link #finish}.
     */
    default List<Undecided> undecided() {
        return List.of();
    }

    /**
     * Returns how much this invariant has examined so far. An invariant that has examined nothing by the end of the run
     * is reported as not run instead of passed. Count only items that could have violated the property, not events that
     * merely update its state.
     *
     * @return the count, or null (the default) to let the host count the events that match {@link #interests}; if these
     *     match all events, the count is unknown
     */
    default @Nullable Examined examined() {
        return null;
    }

    /**
     * Returns a placeholder for a property that does not apply under the current options. Results list it as not run,
     * with the reason.
     */
    static Invariant notApplicable(String name, String reason) {
        return new InapplicableCheck(name, Examined.nothing(reason));
    }

    /** Creates a violation of this invariant, to be thrown from {@link #observe} or {@link #finish}. */
    default InvariantViolation violation(String detail) {
        return new InvariantViolation(name(), detail);
    }
}
