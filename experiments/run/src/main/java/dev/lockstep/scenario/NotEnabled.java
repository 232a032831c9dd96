package dev.lockstep.scenario;

import dev.lockstep.node.Internal;
import java.util.Arrays;

/** The reasons for which a check does not run although nothing is wrong: the scenario does not request it. */
@Internal
public enum NotEnabled {
    INVARIANTS("checks.invariants is false"),
    LINEARIZABILITY("checks.linearizability is false"),
    NOT_CLAIMED("the protocol does not claim it"),
    NO_CLIENTS("there are no clients"),
    WATCHDOG("checks.watchdog is not set"),
    RECOVERY("checks.recovery is not set"),
    SYNCHRONOUS_HOP("checks.synchronousHop is not set"),
    APPLICATION("an application declares none"),
    FINAL_READS("options.finalReads is 0s"),
    FORBIDDEN_LOG_LINES("options.log.forbidden is empty");

    private final String reason;

    NotEnabled(String reason) {
        this.reason = reason;
    }

    /** Returns the {@link CheckResult#reason}. */
    public String reason() {
        return reason;
    }

    /** Returns whether a check ran in no run, because none requested it. */
    public static boolean inEveryRun(CheckSummary.Total check) {
        return check.runs().status() == CheckStatus.NOT_RUN && includes(check.reason());
    }

    /** Returns whether this is one of the reasons. */
    public static boolean includes(String reason) {
        return Arrays.stream(values()).anyMatch(known -> known.reason.equals(reason));
    }
}
