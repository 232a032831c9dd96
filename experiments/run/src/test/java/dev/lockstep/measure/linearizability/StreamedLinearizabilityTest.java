package dev.lockstep.measure.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.Observer;
import dev.lockstep.measure.linearizability.GeneratedHistory.Defect;
import dev.lockstep.measure.linearizability.GeneratedHistory.Executed;
import dev.lockstep.measure.linearizability.GeneratedHistory.Order;
import dev.lockstep.measure.linearizability.GeneratedHistory.Shape;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.KeyValueOperation.Delete;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.KeyValueOperation.Put;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The one-pass proof and its fallback, compared with the full checker. */
class StreamedLinearizabilityTest {

    private static final int SEEDS = 1_500;
    private static final List<String> KINDS = List.of("gp", "ga", "gpc", "gpd", "ggpacd");

    private final LinearizabilityProof proof = new LinearizabilityProof(InitialRecords.NONE, 1);
    private long nextId;

    @Test
    void aCorrectHistoryWithItsTrueOrderNeedsNoFallback() {
        for (int seed = 0; seed < SEEDS / 3; seed++) {
            Shape shape = shape(seed, Defect.NONE);
            GeneratedHistory history = new GeneratedHistory(shape, seed);
            StreamedLinearizability check = streamed(shape, history, 0, seed);
            history.feed(check);
            check.finish(0);
            assertThat(check.hasFallenBack()).as("seed %d", seed).isFalse();
        }
    }

