package dev.lockstep.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.check.Contradiction;
import dev.lockstep.check.History;
import dev.lockstep.check.History.Entry;
import dev.lockstep.check.Judgement;
import dev.lockstep.check.Linearizability;
import dev.lockstep.model.KeyValueModel.Cell;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.KeyValueOperation.Append;
import dev.lockstep.protocol.KeyValueOperation.CompareAndSet;
import dev.lockstep.protocol.KeyValueOperation.Delete;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.KeyValueOperation.Put;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class KeyValueModelTest {

    private History<Operation, Outcome> history = new History<>();
    private int nextId;

    @Test
    void aReadThatLacksWhatWasAppendedBeforeNamesThatAppend() {
        done(new Append("k", Value.of("a;")), 0, 20, Outcome.DONE);
        done(new Append("k", Value.of("b;")), 10, 15, Outcome.DONE);
        done(new Get("k"), 30, 40, read("b;"));
        assertThat(words()).isEqualTo("it misses the effect of #0, which completed before it was invoked");
    }

    @Test
    void aReadThatShowsWhatIsAppendedLaterNamesThatAppend() {
        done(new Get("k"), 0, 10, read("a;"));
        done(new Append("k", Value.of("a;")), 20, 30, Outcome.DONE);
        assertThat(words()).contains("#1");
    }

    @Test
    void aReadThatShowsLessThanOneBeforeNamesThatRead() {
        done(new Append("k", Value.of("a;")), 0, 100, Outcome.DONE);
        done(new Append("k", Value.of("b;")), 0, 100, Outcome.DONE);
        done(new Get("k"), 10, 20, read("a;b;"));
        done(new Get("k"), 30, 40, read("a;"));
        assertThat(words()).contains("#2");
    }

    @Test
    void aStaleReadNamesWhoWroteAndWhoHadOverwritten() {
        done(new Put("k", Value.of("a")), 0, 10, Outcome.DONE);
        done(new Put("k", Value.of("b")), 20, 30, Outcome.DONE);
        done(new Get("k"), 40, 50, read("a"));
        assertThat(words()).isEqualTo("it observes what #0 wrote, but that value had been overwritten, as #1 shows");
    }

    @Tag("ci")
    @Test
    void aHundredThousandAppendsWithReadsAreDecidedWithoutAnyHelp() {
        Value all = Value.of("");
        for (int i = 0; i < 50_000; i++) {
            Value added = Value.of(i + ";");
            all = all.append(added);
            done(new Append("k", added), 10L * i, 10L * i + 15, Outcome.DONE);
            done(new Get("k"), 10L * i + 16, 10L * i + 17, new Outcome(true, all));
        }
        assertThat(judge(1).isLinearizable()).isTrue();
    }

    /** For any values, the verdict equals that of a brute-force search, even if the checker takes a shortcut. */
    @net.jqwik.api.Tag("ci")
    @Property(tries = 3_000, seed = "1")
    void theVerdictIsThatOfTryingAllOrders(@ForAll long seed, @ForAll @IntRange(min = 1, max = 6) int operations) {
        Random random = new Random(seed);
        history = new History<>();
        nextId = 0;
        boolean onlyAppends = random.nextBoolean();
        List<String> texts = new ArrayList<>(List.of(""));
        for (int i = 0; i < operations; i++) {
            String written = random.nextInt(4) == 0 ? "a" : i + ";";
            KeyValueOperation operation =
                    operation(random, onlyAppends ? random.nextInt(3) : random.nextInt(6), written);
            texts.add(texts.get(random.nextInt(texts.size())) + written);
            texts.add(written);
            int from = random.nextInt(12);
            if (random.nextInt(5) == 0) {
                history.invoke(nextId++, 0, from, operation);
            } else {
                done(operation, from, from + random.nextInt(8), result(random, operation, texts));
            }
        }
        assertThat(judge(100_000).isLinearizable()).isEqualTo(someOrderExplains(new ArrayList<>(), new Cell(null)));
    }

    private static KeyValueOperation operation(Random random, int kind, String text) {
        return switch (kind) {
            case 0 -> new Append("k", Value.of(text));
            case 1, 2 -> new Get("k");
            case 3 -> new Put("k", Value.of(text));
            case 4 -> new Delete("k");
            default -> new CompareAndSet("k", random.nextBoolean() ? null : Value.of("a"), Value.of(text));
        };
    }

    private static Outcome result(Random random, KeyValueOperation operation, List<String> texts) {
        String text = texts.get(random.nextInt(texts.size()));
        Value seen = text.isEmpty() ? null : Value.of(text);
        if (operation instanceof Get) {
            return new Outcome(true, seen);
        } else if (operation instanceof CompareAndSet compareAndSet) {
            return random.nextBoolean() ? new Outcome(true, compareAndSet.expected()) : new Outcome(false, seen);
        }
        return Outcome.DONE;
    }

    private boolean someOrderExplains(List<Entry<Operation, Outcome>> order, Cell state) {
        List<Entry<Operation, Outcome>> left = new ArrayList<>(history.entries());
        left.removeAll(order);
        long firstEnd = left.stream().mapToLong(Entry::completedNanos).min().orElse(Long.MAX_VALUE);
        if (firstEnd == Long.MAX_VALUE) {
            return true;
        }
        for (Entry<Operation, Outcome> next : left) {
            Cell after = new KeyValueModel().step(state, next.operation(), next.result());
            if (next.invokedNanos() <= firstEnd && after != null) {
                order.add(next);
                boolean explained = someOrderExplains(order, after);
                order.removeLast();
                if (explained) {
                    return true;
                }
            }
        }
        return false;
    }

    private String words() {
        Contradiction<Operation, Outcome> contradiction = judge(100_000).contradiction();
        return contradiction == null ? "" : contradiction.words(entry -> "#" + entry.id());
    }

    private Judgement<Operation, Outcome> judge(int limit) {
        return new Linearizability<>(new KeyValueModel(), limit).judge(history, null);
    }

    private static Outcome read(String text) {
        return new Outcome(true, Value.of(text));
    }

    private void done(Operation operation, long from, long to, Outcome result) {
        history.invoke(nextId, 0, from, operation);
        history.ok(nextId++, to, result);
    }
}
