package dev.lockstep.results;

import dev.lockstep.page.Banner;
import dev.lockstep.page.Block;
import dev.lockstep.page.Cell;
import dev.lockstep.page.Table;
import dev.lockstep.page.Tone;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.scenario.results.CheckText;
import dev.lockstep.threshold.ThresholdOutcome;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.threshold.WindowedOutcome;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Converts check outcomes to report blocks. */
public final class Verdicts {

    private Verdicts() {}

    /** Returns the banner of one run. */
    public static Banner of(Verdict verdict) {
        return new Banner(tone(verdict.status()), verdict.text());
    }

    /**
     * Returns the verdict for multiple runs.
     *
     * @param noun the word for the runs, such as {@code trials}
     */
    public static Banner of(CheckSummary summary, String noun) {
        boolean isPartial = summary.status() == CheckStatus.PASSED && !summary.allPassed();
        return new Banner(isPartial ? Tone.WARNING : tone(summary.status()), CheckText.verdict(summary, noun));
    }

    /** Returns the verdict of a measurement whose undecided runs only left requests unserved. */
    public static Banner safe(CheckSummary summary) {
        return new Banner(
                Tone.WARNING,
                "no safety violation in " + ReportNumbers.counted(summary.runs().total(), "run")
                        + "; requests went unserved in "
                        + ReportNumbers.integer(summary.runs().undecided()) + " (progress UNDECIDED)");
    }

    /** Returns the verdict for the finished runs of a study that may have been interrupted. */
    public static Banner soFar(Banner verdict, boolean isComplete) {
        return verdict.tone() == Tone.GOOD && !isComplete
                ? new Banner(Tone.WARNING, "all checks held in the runs so far")
                : verdict;
    }

    /** Returns what a verdict amounts to if its run was stopped, which is never a pass. */
    static Banner soFar(Banner verdict) {
        return verdict.tone() == Tone.GOOD ? new Banner(Tone.WARNING, verdict.text() + " so far") : verdict;
    }

    /** Returns a table with one row per check. */
    public static Table table(CheckSummary summary) {
        TextTable table = new TextTable().text("check", "outcome", "examined", "reason");
        for (CheckText.Row row : CheckText.rows(summary)) {
            CheckStatus status = summary.checks().stream()
                    .filter(check -> check.name().equals(row.check()))
                    .map(check -> check.runs().status())
                    .min(Comparator.naturalOrder())
                    .orElse(CheckStatus.NOT_RUN);
            table.row(
                    Cell.of(row.check()),
                    new Cell(row.outcome(), tone(status)),
                    Cell.of(row.examined()),
                    Cell.of(row.reason()));
        }
        return table.toTable();
    }

    /** Returns the outcome of each threshold, and the intervals in which they were breached. Empty tables are omitted. */
    public static List<Block> tables(Thresholds thresholds) {
        TextTable table = new TextTable().text("threshold", "outcome");
        for (ThresholdOutcome outcome : thresholds.outcomes()) {
            Tone met = thresholds.isPartial() ? Tone.WARNING : Tone.GOOD;
            table.row(Cell.of(outcome.threshold()), new Cell(outcome.text(), outcome.isKept() ? met : Tone.BAD));
        }
        TextTable breaches = new TextTable().text("threshold", "breached", "worst window", "run");
        for (WindowedOutcome outcome : thresholds.windowed()) {
            outcome.breaches()
                    .forEach(breach ->
                            breaches.row(outcome.threshold(), breach.interval(), breach.text(), breach.run()));
            long omitted = outcome.breachCount() - outcome.breaches().size();
            if (omitted > 0) {
                breaches.row(outcome.threshold(), ReportNumbers.counted(omitted, "more interval"), "", "");
            }
        }
        return Stream.of(table, breaches)
                .filter(one -> !one.isEmpty())
                .<Block>map(TextTable::toTable)
                .toList();
    }

    /** Returns the colour of a status. */
    public static Tone tone(CheckStatus status) {
        return switch (status) {
            case FAILED -> Tone.BAD;
            case UNDECIDED -> Tone.WARNING;
            case PASSED -> Tone.GOOD;
            case NOT_RUN -> Tone.PLAIN;
        };
    }
}
