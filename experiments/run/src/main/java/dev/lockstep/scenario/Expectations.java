package dev.lockstep.scenario;

import dev.lockstep.data.Default;

/**
 * What a scenario requires of a run besides its checks and faults. A result records it, so that its {@link Verdict} needs no scenario.
 *
 * @param waivesUndecided whether {@code checks.undecided} is {@code REPORT}
 * @param requiresProgress whether {@code checks.watchdog} is set. Otherwise {@code progress} is on only by default, also where
 *     there are no requests
 */
public record Expectations(
        @Default("false") boolean waivesUndecided,
        @Default("false") boolean requiresProgress) {

    /** The expectations of a scenario that states none. */
    public static final Expectations DEFAULT = new Expectations(false, false);

    /** Returns the expectations of a scenario with these checks. */
    public static Expectations of(Checks checks) {
        return new Expectations(checks.undecided() == UndecidedChecks.REPORT, checks.hasSetWatchdog());
    }
}
