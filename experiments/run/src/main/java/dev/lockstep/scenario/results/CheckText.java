package dev.lockstep.scenario.results;

import com.google.common.base.Strings;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CheckResult.Kind;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.KnownFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats check outcomes and verdicts for all commands. Scripts match the verdict lines, so their wording must not
 * change.
 */
@Internal
public final class CheckText {

    private static final String FAILED = "A CHECK FAILED";
    private static final String UNDECIDED = "no check failed, but UNDECIDED: ";
    private static final String PASSED = "all checks held";
    private static final String NOT_RUN = "nothing was checked";
    static final int LABEL_WIDTH = 13;

    private CheckText() {}

    /**
     * Returns the verdict line of several runs.
     *
     * @param noun the plural noun for the runs, such as {@code trials}
     */
    public static String verdict(CheckSummary summary, String noun) {
        CheckSummary.Counts runs = summary.runs();
        LongFunction<String> where =
                count -> String.format(Locale.ROOT, " in %,d of %,d %s", count, runs.total(), noun);
        return switch (summary.status()) {
            case FAILED -> FAILED + where.apply(runs.failed());
            case UNDECIDED ->
                UNDECIDED
                        + (summary.hasUndecidedCheck() ? "some checks" : "listed faults")
                        + where.apply(runs.undecided());
            case PASSED ->
                runs.notRun() == 0
                        ? PASSED + " in all " + noun
                        : "no check failed, but " + NOT_RUN + where.apply(runs.notRun());
            case NOT_RUN -> NOT_RUN;
        };
    }

    /**
     * Returns one line per enabled check and one for all the others, aligned under the label {@code checks}.
     */
    public static List<String> lines(CheckSummary summary) {
        List<Row> rows = enabledRows(summary);
        int width = rows.stream().mapToInt(row -> row.check.length()).max().orElse(0);
        List<String> texts = new ArrayList<>();
        for (Row row : rows) {
            texts.add(Strings.padEnd(row.check, width + 2, ' ')
                    + row.outcome
                    + (row.examined.isEmpty() ? "" : " (" + row.examined + ")")
                    + (row.reason.isEmpty() ? "" : ": " + row.reason));
        }
        notEnabled(summary).ifPresent(row -> texts.add(row.outcome + ": " + row.check));
        List<String> lines = new ArrayList<>();
        texts.forEach(text -> lines.add(Strings.padEnd(lines.isEmpty() ? "checks" : "", LABEL_WIDTH, ' ') + text));
        return lines;
    }

