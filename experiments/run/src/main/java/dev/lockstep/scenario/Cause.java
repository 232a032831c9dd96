package dev.lockstep.scenario;

import dev.lockstep.data.NumberFormats;
import java.util.List;

/** A reason why a {@link Verdict} is not a pass. Its type decides what it means; its strings are only for people. */
public sealed interface Cause {

    /** Returns a clause for reports. */
    String text();

    /** Returns this cause without its {@link Waived} wrapper, if it has one. */
    default Cause unwaived() {
        return this instanceof Waived(Cause cause) ? cause.unwaived() : this;
    }

    /** A check found a violation. */
    record CheckFailed(String check) implements Cause {
        @Override
        public String text() {
            return check + " failed";
        }
    }

    /** The code of a check threw an exception, which says nothing about the system. */
    record CheckThrew() implements Cause {
        @Override
        public String text() {
            return "a check threw an exception";
        }
    }

    /** A check that was requested reached no conclusion. */
    record CheckUndecided(String check, String reason) implements Cause {
        @Override
        public String text() {
            return check + " is undecided: " + reason;
        }
    }

    /**
     * A {@link KnownFailure} occurred.
     *
     * @param check the entry that counts it, or a check that it left undecided
     */
    record KnownFailureOccurred(String check) implements Cause {
        @Override
        public String text() {
            return check + " is undecided because of a known failure";
        }
    }

    /** Checks were enabled, but none had anything to examine. */
    record NothingExamined() implements Cause {
        @Override
        public String text() {
            return "nothing was checked";
        }
    }

    /** Clients invoked operations in a step test, and none succeeded. */
    record NothingSucceeded(long invoked) implements Cause {
        @Override
        public String text() {
            return "no operation succeeded, of " + NumberFormats.integer(invoked) + " invoked";
        }
    }

    /** A listed fault or trigger never happened, so the run did not test what its scenario describes. */
    record FaultNeverHappened(String fault, FaultWindow.NoEffect.Kind kind) implements Cause {
        @Override
        public String text() {
            String name = "fault \"" + fault + "\"";
            return switch (kind) {
                case ROLE_VACANT -> name + " never found a node in its role";
                case NOT_TRIGGERED -> name + " never injected anything";
                case NOT_REACHED -> "never reached " + name;
                case HARMLESS -> name + " had no effect";
            };
        }
    }

    /** A metric crossed a threshold. */
    record ThresholdCrossed(String threshold) implements Cause {
        @Override
        public String text() {
            return "threshold " + threshold + " was crossed";
        }
    }

    /** A threshold was neither met nor crossed, as when its metric was not measured. */
    record ThresholdUndecided(String threshold) implements Cause {
        @Override
        public String text() {
            return "threshold " + threshold + " is undecided";
        }
    }

    /** No check failed in a replay, but that does not show that the bug is fixed. */
    record FixNotShown(String text) implements Cause {}

    /** Checks that are enabled passed in no run of an exploration or a property. */
    record NeverDecided(List<String> checks) implements Cause {
        public NeverDecided {
            checks = List.copyOf(checks);
        }

        @Override
        public String text() {
            return "no run decided " + String.join(", ", checks);
        }
    }

    /** Some of several runs failed. */
    record RunsFailed(long failed, long runs) implements Cause {
        @Override
        public String text() {
            return "a check failed in " + NumberFormats.countedOf(failed, runs, "run");
        }
    }

    /** Some of several runs neither passed nor failed. */
    record RunsUndecided(long undecided, long runs) implements Cause {
        @Override
        public String text() {
            return "UNDECIDED in " + NumberFormats.countedOf(undecided, runs, "run");
        }
    }

    /** A study found that its subject misses what was required, such as a baseline or a bound. */
    record RequirementMissed(String text) implements Cause {}

    /** A study could not establish a part of its result. */
    record NotEstablished(String text) implements Cause {}

    /** A study has nothing from which it could conclude anything about the system. */
    record NoEvidence(String text) implements Cause {}

    /** The work was stopped before its end. */
    record Interrupted(String text) implements Cause {}

    /** A cause that prevents a pass but fails no command, because the scenario or the study does not require what it leaves open. */
    record Waived(Cause cause) implements Cause {
        @Override
        public String text() {
            return cause.text();
        }
    }
}
