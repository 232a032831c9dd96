package dev.lockstep.scenario;

import com.google.common.collect.Maps;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.Default;
import dev.lockstep.node.Internal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one check in one run.
 *
 * @param name the name of the check, such as {@code linearizability}
 * @param status whether it passed, failed, is undecided or did not run
 * @param examined the number of items that it examined; null if unknown, as for an invariant that does not count them
 * @param unit the kind of item that was counted, such as {@code operations}; empty if there is no count
 * @param reason why the check did not pass; for a check that passed, empty or a caveat
 * @param kind what the entry stands for, and whether the scenario accounts for a missing pass
 */
public record CheckResult(
        String name,
        CheckStatus status,
        @Nullable Long examined,
        String unit,
        String reason,
        @Default("CHECK") Kind kind) {

    /** What an entry stands for. */
    public enum Kind {
        /** A check that the scenario enables. */
        CHECK,
        /** A check that did not run because the scenario does not request it. */
        NOT_ENABLED,
        /** A check that a {@link KnownFailure} has left undecided. */
        AFTER_KNOWN_FAILURE,
        /** No check, but the count of a known failure. */
        KNOWN_FAILURE,
        /** No check, but the record that a known failure has switched one off, wholly or in part. */
        SWITCHED_OFF;

        /** Returns whether the entry counts a known failure, or is a consequence of one. */
        public boolean isAboutKnownFailure() {
            return this != CHECK && this != NOT_ENABLED;
        }

        /** Returns whether the entry is that of a check. */
        public boolean isCheck() {
            return this != KNOWN_FAILURE && this != SWITCHED_OFF;
        }
    }

    /** Creates the outcome of a check that the scenario enables. */
    public CheckResult(String name, CheckStatus status, @Nullable Long examined, String unit, String reason) {
        this(name, status, examined, unit, reason, Kind.CHECK);
    }

    /** Returns this outcome with another reason and kind. */
    @Internal
    public CheckResult because(String otherReason, Kind otherKind) {
        return new CheckResult(name, status, examined, unit, otherReason, otherKind);
    }

    /** Reconstructs the outcomes of a result that was stored or constructed without them. */
    static List<CheckResult> reconstruct(
            List<String> checked,
            List<Violation> violations,
            List<Undecided> undecided,
            Map<String, CheckVerdict> verdicts) {
        Map<String, CheckResult> checks = new LinkedHashMap<>();
        Consumer<CheckResult> add = check -> checks.putIfAbsent(check.name, check);
        violations.forEach(one -> add.accept(uncounted(one.invariant(), CheckStatus.FAILED, one.detail())));
        undecided.forEach(one -> add.accept(uncounted(one.check(), CheckStatus.UNDECIDED, one.reason())));
        if (violations.isEmpty()) {
            Stream.concat(checked.stream(), Maps.filterValues(verdicts, CheckVerdict.HELD::equals).keySet().stream())
                    .forEach(name -> add.accept(uncounted(name, CheckStatus.PASSED, "")));
        }
        return List.copyOf(checks.values());
    }

    @Internal
    public static CheckResult uncounted(String name, CheckStatus status, String reason) {
        return new CheckResult(name, status, null, "", reason);
    }
}