    /**
     * Returns at most three lines: the checks that passed, with their runs if those are not all; the other checks, with their
     * outcomes and reasons; and the excuses.
     */
    public static List<String> briefLines(CheckSummary summary) {
        Map<String, CheckSummary.Counts> clean = new LinkedHashMap<>();
        summary.checks().stream()
                .filter(check -> check.runs().status() == CheckStatus.PASSED
                        && check.kind().isCheck())
                .forEach(check -> clean.put(check.name(), check.runs()));
        List<String> passed = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (Row row : enabledRows(summary)) {
            CheckSummary.Counts runs = clean.get(row.check);
            if (runs == null) {
                others.add(row.check + " " + row.outcome + (row.reason.isEmpty() ? "" : ": " + row.reason));
            } else {
                boolean isEverywhere = runs.passed() == summary.runs().total();
                passed.add(row.check + (isEverywhere ? "" : " (" + NumberFormats.counted(runs.passed(), "run") + ")"));
            }
        }
        notEnabled(summary).ifPresent(row -> others.add(row.outcome + ": " + row.check));
        return Stream.of(joined("passed", passed, ", "), joined("others", others, "; "))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> joined(String label, List<String> items, String separator) {
        return items.isEmpty()
                ? Optional.empty()
                : Optional.of(Strings.padEnd(label, LABEL_WIDTH, ' ') + String.join(separator, items));
    }

    /** One check as the cells of a table. */
    public record Row(String check, String outcome, String examined, String reason) {}

    /**
     * Returns one row per enabled check, the most severe first, and one for all the others. The reason of a failed check is empty, because reports print
     * its violation separately.
     */
    public static List<Row> rows(CheckSummary summary) {
        return Stream.concat(enabledRows(summary).stream(), notEnabled(summary).stream())
                .toList();
    }

    /** Returns the row of the checks that no run requested, if there are any. */
    public static Optional<Row> notEnabled(CheckSummary summary) {
        List<CheckSummary.Total> checks = summary.checks().stream()
                .filter(CheckSummary.Total::isNeverEnabled)
                .toList();
        String names = checks.stream().map(CheckSummary.Total::name).collect(Collectors.joining(", "));
        String reasons =
                checks.stream().map(CheckSummary.Total::reason).distinct().collect(Collectors.joining("; "));
        return checks.isEmpty() ? Optional.empty() : Optional.of(new Row(names, "not enabled", "", reasons));
    }

    private static List<Row> enabledRows(CheckSummary summary) {
        return summary.checks().stream()
                .filter(check -> !check.isNeverEnabled() && check.kind() != Kind.SWITCHED_OFF)
                .sorted(Comparator.comparing(check -> check.runs().status()))
                .map(check -> new Row(
                        check.name(),
                        check.kind() == Kind.KNOWN_FAILURE
                                ? occurrences(check.runs())
                                : outcome(check, summary.runs().total()),
                        examined(check),
                        reason(check, summary)))
                .toList();
    }

    private static String reason(CheckSummary.Total check, CheckSummary summary) {
        if (check.kind().isCheck() || check.runs().undecided() == 0) {
            return check.runs().failed() > 0 || check.kind() == Kind.NOT_ENABLED ? "" : check.reason();
        }
        String prefix = check.name() + KnownFailure.SWITCHED_OFF;
        String names = summary.checks().stream()
                .map(CheckSummary.Total::name)
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : "it" + KnownFailure.SWITCHED_OFF + names;
    }

    /**
     * Counts outcomes among the runs in which the check ran. A check may apply to some protocols or cells only, and a
     * fraction of all runs would read as if it had failed in the others.
     */
    private static String outcome(CheckSummary.Total check, long allRuns) {
        CheckSummary.Counts runs = check.runs();
        CheckStatus worst = runs.status();
        if (worst == CheckStatus.NOT_RUN || runs.with(worst) == allRuns) {
            return worst.text();
        }
        long ran = runs.total() - runs.notRun();
        String among = ran == 1
                ? "the only run"
                : String.format(
                        Locale.ROOT,
                        worst == CheckStatus.PASSED ? "all %2$,d runs" : "%,d of %,d runs",
                        runs.with(worst),
                        ran);
        StringBuilder text =
                new StringBuilder(worst.text() + " in " + among + (ran < allRuns ? " that checked it" : ""));
        for (CheckStatus status : List.of(CheckStatus.UNDECIDED, CheckStatus.PASSED)) {
            if (status != worst && runs.with(status) > 0) {
                text.append(String.format(Locale.ROOT, ", %s in %,d", status.text(), runs.with(status)));
            }
        }
        if (runs.notRun() > 0 && check.kind() != Kind.NOT_ENABLED) {
            text.append(String.format(Locale.ROOT, "; not run in %,d more", runs.notRun()));
        }
        return text.toString();
    }

    /** Returns the lines of the known failures alone. */
    public static List<String> knownFailures(CheckSummary summary) {
        return lines(new CheckSummary(
                summary.runs(),
                summary.checks().stream()
                        .filter(check -> !check.kind().isCheck())
                        .toList()));
    }

    private static String occurrences(CheckSummary.Counts runs) {
        if (runs.undecided() == 0) {
            return "did not occur";
        }
        return runs.total() == 1
                ? "occurred"
                : String.format(Locale.ROOT, "occurred in %,d of %,d runs", runs.undecided(), runs.total());
    }

    private static String examined(CheckSummary.Total check) {
        Long count = check.examined();
        return count == null || count == 0 ? "" : String.format(Locale.ROOT, "%s: %,d", check.unit(), count);
    }
}