    @Tag("ci")
    @Test
    void theResultIsThatOfTheFullCheckerWhateverTheOrderAndWheneverRepeatabilityEnds() {
        int violations = 0;
        int proofs = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Shape shape = shape(seed, Defect.values()[seed % Defect.values().length]);
            GeneratedHistory history = new GeneratedHistory(shape, seed);
            StreamedLinearizability check = streamed(shape, history, seed % 3 * 5, seed);
            AtomicInteger repeatable = new AtomicInteger(new Random(seed).nextInt(8 * shape.operations()));
            history.feed((timeNanos, node, event) -> {
                if (repeatable.getAndDecrement() == 0) {
                    check.endRepeatability();
                }
                check.observe(timeNanos, node, event);
            });
            LinearizableClients full = new LinearizableClients(shape.cluster(), new Order());
            StaleReads staleReads = new StaleReads(shape.records());
            history.feed(full);
            history.feed(staleReads);

            String expected = result(full, staleReads);
            assertThat(result(check, check.staleReads())).as("seed %d", seed).isEqualTo(expected);
            violations += full.isProven() ? 0 : 1;
            proofs += check.hasFallenBack() ? 0 : 1;
        }
        assertThat(violations).isGreaterThan(SEEDS / 5);
        assertThat(proofs).isGreaterThan(SEEDS / 10);
    }

    @Test
    void aRepetitionThatDiffersIsNeverAPass() {
        Shape shape = shape(1, Defect.NONE);
        StreamedLinearizability check = streamed(shape, new GeneratedHistory(shape, 2), 100, 1);
        new GeneratedHistory(shape, 1).feed(check);
        check.finish(0);
        assertThat(check.undecided())
                .extracting(Undecided::reason)
                .singleElement()
                .asString()
                .contains("nondeterministic");
    }

    @Test
    void aReadMayMissAWriteThatNoResponseHasShownButNotOneThatAReadHasShown() {
        Put put = new Put("k", Value.of("new"));
        invoke(put);
        proof.executed(put);
        read(invoke(new Get("k")), null);
        read(invoke(new Get("k")), put.value());
        assertThat(proof.holds()).isTrue();
        read(invoke(new Get("k")), null);
        assertThat(proof.holds()).isFalse();
    }

    @Test
    void oneOperationObjectTakesEffectOncePerInvocation() {
        Delete delete = new Delete("k");
        List<Long> ids = List.of(invoke(delete), invoke(delete), invoke(delete));
        proof.executed(delete);
        proof.executed(delete);
        succeed(ids.get(0), Outcome.DONE);
        succeed(ids.get(1), Outcome.DONE);
        assertThat(proof.holds()).isTrue();
        succeed(ids.get(2), Outcome.DONE);
        assertThat(proof.holds()).isFalse();
    }

    @Test
    void writesMayExecuteInAnyOrderAndRepeatAnObject() {
        List<Put> writes = new ArrayList<>();
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            writes.add(i % 3 == 2 ? writes.get(random.nextInt(i)) : new Put("k", Value.of("v" + i)));
            invoke(writes.get(i));
        }
        Collections.shuffle(writes, random);
        writes.forEach(proof::executed);
        for (int id = 0; id < writes.size(); id++) {
            succeed(id, Outcome.DONE);
        }
        read(invoke(new Get("k")), writes.getLast().value());

        assertThat(proof.holds()).isTrue();
        assertThat(proof.retained()).isZero();
    }

    @Test
    void anIdThatIsAlreadyInFlightEndsTheProof() {
        nextId = invoke(new Get("k"));
        invoke(new Get("k"));

        assertThat(proof.holds()).isFalse();
    }

    @Tag("ci")
    @Test
    void aHotKeyWithManyPendingReadsIsProvenAndThenForgotten() {
        int count = 100_000;
        for (int i = 0; i < count; i++) {
            invoke(new Get("k"));
        }
        for (int i = 0; i < count; i++) {
            write(i);
        }
        for (int i = 0; i < count; i++) {
            read(i, Value.of("v" + (count - 1 - i)));
        }
        invoke(new Get("k"));
        write(count);
        assertThat(proof.holds()).isTrue();
        assertThat(proof.retained()).isEqualTo(2);
    }

    @Test
    void aReadThatNeverCompletesRetainsABoundedNumberOfVersions() {
        invoke(new Get("k"));
        for (int i = 0; i < 150_000; i++) {
            write(i);
        }
        assertThat(proof.holds()).isTrue();
        assertThat(proof.retained()).isLessThan(70_000);
    }

    private void write(int number) {
        Put put = new Put("k", Value.of("v" + number));
        long id = invoke(put);
        proof.executed(put);
        succeed(id, Outcome.DONE);
    }

    private long invoke(Operation operation) {
        proof.observe(0, 0, new ClientEvent.Invoked(nextId, operation));
        return nextId++;
    }

    private void read(long id, @Nullable Value value) {
        succeed(id, new Outcome(true, value));
    }

    private void succeed(long id, Outcome outcome) {
        proof.observe(0, 0, new ClientEvent.Succeeded(id, outcome));
    }

    private static Shape shape(int seed, Defect defect) {
        Random random = new Random(seed * 7919L);
        int operations = 20 + random.nextInt(60);
        return new Shape(
                operations,
                2 + random.nextInt(4),
                1 + random.nextInt(2),
                KINDS.get(random.nextInt(KINDS.size())),
                random.nextInt(3) * 5,
                random.nextInt(3) == 0,
                defect,
                random.nextInt(operations));
    }

    private static StreamedLinearizability streamed(
            Shape shape, GeneratedHistory repeated, int wrongPercent, int seed) {
        return new StreamedLinearizability(
                GroupIds.of(1, shape.cluster()),
                executedIn -> order(executedIn.apply(0), wrongPercent, new Random(seed)),
                new Order(),
                (observer, hasEnough, poll) -> repeated.feed(observer));
    }

    /** The true order, except for some writes that are omitted, or reported late or twice. */
    private static Observer order(Consumer<Operation> executed, int wrongPercent, Random random) {
        List<Operation> invoked = new ArrayList<>();
        return (timeNanos, node, event) -> {
            if (event instanceof Executed next) {
                invoked.add(next.operation());
                if (random.nextInt(100) < wrongPercent) {
                    executed.accept(invoked.get(Math.max(0, invoked.size() - 1 - random.nextInt(4))));
                }
                if (random.nextInt(100) >= wrongPercent) {
                    executed.accept(next.operation());
                }
            }
        };
    }

    private static String result(Invariant check, Measure staleReads) {
        String violation = "";
        try {
            check.finish(0);
        } catch (InvariantViolation e) {
            violation = e.detail() + e.facts();
        }
        Map<String, Number> metrics = new TreeMap<>();
        staleReads.report(0, metrics::put);
        return violation + check.examined() + check.undecided() + metrics;
    }
}
