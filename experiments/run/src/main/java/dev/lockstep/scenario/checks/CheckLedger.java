package dev.lockstep.scenario.checks;

import dev.lockstep.check.CheckActivity;
import dev.lockstep.check.Examined;
import dev.lockstep.check.FailedCode;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckResult.Kind;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckVerdict;
import dev.lockstep.scenario.KnownFailure;
import dev.lockstep.scenario.NotEnabled;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Violation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of every check of a finished run. All verdicts derive from it.
 *
 * @param checks one entry per check, including those that did not run
 * @param observing the names of the checks that observed the run, whether or not they found anything to examine
 * @param violation the violation that ended the run, or null
 * @param undecided the parts of the run that checks could not decide; empty if a violation cut the run short
 * @param reporter the entry of the check that reported the violation, possibly under another name; null if none did
 */
public record CheckLedger(
        List<CheckResult> checks,
        List<String> observing,
        @Nullable InvariantViolation violation,
        List<Undecided> undecided,
        @Nullable String reporter) {

    private static final String CUT_SHORT = "a violation ended the run";
    private static final String NOT_COUNTED = "it may have checked nothing; implement Invariant.examined()";

    /** Creates a ledger without a violation. */
    public CheckLedger(List<CheckResult> checks, List<String> observing, List<Undecided> undecided) {
        this(checks, observing, null, undecided, null);
    }

    /**
     * Returns the ledger of a run that reached its end.
     *
     * @param undecided everything that its checks could not decide
     */
    static CheckLedger completed(List<Invariant> invariants, CheckActivity activity, List<Undecided> undecided) {
        List<CheckResult> checks = new ArrayList<>();
        for (Invariant invariant : invariants) {
            checks.add(entry(invariant, activity, CheckStatus.PASSED, ""));
        }
        for (Undecided part : undecided) {
            checks.add(CheckResult.uncounted(part.check(), CheckStatus.UNDECIDED, part.reason()));
        }
        List<String> observing = invariants.stream()
                .filter(invariant -> !invariant.interests().isEmpty())
                .map(Invariant::name)
                .toList();
        return new CheckLedger(merged(checks), observing, undecided);
    }

    /**
     * Returns the ledger of a run that a violation cut short. The other checks saw only part of the run, so none has
     * passed.
     */
    static CheckLedger cutShort(List<Invariant> invariants, CheckActivity activity, InvariantViolation violation) {
        List<CheckResult> checks = new ArrayList<>();
        String thrower = violation.invariant();
        for (Invariant invariant : invariants) {
            try {
                checks.add(entry(invariant, activity, CheckStatus.UNDECIDED, CUT_SHORT));
            } catch (InvariantViolation brokenCheck) {
                checks.add(CheckResult.uncounted(invariant.name(), CheckStatus.UNDECIDED, brokenCheck.detail()));
            }
            if (activity.hasThrown(invariant)) {
                checks.add(CheckResult.uncounted(invariant.name(), CheckStatus.FAILED, violation.detail()));
                thrower = invariant.name();
            }
        }
        return new CheckLedger(checks, List.of(), List.of()).failing(violation, thrower);
    }

    /** Returns a copy in which the violated check has failed. */
    public CheckLedger failing(InvariantViolation failure) {
        return failing(failure, failure.invariant());
    }

    /** Like {@link #failing(InvariantViolation)}, for a violation that the named check has reported. */
    CheckLedger failing(InvariantViolation failure, String check) {
        boolean isListed = checks.stream().anyMatch(entry -> entry.name().equals(check));
        List<CheckResult> all = new ArrayList<>(checks);
        all.add(CheckResult.uncounted(
                failure.invariant(), CheckStatus.FAILED, toViolation(failure).summary()));
        return new CheckLedger(merged(all), observing, failure, undecided, isListed ? check : null);
    }

    /** Returns the {@link #reporter} if the run violated this property. */
    public Optional<String> checkThatReported(String property) {
        return Optional.ofNullable(violation != null && violation.invariant().equals(property) ? reporter : null);
    }

    /** Returns a copy with these earlier entries. A check that is undecided stays so, and takes only its earlier count. */
    CheckLedger restoring(List<CheckResult> earlier) {
        List<CheckResult> all = checks.stream()
                .map(check -> earlier.stream()
                        .filter(entry -> entry.name().equals(check.name()))
                        .findFirst()
                        .map(entry -> check.status() == CheckStatus.UNDECIDED ? withCountOf(entry, check) : entry)
                        .orElse(check))
                .toList();
        return new CheckLedger(all, observing, violation, undecided, reporter);
    }

    private static CheckResult withCountOf(CheckResult counted, CheckResult check) {
        return new CheckResult(
                check.name(), check.status(), counted.examined(), counted.unit(), check.reason(), check.kind());
    }

    /** Returns a copy with more entries. They take precedence over entries of the same name and status. */
    CheckLedger with(List<CheckResult> more) {
        List<CheckResult> all = new ArrayList<>(more);
        all.addAll(checks);
        return new CheckLedger(merged(all), observing, violation, undecided, reporter);
    }

    /** Returns the ledger of a run that had to end at a known failure. No check has passed or failed. */
    static CheckLedger abandoned(List<Invariant> invariants, CheckActivity activity) {
        List<CheckResult> checks = invariants.stream()
                .map(invariant ->
                        entry(invariant, activity, CheckStatus.UNDECIDED, KnownFailure.PREFIX + "ended the run"))
                .map(check -> check.status() == CheckStatus.UNDECIDED
                        ? check.because(check.reason(), Kind.AFTER_KNOWN_FAILURE)
                        : check)
                .toList();
        return new CheckLedger(merged(checks), List.of(), List.of());
    }

    /** Returns a copy in which those of the named checks that did not run have this reason. */
    CheckLedger notRunBecause(NotEnabled why, List<String> names) {
        List<CheckResult> all = checks.stream()
                .map(check -> check.status() == CheckStatus.NOT_RUN && names.contains(check.name())
                        ? check.because(why.examined().reason(), Kind.NOT_ENABLED)
                        : check)
                .toList();
        return new CheckLedger(all, observing, violation, undecided, reporter);
    }

    /** Returns the violation in the form in which results report it. */
    public Optional<Violation> reportedViolation() {
        return Optional.ofNullable(violation).map(CheckLedger::toViolation);
    }

    static Violation toViolation(InvariantViolation thrown) {
        return new Violation(
                thrown.invariant(), thrown.detail(), thrown.event(), thrown.timeNanos(), thrown.node(), thrown.facts());
    }

    /**
     * Returns the ledger in the form of {@link RunResult#verdicts}, where a check with nothing to examine counts as
     * undecided.
     */
    public SortedMap<String, CheckVerdict> verdicts() {
        SortedMap<String, CheckVerdict> verdicts = new TreeMap<>();
        if (violation != null) {
            verdicts.put(violation.invariant(), CheckVerdict.BROKEN);
            return verdicts;
        }
        for (CheckResult check : checks) {
            if (check.status() != CheckStatus.NOT_RUN || observing.contains(check.name())) {
                verdicts.put(
                        check.name(),
                        check.status() == CheckStatus.PASSED ? CheckVerdict.HELD : CheckVerdict.UNDECIDED);
            }
        }
        return verdicts;
    }

    /** Calls a method of an invariant. Invariants are code under test, so whatever they throw is a violation. */
    static <T> T query(Invariant invariant, Supplier<T> method) {
        try {
            return method.get();
        } catch (Throwable thrown) {
            throw FailedCode.ofObserver(invariant, thrown);
        }
    }

    /**
     * Returns an entry with the given status, or {@code NOT_RUN} if the invariant examined nothing. If the invariant
     * neither counts nor filters its events, the number that it received says nothing about what it checked, so the
     * entry has no count.
     */
    private static CheckResult entry(Invariant invariant, CheckActivity activity, CheckStatus status, String reason) {
        Optional<Examined> reported = query(invariant, () -> Optional.ofNullable(invariant.examined()));
        Examined examined = reported.orElseGet(() -> Examined.of(activity.deliveredTo(invariant), "events"));
        if (reported.isEmpty() && examined.count() > 0 && invariant.interests().contains(ProtocolEvent.class)) {
            return CheckResult.uncounted(invariant.name(), status, reason.isEmpty() ? NOT_COUNTED : reason);
        }
        return examined.count() == 0
                ? new CheckResult(
                        invariant.name(),
                        CheckStatus.NOT_RUN,
                        0L,
                        examined.unit(),
                        examined.reason(),
                        examined.kind() == Examined.Kind.NOT_ENABLED ? Kind.NOT_ENABLED : Kind.CHECK)
                : new CheckResult(
                        invariant.name(),
                        status,
                        examined.count(),
                        examined.unit(),
                        reason.isEmpty() ? examined.reason() : reason);
    }

    /** Merges the entries of each name, keeping the status of highest precedence and the largest count. */
    private static List<CheckResult> merged(List<CheckResult> checks) {
        Map<String, CheckResult> byName = new LinkedHashMap<>();
        for (CheckResult check : checks) {
            byName.merge(check.name(), check, (first, second) -> {
                CheckResult decisive = second.status().compareTo(first.status()) < 0 ? second : first;
                return withCountOf(count(second) > count(first) ? second : first, decisive);
            });
        }
        return List.copyOf(byName.values());
    }

    private static long count(CheckResult check) {
        return Objects.requireNonNullElse(check.examined(), -1L);
    }
}
