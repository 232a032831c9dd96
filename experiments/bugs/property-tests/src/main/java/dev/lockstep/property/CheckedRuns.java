package dev.lockstep.property;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.scenario.Cause;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.CheckSummary.Total;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.scenario.results.CheckText;
import dev.lockstep.scenario.results.RequiredChecks;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The checks of an exploration in which no run failed, which is a pass only if they were decided. */
record CheckedRuns(Scenario scenario, CheckSummary summary) {

    /** Throws an {@link AssertionError} if no check ever passed, if one that is enabled never did, or if too many runs are undecided. */
    void requireDecided() {
        RequiredChecks required = new RequiredChecks(scenario, summary);
        Verdict verdict = required.verdict(false);
        if (verdict.conclusion() == Conclusion.NO_VERDICT) {
            throw failure(title() + Judge.whyNoVerdict(verdict), summary);
        } else if (!required.hasChecked()) {
            throw failure(title() + new Cause.NothingExamined().text(), summary);
        } else if (verdict.isOpen()) {
            throw failure(
                    title() + verdict.causes().getFirst().text() + ", and only one run in twenty is tolerated",
                    summary);
        }
    }

    /** Returns the checks that passed, and a note on each that some run did not decide. */
    List<String> lines() {
        RequiredChecks required = new RequiredChecks(scenario, summary);
        List<String> lines = new ArrayList<>();
        lines.add(passed().stream()
                .map(check -> String.format(
                        Locale.ROOT, "%s in %,d", check.name(), check.runs().passed()))
                .collect(Collectors.joining(", ", title() + "no check failed; passed: ", "")));

        summary.checks().stream()
                .filter(check -> check.kind().isCheck())
                .filter(check -> (required.isEnabled(check) || check.runs().undecided() > 0)
                        && check.runs().passed() < check.runs().total())
                .forEach(check -> lines.add(String.format(
                        Locale.ROOT,
                        "note: %s is UNDECIDED in %s: %s",
                        check.name(),
                        NumberFormats.countedOf(
                                check.runs().total() - check.runs().passed(),
                                check.runs().total(),
                                "run"),
                        check.reason())));
        lines.addAll(CheckText.knownFailures(summary));
        return lines;
    }

    private List<Total> passed() {
        return summary.checks().stream()
                .filter(check -> check.runs().passed() > 0)
                .toList();
    }

    /** Returns the failure of a test in which one of the required checks passed in no run. */
    static Optional<AssertionError> undecided(String title, CheckSummary summary, Predicate<Total> isRequired) {
        List<String> names = RequiredChecks.neverPassed(summary, isRequired);
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(failure(title + new Cause.NeverDecided(names).text(), summary));
    }

    static AssertionError failure(String problem, CheckSummary summary) {
        return Abridge.withUsersFrames(
                new AssertionError(problem + "\n" + String.join("\n", CheckText.lines(summary))));
    }

    private String title() {
        long runs = summary.runs().total();
        return String.format(Locale.ROOT, "%s, %,d %s: ", scenario.name(), runs, runs == 1 ? "run" : "runs");
    }
}
