package dev.lockstep.check;

import dev.lockstep.host.Observer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A property that must hold at every moment of a run. It learns of the run through events, and checks after each event
 * that can break it, in time proportional to what changed.
 */
public interface Invariant extends Observer {

    /** The name of the property, as the literature has it: lower case with dashes. */
    String name();

    /**
     * Called when the run is over, for properties that speak of its end.
     *
     * @param endNanos true time at which the run ended; its time limit also if nothing was left to happen before
     */
    default void finish(long endNanos) {}

    /** What the property left open when the run was over; empty if it was decided. Asked after {@link #finish}. */
    default List<Undecided> undecided() {
        return List.of();
    }

    /**
     * How much the property has examined so far. If that is nothing at the end, it is reported as not run instead of passed.
     * Count only what could have violated the property, not the events that merely update its state.
     *
     * @return null to let the host count the events that match {@link #interests}; if those are all events, the count is unknown
     */
    default @Nullable Examined examined() {
        return null;
    }

    /** A placeholder for a property that does not apply under the given options. Results list it as not run, with the reason. */
    static Invariant notApplicable(String name, String reason) {
        return new InapplicableCheck(name, Examined.nothing(reason));
    }

    /** Returns what to throw from {@link #observe} and {@link #finish} if the property does not hold. */
    default InvariantViolation violation(String detail) {
        return new InvariantViolation(name(), detail);
    }
}
