package dev.lockstep.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** A claimed execution order can speed up the check, but never changes its verdict. */
class WitnessTest {

    private static final int LIMIT = 100_000;

    private History<String, Integer> history = new History<>();
    private long nextId;

    @Test
    void theRightOrderProvesWhatASearchGivesUp() {
        // thirty concurrent writes, whose order only the witness reveals
        for (int i = 1; i <= 30; i++) {
            done("x=" + i, 0, 100, i);
        }
        done("x", 110, 120, 7);
        done("x=31", 110, 120, 31);
        long[] order = new long[31];
        for (int i = 0; i < 31; i++) {
            order[i] = i == 6 ? 29 : i == 29 ? 6 : i;
        }
        order[30] = 31;
        assertThat(judge(order, 1).isLinearizable()).isTrue();
        order[30] = 30;
        order[6] = 6;
        order[29] = 29;
        assertThat(judge(order, 1).open()).hasSize(1);
    }

    @Test
    void anOrderAgainstTimeProvesNothing() {
        done("x=1", 0, 10, 1);
        done("x=2", 20, 30, 2);
        done("x", 40, 50, 1);
        assertThat(judge(new long[] {1, 0}, LIMIT).contradiction()).isNotNull();
    }

    @Test
    void aReadBehindTheLastWriteThatItSeesIsNotProvenByOneBefore() {
        done("x=1", 0, 10, 1);
        done("x", 20, 30, 0);
        assertThat(judge(new long[] {0}, LIMIT).contradiction()).isNotNull();
    }

    @Test
    void whatNobodyKnowsMayBeInTheOrderOrNot() {
        history.invoke(nextId++, 0, 0, "x=1");
        done("x", 10, 20, 1);
        assertThat(judge(new long[] {0}, 1).isLinearizable()).isTrue();
        assertThat(judge(new long[] {}, LIMIT).isLinearizable()).isTrue();
    }

    @Test
    void anOrderMayNameAnOperationTwiceOrOneThatIsNotThere() {
        done("x=1", 0, 10, 1);
        done("x=2", 20, 30, 2);
        done("x", 40, 50, 1);
        assertThat(judge(new long[] {0, 77, 1, 0}, LIMIT).contradiction()).isNotNull();
    }

    @Property(tries = 3_000, seed = "1")
    void noOrderChangesTheVerdict(@ForAll long seed, @ForAll @IntRange(min = 1, max = 7) int operations) {
        Random random = new Random(seed);
        history = new History<>();
        nextId = 0;
        List<Long> ids = new ArrayList<>();
        for (int i = 0; i < operations; i++) {
            ids.add(nextId);
            int from = random.nextInt(12);
            String operation = random.nextBoolean() ? "x" : "x=" + random.nextInt(3);
            int result = operation.length() == 1 ? random.nextInt(3) : Integer.parseInt(operation.substring(2));
            int end = random.nextInt(6);
            if (end < 4) {
                done(operation, from, from + random.nextInt(8), result);
            } else {
                history.invoke(nextId, 0, from, operation);
                if (end == 5) {
                    history.unknown(nextId);
                }
                nextId++;
            }
        }
        boolean expected = someOrderExplains(new ArrayList<>(), 0);
        Collections.shuffle(ids, random);
        long[] order = ids.stream()
                .limit(random.nextInt(operations + 1))
                .mapToLong(Long::longValue)
                .toArray();
        assertThat(judge(order, LIMIT).isLinearizable()).isEqualTo(expected);
        assertThat(judge(null, LIMIT).isLinearizable()).isEqualTo(expected);
    }

    private boolean someOrderExplains(List<History.Entry<String, Integer>> order, int state) {
        List<History.Entry<String, Integer>> left = new ArrayList<>(history.entries());
        left.removeAll(order);
        long firstEnd =
                left.stream().mapToLong(History.Entry::completedNanos).min().orElse(Long.MAX_VALUE);
        if (firstEnd == Long.MAX_VALUE) {
            return true;
        }
        for (History.Entry<String, Integer> next : left) {
            Integer after = new RegisterModel().step(state, next.operation(), next.result());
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

    private Judgement<String, Integer> judge(long[] order, int limit) {
        return new Linearizability<>(new RegisterModel(), limit).judge(history, order);
    }

    private void done(String operation, long from, long to, int result) {
        history.invoke(nextId, 0, from, operation);
        history.ok(nextId++, to, result);
    }
}
