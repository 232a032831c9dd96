package dev.lockstep.scenario.checks;

import dev.lockstep.check.FailedCode;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Delivery;
import dev.lockstep.scenario.KnownFailure;
import dev.lockstep.scenario.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts the known failures of one run, and keeps them from ending it. A check that has hit one is undecided. Methods are
 * synchronized because checks and partitions may have threads of their own.
 */
final class KnownFailures {

    /** The rules of safety checks that a node can violate by staying down. */
    private static final Set<String> LIVENESS_RULES =
            Set.of(ExternalSystem.NOT_RECOVERED, ExternalSystem.UNAVAILABLE, "pattern-never-matches");

    private final List<KnownFailure> entries;
    private final long[] counts;

    /** Why each affected check is undecided. */
    private final Map<String, String> reasons = new TreeMap<>();

    private long firstCrashNanos = Long.MAX_VALUE;

    KnownFailures(@Nullable List<KnownFailure> entries) {
        this.entries = entries == null ? List.of() : entries;
        this.counts = new long[this.entries.size()];
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Returns whether a node's failure is known, in which case the node crashes and the run continues. */
    synchronized boolean toleratesCrash(InvariantViolation failure) {
        boolean isKnown = failure.invariant().equals(FailedCode.NODE) && excuses(failure);
        if (isKnown) {
            firstCrashNanos = Math.min(firstCrashNanos, failure.timeNanos());
        }
        return isKnown;
    }

    /** Returns whether a violation is a known failure, or a lack of progress after one has crashed a node, and records it if so. */
    boolean excuses(InvariantViolation thrown) {
        return excuses(thrown, thrown.invariant(), false, thrown.timeNanos());
    }

    /** Leaves the named check undecided. It may differ from the violation's name if the check combines several invariants. */
    private synchronized boolean excuses(InvariantViolation thrown, String check, boolean isLiveness, long nowNanos) {
        Violation violation = CheckLedger.toViolation(thrown);
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).matches(violation)) {
                counts[i]++;
                reasons.putIfAbsent(check, KnownFailure.PREFIX + entries.get(i).name() + " occurred");
                return true;
            }
        }
        boolean mayFollow = firstCrashNanos <= nowNanos && (isLiveness || needsEveryNode(violation));
        if (mayFollow) {
            reasons.putIfAbsent(
                    check, KnownFailure.PREFIX + "crashed a node, which may explain this: " + violation.summary());
        }
        return mayFollow;
    }

    private static boolean needsEveryNode(Violation violation) {
        String rule = violation.facts().rule();
        return LIVENESS_RULES.contains(rule)
                || violation.invariant().equals(FailedCode.DEADLOCK)
                || (violation.invariant().equals(Delivery.NAME) && rule.equals("message-lost"));
    }

    /** Returns the entries that the ledger gains: the checks that are undecided, and the count of each known failure. */
    synchronized List<CheckResult> results() {
        List<CheckResult> results = new ArrayList<>();
        reasons.forEach((check, reason) -> results.add(CheckResult.uncounted(check, CheckStatus.UNDECIDED, reason)));
        for (int i = 0; i < entries.size(); i++) {
            boolean hasOccurred = counts[i] > 0;
            results.add(new CheckResult(
                    KnownFailure.PREFIX + entries.get(i).name(),
                    hasOccurred ? CheckStatus.UNDECIDED : CheckStatus.NOT_RUN,
                    counts[i],
                    "times",
                    hasOccurred ? "" : "if it is fixed, remove it from checks.known"));
        }
        return results;
    }

    /** Wraps a check so that the violations that this object {@linkplain #excuses excuses} do not end the run. */
    Invariant guard(Invariant check, boolean isLiveness) {
        return isEmpty() ? check : new Guard(check, isLiveness);
    }

    private final class Guard extends InterceptingCheck {
        private final boolean isLiveness;

        Guard(Invariant check, boolean isLiveness) {
            super(check);
            this.isLiveness = isLiveness;
        }

        @Override
        Undecided intercept(InvariantViolation violation, long nowNanos) {
            if (!excuses(violation, name(), isLiveness, nowNanos)) {
                throw violation;
            }
            return new Undecided(name(), "the rest of the run", 0, "a known failure occurred");
        }

        /** Other checks have state, which a violation leaves inconsistent. */
        @Override
        boolean continues() {
            return name().equals(ExternalSystem.FORBIDDEN_LOG_LINES) || name().equals(AssertionsCheck.NAME);
        }

        /** The ledger gets the reason from {@link #results}, so that {@code checks.undecided} does not apply to it. */
        @Override
        public List<Undecided> undecided() {
            return isDowngraded() ? List.of() : super.undecided();
        }
    }
}
