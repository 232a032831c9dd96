package dev.lockstep.hosting;

import dev.lockstep.node.DiagnosticEvent;
import dev.lockstep.node.Internal;

/** The outcome of an application's "always" assertion. */
@Internal
public sealed interface AssertionEvent extends DiagnosticEvent {

    /** The assertion was true for the first time in this process. */
    record AssertionHeld(String name) implements AssertionEvent {

        @Override
        public String toString() {
            return "satisfies the assertion " + name;
        }
    }

    /**
     * The assertion was false.
     *
     * @param assertion its name and details
     * @param site the method and line that made it
     */
    record AssertionFailed(ApplicationEvent assertion, String site) implements AssertionEvent {

        @Override
        public String toString() {
            return "violates the assertion " + assertion;
        }
    }
}
