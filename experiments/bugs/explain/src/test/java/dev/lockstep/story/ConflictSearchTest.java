package dev.lockstep.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.check.ViolationFacts;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.KeyValueOperation.Append;
import dev.lockstep.protocol.KeyValueOperation.CompareAndSet;
import dev.lockstep.protocol.KeyValueOperation.Delete;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.KeyValueOperation.Put;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ConflictSearchTest {

    private static final String KEY = "k";

    private final List<LoggedOperation> history = new ArrayList<>();

    @Test
    void aStaleReadIsShownWithItsSourceAndOneLaterWrite() {
        next(new Put(KEY, Value.of("a")), Outcome.DONE);
        next(new Put(KEY, Value.of("b")), Outcome.DONE);
        next(new Get(KEY), found("b"));
        next(new Put(KEY, Value.of("c")), Outcome.DONE);
        next(new Get(KEY), found("b"));

        assertThat(find(ViolationFacts.NONE).orElseThrow().shown())
                .extracting(LoggedOperation::id)
                .containsExactly(1L, 3L, 4L);
    }

    @Test
    void aLostAppendIsShownWithThePiecesThatWereRead() {
        next(new Put(KEY, Value.of("x;")), Outcome.DONE);
        next(new Put(KEY, Value.of("a;")), Outcome.DONE);
        next(new Append(KEY, Value.of("b;")), Outcome.DONE);
        next(new Append(KEY, Value.of("c;")), Outcome.DONE);
        next(new Get(KEY), found("a;c;"));

        assertThat(find(ViolationFacts.NONE).orElseThrow().shown())
                .extracting(LoggedOperation::id)
                .containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void aValueThatLostItsPaddingIsDistinguishedFromTheOneWritten() {
        next(new Put(KEY, new Value("a", 100)), Outcome.DONE);
        next(new Get(KEY), new Outcome(true, new Value("a", 5)));

        assertThat(find(ViolationFacts.NONE).orElseThrow().reasons())
                .contains("the value read has 5 bytes with its padding, but operation 0 wrote 100");
    }

    /** Otherwise minimization could blame operations that are correct. */
    @Test
    void noSubsetOfALinearizableHistoryIsAConflict() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            generate(random);
            List<Long> subset = history.stream()
                    .map(LoggedOperation::id)
                    .filter(id -> random.nextInt(3) == 0)
                    .toList();
            ViolationFacts facts = new ViolationFacts(
                    "", "", List.of(), subset, List.of(), List.of(), List.of(), List.of(), null, null);

            assertThat(find(facts)).as("round %d", round).isEmpty();
        }
    }

    /** Executes operations in order, with overlapping intervals and some missing responses. */
    private void generate(Random random) {
        history.clear();
        Value state = null;
        for (int id = 0; id < 12; id++) {
            Value value = Value.of(id + "v;");
            KeyValueOperation operation = List.of(
                            new Get(KEY),
                            new Get(KEY),
                            new Put(KEY, value),
                            new Append(KEY, value),
                            new Delete(KEY),
                            new CompareAndSet(KEY, random.nextBoolean() ? state : null, value))
                    .get(random.nextInt(6));
            Outcome outcome = operation.isReadOnly() ? new Outcome(true, state) : Outcome.DONE;
            if (operation instanceof CompareAndSet swap) {
                outcome = new Outcome(Objects.equals(swap.expected(), state), state);
            }
            if (operation instanceof Append && state != null) {
                state = state.append(value);
            } else if (!operation.isReadOnly() && outcome.applied()) {
                state = ConflictSearch.written(operation);
            }
            long nanos = 100 + 10L * id;
            add(
                    operation,
                    nanos - random.nextInt(20),
                    nanos + random.nextInt(20),
                    random.nextInt(6) == 0 ? null : outcome);
        }
        history.sort(Comparator.comparingLong(LoggedOperation::invokedNanos));
    }

    private Optional<Conflict> find(ViolationFacts facts) {
        return new ConflictSearch(history, InitialRecords.NONE).find(facts);
    }

    private static Outcome found(String text) {
        return new Outcome(true, Value.of(text));
    }

    private void next(KeyValueOperation operation, Outcome outcome) {
        add(operation, 10L * history.size(), 10L * history.size() + 5, outcome);
    }

    private void add(KeyValueOperation operation, long from, long to, @Nullable Outcome outcome) {
        long id = history.size();
        history.add(new LoggedOperation(
                id,
                operation,
                new ObservedEvent(from, from, from, 0, new ClientEvent.Invoked(id, operation)),
                outcome == null ? null : new ObservedEvent(to, to, to, 0, new ClientEvent.Succeeded(id, outcome))));
    }
}
