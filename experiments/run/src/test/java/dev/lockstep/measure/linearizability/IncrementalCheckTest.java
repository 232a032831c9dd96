package dev.lockstep.measure.linearizability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.measure.linearizability.GeneratedHistory.Defect;
import dev.lockstep.measure.linearizability.GeneratedHistory.Order;
import dev.lockstep.measure.linearizability.GeneratedHistory.Shape;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExecutionOrder;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.KeyValueOperation.Put;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checking in batches and discarding the verified prefix, compared with checking the whole history. */
class IncrementalCheckTest {

    private static final int WHOLE = Integer.MAX_VALUE;
    private static final int SEEDS = 600;

    private enum Verdict {
        PASSED,
        FAILED,
        UNDECIDED
    }

    private record Verdicts(Verdict whole, Verdict incremental) {}

    private final LinearizableClients check = new LinearizableClients(new Cluster(1, 1), null, 8);
    private long nowNanos;
    private long nextId;

    @Tag("ci")
    @Test
    void withUniqueValuesTinyBatchesGiveTheVerdictOfTheWholeHistory() {
        List<Verdict> verdicts = new ArrayList<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Verdicts both = compare(seed, List.of("gp", "ga", "gpa", "gpc", "gpac"), false);
            assertThat(both.incremental()).as("seed %d", seed).isEqualTo(both.whole());
            verdicts.add(both.whole());
        }
        assertThat(Collections.frequency(verdicts, Verdict.FAILED)).isGreaterThan(SEEDS / 4);
        assertThat(Collections.frequency(verdicts, Verdict.PASSED)).isGreaterThan(SEEDS / 4);
    }

    @Tag("ci")
    @Test
    void withDeletesAndRepeatedValuesTheVerdictIsRarelyUndecidedAndNeverWrong() {
        int differing = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Verdicts both = compare(seed, List.of("gpd", "gpacd"), seed % 2 == 0);
            assertThat(both.incremental()).as("seed %d", seed).isIn(both.whole(), Verdict.UNDECIDED);
            differing += both.incremental() == both.whole() ? 0 : 1;
        }
        assertThat(differing).isLessThan(SEEDS / 50);
    }

    @Test
    void aKeyThatIsNeverIdleIsDiscardedWithAndWithoutAnOrder() {
        Shape shape = new Shape(5000, 6, 1, "gpacd", 0, false, Defect.NONE, 0);
        Order order = new Order();
        for (ExecutionOrder reported : new ExecutionOrder[] {order, null}) {
            LinearizableClients batches = new LinearizableClients(shape.cluster(), reported, 200);
            assertThat(verdict(new GeneratedHistory(shape, 1), batches)).isEqualTo(Verdict.PASSED);
            assertThat(batches.retained()).isLessThanOrEqualTo(200);
        }
        assertThat(order.requests.size()).isLessThanOrEqualTo(200);
    }

    @Test
    void abandonedOperationsAndCrashedClientsDoNotHoldBackOtherOperations() {
        Shape shape = new Shape(10_000, 6, 2, "gpac", 1, false, Defect.NONE, 0);
        LinearizableClients batches = new LinearizableClients(shape.cluster(), new Order(), 200);
        assertThat(verdict(new GeneratedHistory(shape, 1), batches)).isEqualTo(Verdict.PASSED);
        assertThat(batches.retained()).isLessThan(500);
    }

    @Test
    void anOrderThatIsNotIncrementalIsQueriedOnceAtTheEnd() {
        List<ExecutionOrder.Listener> queries = new ArrayList<>();
        ExecutionOrder order = new ExecutionOrder() {
            @Override
            public void observe(long timeNanos, int node, ProtocolEvent event) {}

            @Override
            public void tell(Listener listener) {
                queries.add(listener);
            }
        };
        Shape shape = new Shape(100, 2, 1, "gp", 0, false, Defect.NONE, 0);
        assertThat(verdict(new GeneratedHistory(shape, 1), new LinearizableClients(shape.cluster(), order, 8)))
                .isEqualTo(Verdict.PASSED);
        assertThat(queries).hasSize(1);
    }

    @Test
    void aReadOfALongDiscardedValueIsReportedAtTheEndWithItsKeyAndOperation() {
        overwrite(100);
        complete(new Get("k"), new Outcome(true, Value.of("3;")));
        overwrite(100);
        assertThat(check.retained()).isLessThanOrEqualTo(8);
        assertThatThrownBy(() -> check.finish(nowNanos))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("on key k explains the result of get k (operation 100 of client 1)")
                .hasMessageContaining("never written or had been overwritten, as put k \"9");
    }

    @Test
    void anAbandonedWriteMayTakeEffectManyBatchesLaterButOnlyOnce() {
        Value late = Value.of("late");
        check.observe(nowNanos++, 1, new ClientEvent.Invoked(nextId, new Put("k", late)));
        check.observe(nowNanos++, 1, new ClientEvent.Abandoned(nextId++, "timeout"));
        for (int i = 0; i < 2; i++) {
            overwrite(100);
            complete(new Get("k"), new Outcome(true, late));
        }
        assertThatThrownBy(() -> check.finish(nowNanos))
                .hasMessageContaining("the result of get k (operation 202 of client 1)");
    }

    private void overwrite(int times) {
        for (int i = 0; i < times; i++) {
            complete(new Put("k", Value.of(nextId + ";")), Outcome.DONE);
        }
    }

    private void complete(KeyValueOperation operation, Outcome outcome) {
        check.observe(nowNanos++, 1, new ClientEvent.Invoked(nextId, operation));
        check.observe(nowNanos++, 1, new ClientEvent.Succeeded(nextId++, outcome));
    }

    private static Verdicts compare(int seed, List<String> kinds, boolean repeatsValues) {
        SplittableRandom random = new SplittableRandom(seed);
        Shape shape = new Shape(
                100,
                random.nextInt(1, 6),
                random.nextInt(1, 3),
                kinds.get(random.nextInt(kinds.size())),
                random.nextBoolean() ? 5 : 0,
                repeatsValues,
                Defect.values()[random.nextInt(Defect.values().length)],
                random.nextInt(95),
                InitialRecords.of(seed % 3, 0));
        GeneratedHistory history = new GeneratedHistory(shape, seed);
        boolean hasOrder = random.nextBoolean();
        Verdict whole = verdict(history, new LinearizableClients(shape.cluster(), order(hasOrder), WHOLE));
        assertThat(shape.defect() == Defect.NONE && whole == Verdict.FAILED)
                .as("false alarm, seed %d", seed)
                .isFalse();
        return new Verdicts(
                whole,
                verdict(history, new LinearizableClients(shape.cluster(), order(hasOrder), random.nextInt(2, 32))));
    }

    private static @Nullable Order order(boolean hasOrder) {
        return hasOrder ? new Order() : null;
    }

    private static Verdict verdict(GeneratedHistory history, LinearizableClients check) {
        history.feed(check);
        try {
            check.finish(Long.MAX_VALUE);
        } catch (InvariantViolation violation) {
            return Verdict.FAILED;
        }
        return check.isProven() ? Verdict.PASSED : Verdict.UNDECIDED;
    }
}
