package dev.lockstep.property;

import static dev.lockstep.scenario.Verdicts.assertPassedExcept;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Suppliers;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.sampling.PremiseSearch;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.shrink.LastingReplay;
import dev.lockstep.shrink.ShrinkLimits;
import dev.lockstep.shrink.ShrinkListener;
import dev.lockstep.shrink.Shrinker;
import dev.lockstep.store.Capsule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Other timeouts stand for changed code: elections take place at other times, and other servers win them. */
class AnchoredReplayTest {

    /** {@code stored-stays} needs a request after the late election to count an entry as durable. */
    private static final Supplier<Long> SEED = Suppliers.memoize(() -> PremiseSearch.first(
            "the failure returns after a late election", Long::valueOf, AnchoredReplayTest::needsItsAnchor));

    @Tag("ci")
    @Test
    void theSameRunIsFoundFirst() {
        assertThat(LastingReplay.of(shrunk(), ProgressListener.NONE).outcome()).isEqualTo(LastingReplay.Outcome.EXACT);
    }

    @Tag("ci")
    @Test
    void theSamePlanMayStillDo() {
        LastingReplay replay = LastingReplay.of(electingWithin(shrunk(), "200ms", "400ms"), ProgressListener.NONE);

        assertThat(replay.outcome()).isEqualTo(LastingReplay.Outcome.PLAN);
        assertThat(replay.replay().differences()).isNotEmpty();
    }

    @Tag("ci")
    @Test
    void aCrashFollowsTheLeaderWhenElectionsTakeLonger() {
        Capsule changed = electingWithin(shrunk(), "4s", "5s");

        LastingReplay replay = LastingReplay.of(changed, ProgressListener.NONE);

        // at the original time of the crash, no write has succeeded that could be lost
        assertPassedExcept(replay.replay().result(), "linearizability");
        assertThat(replay.outcome()).isEqualTo(LastingReplay.Outcome.ANCHORS);
        assertThat(replay.anchored().violation().invariant()).isEqualTo("stored-stays");
        assertThat(replay.anchored().faults().faults().get(0).at()).isGreaterThan(Duration.ofSeconds(4));
    }

    /** A whole run reports a position for each of its 3,600 seconds, and the anchor here is within its first thousandth. */
    @Tag("ci")
    @Test
    void locatingAnAnchorIsReportedAndEndsThere() {
        Capsule changed = electingWithin(shrunk(), "4s", "5s");
        ((ObjectNode) changed.scenario()).put("duration", "1h");
        List<String> steps = new ArrayList<>();
        AtomicInteger polls = new AtomicInteger();
        ProgressListener counting = new ProgressListener() {
            @Override
            public void reached(long nowNanos, long endNanos, long events) {}

            @Override
            public void poll() {
                polls.addAndGet(steps.size());
            }
        };

        assertThat(LastingReplay.of(changed, counting, steps::add).outcome()).isEqualTo(LastingReplay.Outcome.ANCHORS);
        assertThat(steps).containsExactly("locating anchor 1 of 1");
        assertThat(polls).hasValueBetween(1, 20);
    }

    private static boolean needsItsAnchor(long seed) {
        LastingReplay replay = LastingReplay.of(electingWithin(shrunk(seed), "4s", "5s"), ProgressListener.NONE);
        return replay.outcome() == LastingReplay.Outcome.ANCHORS
                && replay.replay().result().checks().stream()
                        .noneMatch(check -> check.name().equals("progress") && check.status() == CheckStatus.UNDECIDED);
    }

    private static Capsule shrunk() {
        return shrunk(SEED.get());
    }

    /** A server that loses what it has not synced, after a leader was elected. */
    private static Capsule shrunk(long seed) {
        Scenario scenario = Scenario.builder("raft-hasty")
                .nodes(3)
                .clients(1)
                .faults(FaultPlan.fromYaml("- crash: {node: leader, at: 3s, restartAfter: 500ms, disk: LOSE_UNSYNCED}"))
                .duration(Duration.ofSeconds(5))
                .build();
        Run run = Runner.prepare(scenario, seed);
        RunResult result = run.execute(ProgressListener.NONE);
        Capsule found = Capsule.of(run, result);
        return new Shrinker(new ShrinkLimits(200, Long.MAX_VALUE, 1))
                .shrink(found.resolvedScenario(), seed, found.violation(), ShrinkListener.NONE)
                .capsule();
    }

    /** The clients keep their timeout, which would otherwise follow that of elections. */
    private static Capsule electingWithin(Capsule capsule, String least, String most) {
        ((ObjectNode) capsule.scenario().path("options"))
                .put("retryTimeout", "1s")
                .put("electionTimeoutMin", least)
                .put("electionTimeoutMax", most);
        return capsule;
    }
}
