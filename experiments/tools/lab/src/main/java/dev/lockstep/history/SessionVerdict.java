package dev.lockstep.history;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Tone;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.Judge;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The verdict of a session, in the words of every list and page.
 *
 * @param findings the lines with which the command explained it
 */
@Internal
public record SessionVerdict(String text, Tone tone, List<String> findings) {

    private static final String INTERRUPTED = "interrupted";

    /**
     * Words the conclusion of the judge.
     *
     * @param failed the number of runs that failed a check
     * @param undecided the number of undecided runs
     * @param isCrossed whether a run crossed a threshold
     */
    public static SessionVerdict of(
            Conclusion conclusion, long failed, long undecided, boolean isCrossed, List<String> findings) {
        return switch (conclusion) {
            case PASSED -> new SessionVerdict("passed", Tone.GOOD, findings);
            case WAIVED, UNDECIDED ->
                new SessionVerdict(
                        (undecided == 0 ? "" : NumberFormats.integer(undecided) + " ") + "undecided",
                        Tone.WARNING,
                        findings);
            case FAILED ->
                new SessionVerdict(
                        failed > 0 ? failedRuns(failed) : isCrossed ? "threshold crossed" : "failed",
                        Tone.BAD,
                        findings);
            case NO_VERDICT -> new SessionVerdict("no verdict", Tone.WARNING, findings);
            case INTERRUPTED -> unfinished(INTERRUPTED, failed, findings);
        };
    }

    /** Returns the verdict of a session that recorded none, because it did not get that far or is of an early release. */
    public static SessionVerdict of(SessionRow session) {
        return Optional.ofNullable(session.exitCode())
                .flatMap(exitCode -> Judge.ofStoredCommand(exitCode, session.undecided(), session.runs()))
                .map(verdict -> of(session, verdict.conclusion(), List.of(), false))
                .orElseGet(() -> unfinished(howItEnded(session), session.failed(), List.of()));
    }

    /** Returns the verdict that a session recorded. Unless that is a failure, a later error or interruption replaces it. */
    static SessionVerdict of(SessionRow session, Conclusion conclusion, List<String> findings, boolean isCrossed) {
        boolean stands = conclusion == Conclusion.FAILED
                || conclusion == Conclusion.NO_VERDICT
                || Objects.equals(session.exitCode(), conclusion.exitCode())
                || Objects.equals(session.exitCode(), Conclusion.PASSED.exitCode());
        return stands
                ? of(conclusion, session.failed(), session.undecided(), isCrossed, findings)
                : unfinished(howItEnded(session), session.failed(), findings);
    }

    /** Returns the words for work that has no verdict, such as {@code running}. A failed run is reported all the same. */
    public static SessionVerdict unfinished(String state, long failed, List<String> findings) {
        return failed > 0
                ? new SessionVerdict(failedRuns(failed) + ", " + state, Tone.BAD, findings)
                : new SessionVerdict(state, Tone.WARNING, findings);
    }

    private static String howItEnded(SessionRow session) {
        Integer exitCode = session.exitCode();
        return exitCode == null ? session.state() : words(exitCode);
    }

    /** Describes the end of a command that has no verdict. */
    public static String words(int exitCode) {
        return exitCode == Conclusion.INTERRUPTED.exitCode() ? INTERRUPTED : "exit code " + exitCode;
    }

    private static String failedRuns(long failed) {
        return NumberFormats.integer(failed) + " failed";
    }
}
