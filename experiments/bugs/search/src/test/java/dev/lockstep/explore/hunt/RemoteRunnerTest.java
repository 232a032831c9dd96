package dev.lockstep.explore.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.explore.corpus.CorpusStore;
import dev.lockstep.sweep.RunPlace;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RemoteRunnerTest {

    private static final HuntPlan BROKEN =
            Explorations.plan("{protocol: echo, options: {breakAfter: 5}}", StrategyName.RANDOM, 2);

    @Tag("ci")
    @Test
    void theStrategyLearnsTheSameFromRemoteRuns() {
        HuntPlan plan = Explorations.plan("{protocol: echo}", StrategyName.GUIDED, 20);

        assertThat(totals(remote(plan, RemoteRunner::execute).run())).isEqualTo(totals(Explorations.run(plan)));
    }

    @Test
    void aRemoteFailureHasTheSameCapsule() {
        assertThat(remote(BROKEN, RemoteRunner::execute).run().findings())
                .singleElement()
                .extracting(finding -> LockstepMapper.json().write(finding.capsule()))
                .isEqualTo(LockstepMapper.json()
                        .write(Explorations.run(BROKEN).findings().get(0).capsule()));
    }

    @Test
    void anExceptionOnAnExecutorEndsTheExploration() {
        Hunter hunter = remote(BROKEN, order -> RemoteRunner.execute(order.replace("Version\":\"", "Version\":\"x")));

        assertThatThrownBy(hunter::run).hasMessageContaining("seed 1: ").hasMessageContaining("lockstepVersion=x");
    }

    @Test
    void runsThatAnInterruptAbortsAreNoError() {
        AtomicReference<Hunter> hunter = new AtomicReference<>();
        hunter.set(remote(BROKEN, order -> {
            hunter.get().stop();
            throw new IllegalStateException("aborted");
        }));

        Hunt hunt = hunter.get().run();
        assertThat(hunt.isInterrupted()).isTrue();
        assertThat(hunt.runs()).isZero();
    }

    private static List<Object> totals(Hunt hunt) {
        return List.of(hunt.runs(), hunt.events(), hunt.states(), hunt.checks(), hunt.coverage());
    }

    private static Hunter remote(HuntPlan plan, UnaryOperator<String> executor) {
        return Hunter.of(plan, Trail.NONE, CorpusStore.NONE, new InProcess(executor), Explorations.SILENT);
    }

    private record InProcess(UnaryOperator<String> executor) implements RunPlace {

        @Override
        public int slots() {
            return 2;
        }

        @Override
        public String carryOut(String order) {
            return executor.apply(order);
        }

        @Override
        public void stop() {
            throw new IllegalStateException("already shut down");
        }

        @Override
        public void close() {}
    }
}
