package dev.lockstep.scenario;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a run, a replay or a study: a status with its causes. Only the {@link Judge} creates one, and exit codes,
 * assertions, tables and pages all show it.
 */
public final class Verdict {

    private final CheckStatus status;
    private final Conclusion conclusion;
    private final List<Cause> causes;

    Verdict(CheckStatus status, Conclusion conclusion, List<Cause> causes) {
        this.status = status;
        this.conclusion = conclusion;
        this.causes = List.copyOf(causes);
    }

    /** Returns {@code PASSED} only if something was examined, and there is no cause. */
    public CheckStatus status() {
        return status;
    }

    /** Returns what this means for a command or a test. Unlike the status, it allows for waivers and known failures. */
    public Conclusion conclusion() {
        return conclusion;
    }

    /** Returns why this is not a pass. It is empty for a pass, and if no check was enabled. */
    public List<Cause> causes() {
        return causes;
    }

    /** Returns the causes of one type, whether or not they are {@linkplain Cause.Waived waived}. */
    public <C extends Cause> List<C> causes(Class<C> type) {
        return unwrapped().filter(type::isInstance).map(type::cast).toList();
    }

    /** Returns whether nothing failed, but something that was required is not established. A command then exits with 4. */
    public boolean isOpen() {
        return conclusion == Conclusion.UNDECIDED;
    }

    /** Returns whether tables count and mark this as undecided. That includes an open run in which nothing was checked. */
    @Internal
    public boolean countsAsUndecided() {
        return status == CheckStatus.UNDECIDED || isOpen();
    }

    /** Returns the line that reports print for a run. Scripts match it, so its wording must not change. */
    public String text() {
        return switch (status) {
            case FAILED -> "A CHECK FAILED";
            case UNDECIDED -> "no check failed, but UNDECIDED: " + String.join(", ", subjects());
            case PASSED -> "all checks held";
            case NOT_RUN -> "nothing was checked";
        };
    }

    /** Returns a few words for each cause: the name of a check, or else its text. */
    @Internal
    public List<String> subjects() {
        return unwrapped().map(Verdict::subject).distinct().toList();
    }

    private Stream<Cause> unwrapped() {
        return causes.stream().map(Cause::unwaived);
    }

    private static String subject(Cause cause) {
        if (cause instanceof Cause.CheckUndecided undecided) {
            return undecided.check();
        }
        return cause instanceof Cause.KnownFailureOccurred(String check) ? check : cause.text();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Verdict verdict && status == verdict.status && causes.equals(verdict.causes);
    }

    @Override
    public int hashCode() {
        return 31 * status.name().hashCode() + causes.size();
    }

    /** Returns the status and the causes, for the message of an assertion. */
    @Override
    public String toString() {
        return causes.isEmpty()
                ? text()
                : causes.stream().map(Cause::text).collect(Collectors.joining("; ", status + ": ", ""));
    }
}
