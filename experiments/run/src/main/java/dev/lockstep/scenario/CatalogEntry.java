package dev.lockstep.scenario;

import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A named experiment that the command line can list and run. Register an implementation as a
 * {@link java.util.ServiceLoader} provider of this interface.
 */
public interface CatalogEntry {

    /** Returns the name by which the command line selects the experiment: lower-case letters, digits and dashes. */
    String name();

    /** Returns one sentence that says what the experiment demonstrates. */
    String description();

    /** Returns the base scenario, before any {@code --set} is applied. */
    Scenario scenario();

    /**
     * Returns the default values of the experiment's own parameters, or null if it has none. The parameters are an
     * immutable record, like a protocol's options. On the command line their names have the prefix {@code experiment.},
     * as in {@code --set experiment.logs=EQUAL}.
     */
    default @Nullable Record parameters() {
        return null;
    }

    /** Returns the default number of trials. */
    default int trials() {
        return 1;
    }

    /**
     * Runs the experiment and prints its results. The default runs the scenario once per trial.
     *
     * <p>An implementation need not handle violations in runs that the session executes: the session writes their
     * capsules and sets the exit code.
     */
    default void run(ExperimentSession session) {
        if (session.trials() == 1) {
            session.print(session.run(session.scenario(), session.seed()));
        } else {
            session.printTrials(session.runTrials(trial -> Trial.of(session.scenario())), new TreeMap<>());
        }
    }
}
