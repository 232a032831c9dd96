package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.ScenarioTree;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RemoteRunsTest {

    /** Checks fail in one of the cells, so that capsules travel, too. */
    private static Sweep sweep() {
        return Sweep.of(ScenarioTree.parse("{name: base, protocol: echo, duration: 2s}"))
                .axis("options.breakAfter", "0", "50")
                .seeds(1, 3);
    }

    @Tag("ci")
    @Test
    void aRunThatTakesPlaceElsewhereIsTheRunThatItIsHere() {
        List<String> here = new ArrayList<>();
        SweepResult expected = sweep().run(run -> here.add(text(run)));
        List<String> elsewhere = new ArrayList<>();
        SweepExecution execution = sweep().prepare().on(new Elsewhere(RemoteRuns::carryOut));
        assertThat(execution.workers()).isEqualTo(3);
        SweepResult result = execution.run(run -> elsewhere.add(text(run)));
        assertThat(elsewhere).isEqualTo(here);
        assertThat(result.fingerprint()).isEqualTo(expected.fingerprint());
    }

    @Tag("ci")
    @Test
    void machinesThatComeLaterGetWorkersToo() {
        AtomicInteger cores = new AtomicInteger(1);
        SweepExecution execution = sweep().prepare().on(new Elsewhere(RemoteRuns::carryOut, cores::get));

        assertThat(execution.run(run -> cores.set(4)).isComplete()).isTrue();
        assertThat(execution.workers()).isEqualTo(4);
    }

    @Tag("ci")
    @Test
    void runsOfACellAreOrderedTogetherAndThoseWithoutAnswerAgain() {
        List<String> here = new ArrayList<>();
        sweep().run(run -> here.add(text(run)));
        SweepPlan plan = sweep().plan();
        List<String> ordered = new ArrayList<>();
        RunPlace answersTwo = new Elsewhere(order -> {
            ordered.add(LockstepMapper.json().readTree(order).path("runs").toString());
            return String.join("\n", RemoteRuns.carryOut(order).lines().limit(2).toList());
        });
        List<Integer> all = List.of(0, 1, 2, 3, 4, 5);
        RunExecutor batch = new RemoteRuns(answersTwo, plan).batch(all);

        assertThat(all)
                .map(index ->
                        text(batch.carryOut(index, plan.cellOf(index), plan.seedOf(index), 0, ProgressListener.NONE)))
                .isEqualTo(here);
        assertThat(ordered).startsWith("[0,1,2]").contains("[3,4,5]");
    }

    @Tag("ci")
    @Test
    void aBatchOfAShardStaysWithinOneCell() {
        SweepPlan plan = sweep().plan().part(new Shard(1, 2));
        RunExecutor batch = new RemoteRuns(new Elsewhere(RemoteRuns::carryOut), plan).batch(List.of(0, 1, 2));
        SweepRun first = batch.carryOut(0, plan.cellOf(0), plan.seedOf(0), 0, ProgressListener.NONE);
        SweepRun last = batch.carryOut(2, plan.cellOf(2), plan.seedOf(2), 0, ProgressListener.NONE);

        assertThat(first.capsule()).isNull();
        assertThat(last.capsule()).as("a check fails in the second cell").isNotNull();
    }

    @Test
    void theEndOfACellIsRelativeToTheShard() {
        SweepPlan whole = sweep().axis("nodes", "3", "4").plan();
        for (int count = 1; count <= 5; count++) {
            for (int number = 1; number <= count; number++) {
                SweepPlan plan = whole.part(new Shard(number, count));
                for (int run = 0; run < plan.runs(); run++) {
                    int end = run + 1;
                    while (end < plan.runs() && plan.cellOf(end).equals(plan.cellOf(run))) {
                        end++;
                    }
                    assertThat(plan.endOfCell(run))
                            .as("run %d of %s", run, plan.shard())
                            .isEqualTo(end);
                }
            }
        }
    }

    @Test
    void aDefectIsTheAnswerAndIsNotOrderedAgain() {
        SweepExecution execution =
                sweep().axis("options.throwAfter", "-1").prepare().on(new Elsewhere(RemoteRuns::carryOut));
        assertThatThrownBy(() -> execution.run(SweepSink.NONE))
                .isInstanceOf(SweepFailedException.class)
                .hasMessageContaining("cell 0 (options.breakAfter=0 options.throwAfter=-1), seed 1: ")
                .hasMessageContaining("planted defect");
    }

    @Test
    void anotherVersionElsewhereIsRefused() {
        SweepExecution execution = sweep().prepare()
                .on(new Elsewhere(order -> RemoteRuns.carryOut(order.replace("Version\":\"", "Version\":\"x"))));
        assertThatThrownBy(() -> execution.run(SweepSink.NONE)).hasMessageContaining("lockstepVersion=");
    }

    @Test
    void anAddressThatNobodyKnowsIsRefused() {
        assertThatThrownBy(() -> RunPlaces.of("mars://one"))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageStartingWith("--on mars://one must be an address such as spark://HOST:7077 or local[*]");
    }

    private static String text(SweepRun run) {
        return new RunCodec(sweep().plan()).row(run, "1") + " " + run.capsule();
    }

    /** Another place that is in this JVM. */
    private record Elsewhere(UnaryOperator<String> answers, IntSupplier cores) implements RunPlace {

        Elsewhere(UnaryOperator<String> answers) {
            this(answers, () -> 3);
        }

        @Override
        public int slots() {
            return cores.getAsInt();
        }

        @Override
        public String carryOut(String order) {
            return answers.apply(order);
        }

        @Override
        public void stop() {
            // nobody waits
        }

        @Override
        public void close() {
            // nothing is open
        }
    }
}
