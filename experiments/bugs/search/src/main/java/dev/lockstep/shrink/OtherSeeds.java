package dev.lockstep.shrink;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.checks.ViolatedCheck;
import dev.lockstep.store.Capsule;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The search for a capsule's failure with the seeds that follow its own. Shrinking removes every fault that the timing of
 * one seed can replace, so any edit that changes the random values can hide a bug from that seed.
 *
 * @param tried the number of seeds that ran
 * @param failure the run that failed in the same way, or null
 * @param remark why no seed ran, or the first other failure; may be empty
 */
@Internal
public record OtherSeeds(int tried, @Nullable Capsule failure, String remark) {

    static final OtherSeeds NOT_NEEDED = new OtherSeeds(0, null, "");

    static final int MAX_SEEDS = 200;

    /** No further run starts after this many events. Unlike a time limit, it gives every machine the same verdict. */
    static final long MAX_EVENTS = 100_000;

    /**
     * Runs further seeds, unless correct code could fail with them.
     *
     * @param spentEvents the events of the run with the capsule's own seed
     */
    static OtherSeeds search(
            Capsule capsule,
            ViolatedCheck check,
            long spentEvents,
            ProgressListener progress,
            Consumer<String> status) {
        Scenario scenario = capsule.resolvedScenario();
        if (capsule.showsAssertion()) {
            return NOT_NEEDED;
        } else if (!check.isSafety(capsule.violation())) {
            return skipped("the failure may be a missed deadline or limit");
        } else if (scenario.deployment().capabilities().isExpensive() || spentEvents >= MAX_EVENTS) {
            return skipped("a run takes too long");
        }
        boolean mayBeOfCalmPhase =
                capsule.violation().timeNanos() > scenario.duration().toNanos();
        int tried = 0;
        String remark = "";
        for (long events = spentEvents; tried < MAX_SEEDS && events < MAX_EVENTS; ) {
            Run run = Runner.prepare(scenario, capsule.seed() + ++tried);
            status.accept("trying seed " + run.seed());
            Violation found = (mayBeOfCalmPhase ? run : run.withoutCalmPhase())
                    .findViolation(progress)
                    .orElse(null);
            events += run.dispatchedEvents();
            if (found == null) {
                continue;
            }
            if (isSameFailure(found, capsule.violation()) && check.isSafety(found)) {
                FrozenClock frozen = new FrozenClock(scenario, run.seed(), check.suspects(), progress);
                events += frozen.events();
                if (!frozen.hidesViolation()) {
                    return new OtherSeeds(tried, Capsule.of(run, found), "");
                }
            }
            if (remark.isEmpty()) {
                remark = "seed " + run.seed() + " fails " + found.invariant() + ", which may have another cause";
            }
        }
        return new OtherSeeds(tried, null, remark);
    }

    /** Returns whether a test may run further seeds of a capsule that still fails, and require that none fails alike. */
    static boolean applyTo(Capsule capsule) {
        Scenario scenario = capsule.resolvedScenario();
        if (capsule.showsAssertion() || scenario.deployment().capabilities().isExpensive()) {
            return false;
        }
        ViolatedCheck check = capsule.violatedCheck(scenario, List.of());
        return check.isSafety(capsule.violation())
                && !new FrozenClock(scenario, capsule.seed(), check.suspects(), ProgressListener.NONE).hidesViolation();
    }

    private static OtherSeeds skipped(String reason) {
        return new OtherSeeds(0, null, reason);
    }

    /** The rule of an exception is its class. Older capsules have no rule. */
    private static boolean isSameFailure(Violation found, Violation stored) {
        String rule = stored.facts().rule();
        return found.isOfSameCheckAs(stored)
                && (stored.isOfCheck()
                        || rule.isEmpty()
                        || rule.equals(found.facts().rule()));
    }

    /** Says how many seeds ran, for a replay that passed. */
    public String text() {
        String count = tried == 1 ? "1 other seed" : tried + " other seeds";
        return "tried " + (tried == 0 ? "no other seeds" : count) + (remark.isEmpty() ? "" : " (" + remark + ")");
    }
}
