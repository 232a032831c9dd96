package dev.lockstep.property;

import dev.lockstep.measure.LinearizableClients;
import dev.lockstep.measure.Recovery;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.CheckSummary.Total;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.KnownFailure;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.ApplicationChecks;
import dev.lockstep.scenario.results.CheckText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The checks of an exploration in which no run failed, which is a pass only if they were decided. */
record CheckedRuns(Scenario scenario, CheckSummary summary) {

    /** Throws an {@link AssertionError} if no check ever passed, or if one that is enabled never did. */
    void requireDecided() {
        undecided(title(), summary, this::isEnabled).ifPresent(failure -> {
            throw failure;
        });
        if (passed().isEmpty()
                && summary.checks().stream()
                        .noneMatch(check ->
                                isAboutKnownFailure(check) && check.runs().undecided() > 0)) {
            throw failure(title() + "nothing was checked", summary);
        }
    }

    /** Returns the checks that passed, and a note on each that some run did not decide. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(passed().stream()
                .map(check -> String.format(
                        Locale.ROOT, "%s in %,d", check.name(), check.runs().passed()))
                .collect(Collectors.joining(", ", title() + "no check failed; passed: ", "")));
        summary.checks().stream()
                .filter(check -> !check.name().startsWith(KnownFailure.PREFIX))
                .filter(check -> (isEnabled(check) || check.runs().undecided() > 0)
                        && check.runs().passed() < check.runs().total())
                .forEach(check -> lines.add(String.format(
                        Locale.ROOT,
                        "note: %s is UNDECIDED in %,d of %,d runs: %s",
                        check.name(),
                        check.runs().total() - check.runs().passed(),
                        check.runs().total(),
                        check.reason())));
        lines.addAll(CheckText.knownFailures(summary));
        return lines;
    }

    private static boolean isAboutKnownFailure(Total check) {
        return check.name().startsWith(KnownFailure.PREFIX) || check.reason().startsWith(KnownFailure.PREFIX);
    }

    private List<Total> passed() {
        return summary.checks().stream()
                .filter(check -> check.runs().passed() > 0)
                .toList();
    }

    /** Returns the failure of a test in which one of the required checks passed in no run. */
    static Optional<AssertionError> undecided(String title, CheckSummary summary, Predicate<Total> isRequired) {
        List<String> names = summary.checks().stream()
                .filter(check -> check.runs().passed() == 0 && isRequired.test(check) && !isAboutKnownFailure(check))
                .map(Total::name)
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(failure(title + "no run decided " + String.join(", ", names), summary));
    }

    private static AssertionError failure(String problem, CheckSummary summary) {
        return Abridge.withUsersFrames(
                new AssertionError(problem + "\n" + String.join("\n", CheckText.lines(summary))));
    }

    /** A check that did not run matters only if the scenario enables it. So does recovery, which exploration adds. */
    private boolean isEnabled(Total check) {
        Checks asked = scenario.checks();
        return switch (check.name()) {
            case Recovery.NAME -> asked.recovery() != null;
            case LinearizableClients.NAME ->
                asked.linearizability() || check.runs().undecided() > 0;
            default ->
                check.runs().undecided() > 0
                        || ApplicationChecks.names(scenario).contains(check.name());
        };
    }

    private String title() {
        long runs = summary.runs().total();
        return String.format(Locale.ROOT, "%s, %,d %s: ", scenario.name(), runs, runs == 1 ? "run" : "runs");
    }
}
