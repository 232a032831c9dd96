package dev.lockstep.experiment;

import dev.lockstep.node.Internal;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What is done with an experiment, by a command or a Java method. A verb must apply every {@link Setting} that it does not refuse
 * here, so that a new setting works everywhere unless there is a reason against it.
 */
@Internal
public enum Verb {
    RUN("run", "run()"),
    REAL("real", "runOnThreads()"),
    SWEEP("sweep", "run()"),
    COMPARE("compare", "run()"),
    CAPACITY("saturate", "capacity()"),
    TUNE("tune", "tuning()"),
    DIAGNOSE("diagnose", "diagnose()"),
    BASELINE("baseline", "saveBaseline(file)"),
    BENCH("bench", "run()");

    /**
     * What does the job that a verb refuses.
     *
     * @param reason why the verb cannot apply the setting, as a clause about the verb
     * @param verb the verb to use. If it is the refusing one, the setting goes to {@code option}, or is left out
     * @param option the verb's own option that takes the setting, or null
     */
    public record Instead(
            String reason, Verb verb, @Nullable String option) {}

    private final String command;
    private final String method;

    Verb(String command, String method) {
        this.command = command;
        this.method = method;
    }

    public String command() {
        return command;
    }

    public String method() {
        return method;
    }

    /** Returns what does the job instead, or empty if this verb must apply the setting. */
    public Optional<Instead> refusal(Setting setting) {
        return Optional.ofNullable(
                switch (setting) {
                    case SCENARIO -> this == BENCH ? use(SWEEP, "runs the cases of a suite") : null;
                    case PROTOCOL ->
                        this == BENCH ? new Instead("runs the cases of a suite", this, "--protocol") : null;
                    case REAL_THREADS -> this == REAL || this == COMPARE ? null : use(REAL, "simulates");
                    case ARM -> unlessGrid(COMPARE);
                    case LIST ->
                        this == TUNE ? new Instead("searches from one scenario", this, "--over") : unlessGrid(SWEEP);
                    case EXPORT -> isSearch() ? use(RUN, "chooses its own runs") : null;
                    case THRESHOLD -> this == DIAGNOSE ? use(TUNE, "recommends no configuration") : null;
                    case PARALLEL -> this == REAL ? use(this, "measures one run at a time") : null;
                    case RANGE, DESIGN -> this == CAPACITY ? null : unlessSweep();
                    case CONSTRAINT -> this == CAPACITY || this == BASELINE || this == COMPARE ? null : unlessSweep();
                    case RESUME -> this == COMPARE ? null : unlessSweep();
                    case CONTROL, UNTIL -> unlessSweep();
                    default -> null;
                });
    }

    private boolean isSearch() {
        return this == CAPACITY || this == TUNE || this == DIAGNOSE;
    }

    private @Nullable Instead unlessGrid(Verb other) {
        return switch (this) {
            case TUNE, DIAGNOSE -> use(other, "searches from one scenario");
            case BENCH -> use(other, "runs each case of a suite as one scenario");
            default -> null;
        };
    }

    private @Nullable Instead unlessSweep() {
        // in Java, run is the sweep
        return this == SWEEP || this == RUN ? null : use(SWEEP, "cannot apply it");
    }

    private static Instead use(Verb verb, String reason) {
        return new Instead(reason, verb, null);
    }
}
