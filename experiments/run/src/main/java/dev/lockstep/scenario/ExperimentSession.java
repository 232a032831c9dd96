package dev.lockstep.scenario;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.IntFunction;

/**
 * The context in which a {@link CatalogEntry} runs. It provides the user's settings, executes runs and prints results.
 */
public interface ExperimentSession {

    /** Returns the scenario of the experiment, with the changes from the command line. */
    Scenario scenario();

    /**
     * Returns the experiment's own parameters, with the changes from the command line.
     *
     * @param type the class of {@link CatalogEntry#parameters}
     * @throws ClassCastException if the parameters are of another type, or the experiment has none
     */
    <P extends Record> P parameters(Class<P> type);

    /** Returns the seed from the command line. The default is 1. */
    long seed();

    /** Returns the requested number of trials, or else the experiment's default. */
    int trials();

    /** Returns the seed of a trial: {@code seed() + index}, unless the user listed the seeds. */
    default long seedOfTrial(int index) {
        return seed() + index;
    }

    /** Returns whether the output must be exactly one JSON object instead of text. */
    boolean isJson();

    /** Returns the output directory, which exists, or empty if the user requested none. */
    Optional<Path> folder();

    /** Returns the stream for human-readable output. */
    PrintStream out();

    /** Executes the main run of the experiment. Shows its progress, and saves its result if the user requested that. */
    RunResult run(Scenario scenario, long seed);

    /**
     * Runs the requested number of trials on all cores, up to the first that violates a property. A trial in which the
     * code under test throws also fails, but the remaining trials continue. Only two capsules are saved: that of the
     * first failed trial, and that of the trial that ended the series. The results do not depend on the number of
     * cores.
     *
     * @param trialOf creates the trial with a given index, starting at 0. It is called in index order on the calling
     *     thread, and may be called for a few trials after the one that ends the series
     * @return the results, in the order of the trials
     */
    default List<RunResult> runTrials(IntFunction<Trial> trialOf) {
        return runTrials(trials(), trialOf);
    }

    /** Runs the given number of trials, as {@link #runTrials(IntFunction)} does. */
    List<RunResult> runTrials(int trials, IntFunction<Trial> trialOf);

    /** Prints a result, as JSON if {@link #isJson()} and otherwise as a summary. */
    void print(RunResult result);

    /**
     * Prints the results of trials, as JSON if {@link #isJson()} and otherwise as a summary.
     *
     * @param measured the experiment's own metrics, by a name that includes the unit. Each has one value per trial,
     *     except for trials in which there was nothing to measure
     */
    void printTrials(List<RunResult> results, SortedMap<String, double[]> measured);

    /**
     * Prints the results of trials with additional counts. See {@link #printTrials(List, SortedMap)}.
     *
     * @param counts the number of trials in which each named condition occurred
     */
    default void printTrials(
            List<RunResult> results, SortedMap<String, double[]> measured, SortedMap<String, Long> counts) {
        printTrials(results, measured);
    }

    /** Prints a value as JSON. Call this once, and only if {@link #isJson()}. */
    void printJson(Object value);
}
