package dev.lockstep.runner;

import dev.lockstep.scenario.Machinery;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.real.Instruments;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * How every run of a {@link RealTask} executes.
 *
 * @param warmUp the initial period of each run that is not measured, or null for a warm-up run in each cell
 * @param files the directory in which each run has a temporary one for its replicas, or null for storage in memory
 * @param hint chooses between the wording for a command and that for Java, as {@link EntryPoint#hint} does
 */
public record RealSettings(
        MachineryFactory machinery,
        Instruments instruments,
        @Nullable Duration warmUp,
        boolean hasSockets,
        @Nullable Path files,
        BinaryOperator<String> hint) {

    /** Creates the threads, transport and storage of one run. */
    @FunctionalInterface
    public interface MachineryFactory {

        /** Returns new machinery, with file storage if there is a directory. */
        Machinery create(Scenario scenario, long seed, @Nullable Path directory);
    }
}
