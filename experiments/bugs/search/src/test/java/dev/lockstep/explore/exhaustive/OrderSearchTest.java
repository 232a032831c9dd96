package dev.lockstep.explore.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.hunt.Finding;
import dev.lockstep.explore.hunt.Hunt;
import dev.lockstep.explore.hunt.HuntListener;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.Hunter;
import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.explore.hunt.Trail;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.Capsule;
import dev.lockstep.sweep.Seeds;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrderSearchTest {

    private static final HuntListener NOBODY = new HuntListener() {
        @Override
        public void ran(Hunt soFar) {}

        @Override
        public void found(Finding finding) {}
    };

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"2, 1", "3, 2", "4, 6", "5, 24"})
    void eachOrderOfLettersIsTried(int nodes, long orders) {
        Hunt hunt = search(letters(nodes, ""), 2 * (nodes - 1), 1);
        assertThat(hunt.findings()).isEmpty();
        assertThat(hunt.scope()).isNotNull();
        assertThat(Objects.requireNonNull(hunt.scope()).isExhausted()).isTrue();
        assertThat(hunt.scope().orders()).isEqualTo(orders);
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"4321", "2413", "1432", "3412"})
    void theOnlyOrderThatBreaksSomethingIsFoundAndReplayed(String unbearable) {
        Hunt hunt = search(letters(5, unbearable), 8, 2);
        Capsule capsule = Iterables.getOnlyElement(hunt.findings()).capsule();
        assertThat(capsule.violation().detail()).contains(unbearable);
        assertThat(capsule.faults().faults()).isNotEmpty().allMatch(LinkFault.Degrade.class::isInstance);
        assertThat(capsule.replay(ProgressListener.NONE).reproduced()).isTrue();
    }

    /** A replica that restarts sends its message again. */
    @Tag("ci")
    @Test
    void aCrashIsFoundThatBreaksSomethingAtOnePointOnly() {
        Scenario scenario = letters(4, "1213");
        assertThat(search(scenario, 9, 1).findings()).isEmpty();
        Hunt hunt = Hunter.of(plan(scenario, 9, 1, 2), Trail.NONE, NOBODY).run();
        Capsule capsule = Iterables.getOnlyElement(hunt.findings()).capsule();
        assertThat(capsule.faults().faults())
                .filteredOn(NodeFault.Crash.class::isInstance)
                .hasSize(1);
        assertThat(capsule.replay(ProgressListener.NONE).reproduced()).isTrue();
    }

    @Test
    void theNumberOfWorkersChangesNothing() {
        Scenario scenario = letters(4, "321");
        Hunt one = search(scenario, 6, 1);
        Hunt more = search(scenario, 6, 3);
        assertThat(more.runs()).isEqualTo(one.runs());
        assertThat(more.scope()).isEqualTo(one.scope());
        assertThat(more.findings().get(0).capsule())
                .isEqualTo(one.findings().get(0).capsule());
    }

    @Tag("ci")
    @Test
    void threeServersThatAnswerFromTheirOwnStateAreFoundOut() {
        Scenario stale = ScenarioTree.of(StartingPoint.small("raft"))
                .with(List.of("options.reads.mode=LOCAL_STALE"))
                .bind();
        UntilFound listener = new UntilFound();
        listener.hunter = Hunter.of(plan(stale, 50, 0, 2), Trail.NONE, listener);
        Capsule capsule =
                Iterables.getOnlyElement(listener.hunter.run().findings()).capsule();
        assertThat(capsule.violation().invariant()).isEqualTo("linearizability");
    }

    /** Stops an exploration at its first failure. */
    private static final class UntilFound implements HuntListener {

        private @Nullable Hunter hunter;

        @Override
        public void ran(Hunt soFar) {}

        @Override
        public void found(Finding finding) {
            Objects.requireNonNull(hunter).stop();
        }
    }

    private static Scenario letters(int nodes, String unbearable) {
        return StartingPoint.small("mailbox").toBuilder()
                .nodes(nodes)
                .clients(0)
                .options(new MailboxProtocol.Options(unbearable))
                .build();
    }

    private static Hunt search(Scenario scenario, int depth, int workers) {
        return Hunter.of(plan(scenario, depth, 0, workers), Trail.NONE, NOBODY).run();
    }

    private static HuntPlan plan(Scenario scenario, int depth, int crashes, int workers) {
        return new HuntPlan(
                scenario, Pins.NONE, StrategyName.EXHAUSTIVE, Seeds.range(1, 1), null, depth, crashes, workers);
    }
}
