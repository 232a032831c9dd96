package dev.lockstep.scenario;

import dev.lockstep.check.FailedCode;
import dev.lockstep.check.ViolationFacts;
import dev.lockstep.data.Default;
import dev.lockstep.data.DurationText;
import dev.lockstep.measure.linearizability.LinearizableClients;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.ExternalSystem;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A failed check, and the point in the run at which it was detected.
 *
 * @param invariant the name of the check
 * @param detail a description of the failure
 * @param event the number of the event at which it was detected, starting at 1
 * @param timeNanos the time at which it was detected, since the start of the run
 * @param node the node at which it was detected, or -1 if there is no single such node
 * @param facts the violated rule, and the nodes, operations, indexes, terms and keys involved
 */
public record Violation(
        String invariant,
        String detail,
        long event,
        long timeNanos,
        int node,
        @Default("{}") ViolationFacts facts) {

    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cntrl}&&\\S]");

    /** Escapes control characters other than white space, because a detail may quote a damaged file. */
    public Violation {
        detail = UNPRINTABLE
                .matcher(detail)
                .replaceAll(match -> String.format(
                        Locale.ROOT, "\\\\x%02x", (int) match.group().charAt(0)));
    }

    /** Creates a violation without structured facts. */
    public Violation(String invariant, String detail, long event, long timeNanos, int node) {
        this(invariant, detail, event, timeNanos, node, ViolationFacts.NONE);
    }

    /** Returns one line with the name of the check, the event, the virtual time and the description. */
    public String text() {
        return text("of virtual time");
    }

    /** Returns the same line as {@link #text}, worded for a run on real threads. */
    public String textOnRealThreads() {
        return text("into the run on real threads");
    }

    /** Returns the text for a violation in a run on real threads or real processes, without the log that it quotes. */
    String textOn(String host) {
        return text("into the run on " + host);
    }

    private String text(String whichTime) {
        return String.format(
                Locale.ROOT,
                "violation of %s at event %,d, %s %s: %s",
                invariant,
                event,
                DurationText.formatNanos(timeNanos),
                whichTime,
                summary());
    }

    /** Returns the detail without the {@link #stacks}. */
    @Internal
    public String summary() {
        return hasStacks() ? detail.lines().findFirst().orElse("") : detail;
    }

    /**
     * Returns the threads of a deadlock or a lack of progress with their locks and stacks, or the last log lines of a
     * process that exited, which are the lines of the detail after the first. Empty for other violations.
     */
    @Internal
    public List<String> stacks() {
        return hasStacks() ? detail.lines().skip(1).toList() : List.of();
    }

    /** Returns the {@link #text} followed by the {@link #stacks}. */
    @Internal
    public String textWithStacks() {
        return text() + detail.substring(summary().length());
    }

    /** Returns whether this is what an earlier release reported as a lost write, although the load had already shown it. */
    @Internal
    public boolean supersedes(Violation earlier) {
        return replacesCheckOf(earlier) && event == earlier.event;
    }

    /** Returns whether this violates the same check as an earlier violation, or the check that now reports it. */
    @Internal
    public boolean isOfSameCheckAs(Violation earlier) {
        return invariant.equals(earlier.invariant) || replacesCheckOf(earlier);
    }

    /** Returns whether a check found this. Otherwise the run could not continue, and a run that does has no such check. */
    @Internal
    public boolean isOfCheck() {
        return !FailedCode.isNamed(invariant)
                && !List.of("event-limit", "controller-failed").contains(invariant);
    }

    /** Returns whether a check or another observer threw an exception, which says nothing about the system. */
    @Internal
    public boolean isErrorOfCheck() {
        return invariant.equals(FailedCode.OBSERVER);
    }

    private boolean replacesCheckOf(Violation earlier) {
        return invariant.equals(LinearizableClients.NAME)
                && earlier.invariant.equals(ExternalSystem.FINAL_READS)
                && earlier.facts.rule().equals(ExternalSystem.WRITE_LOST);
    }

    private boolean hasStacks() {
        return facts.rule().equals("process-exit")
                || invariant.equals(FailedCode.DEADLOCK)
                || invariant.equals("progress");
    }
}
