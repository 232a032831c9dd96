package dev.lockstep.check;

import dev.lockstep.check.History.Entry;
import dev.lockstep.node.LookupOnly;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds contradictions between few operations where values come about once only. A value is there without a break from the
 * first end of an operation that wrote or showed it to the last beginning of one. Two values cannot be there at once, and
 * no value can have come and gone while another was there (Gibbons and Korach, "Testing shared memories", 1997). What is
 * found is a proof; that nothing is found is none, as operations may ask for more than this looks at.
 */
final class ValueIntervals<O, R> {

    private final History<O, R> history;
    private final ValueModel<O, R, ?> model;
    private final Object part;
    private final Map<Object, Life> lives;
    /** The same in the order in which they came up. */
    private final List<Life> inOrder = new ArrayList<>();

    private boolean derived;

    @LookupOnly("values are found by what they are")
    ValueIntervals(History<O, R> history, ValueModel<O, R, ?> model, Object part) {
        this.history = history;
        this.model = model;
        this.part = part;
        this.lives = new HashMap<>();
    }

    /**
     * Looks for a contradiction.
     *
     * @param known positions of the operations that took place
     * @param unknown positions of those that may have
     */
    @Nullable
    Contradiction<O, R> find(int[] known, int[] unknown) {
        Life initial = life(model.initialValue(part));
        initial.writers++;
        initial.isInitial = true;
        List<O> writes = new ArrayList<>();
        for (int position : unknown) {
            write(position, writes);
        }
        for (int position : known) {
            O operation = history.operation(position);
            if (!model.isReadOnly(operation)) {
                Life written = write(position, writes);
                if (written != null) {
                    written.note(history, position);
                }
            }
            R result = history.result(position);
            Object seen = result == null ? null : model.seen(operation, result);
            if (seen != null) {
                life(seen).note(history, position);
            }
        }
        return derived && model.mayRecur(writes) ? null : contradiction();
    }

    private @Nullable Life write(int position, List<O> writes) {
        O operation = history.operation(position);
        writes.add(operation);
        derived |= model.derives(operation);
        Object value = model.written(operation, history.result(position));
        if (value == null) {
            return null;
        }
        Life written = life(value);
        written.writers++;
        written.writer = position;
        return written;
    }

    private Life life(Object value) {
        Life life = lives.get(value);
        if (life == null) {
            life = new Life();
            lives.put(value, life);
            inOrder.add(life);
        }
        return life;
    }

    private @Nullable Contradiction<O, R> contradiction() {
        List<Life> lasting = new ArrayList<>();
        List<Life> others = new ArrayList<>();
        for (Life life : inOrder) {
            if (life.firstEnd < 0 || life.writers > 1) {
                continue;
            }
            if (life.writers == 0 && !derived) {
                return contradiction(life.firstEnd, PartJudgement.NEVER_WRITTEN, life.firstEnd);
            }
            if (life.writer >= 0 && life.endNanos < history.invokedNanos(life.writer)) {
                return contradiction(
                        life.firstEnd,
                        "it observes the value written by {1}, which was invoked only after it had completed",
                        life.firstEnd,
                        life.writer);
            }
            life.include(history);
            (life.endNanos < life.beginNanos ? lasting : others).add(life);
        }
        lasting.sort(Comparator.comparingLong(life -> life.endNanos));
        for (int i = 1; i < lasting.size(); i++) {
            if (lasting.get(i).endNanos < lasting.get(i - 1).beginNanos) {
                return overlap(lasting.get(i - 1), lasting.get(i));
            }
        }
        for (Life life : others) {
            Life around = lastThatBeganBefore(lasting, life.beginNanos);
            if (around != null && life.endNanos < around.beginNanos) {
                return overlap(around, life);
            }
        }
        return null;
    }

    private static @Nullable Life lastThatBeganBefore(List<Life> lasting, long nanos) {
        int low = 0;
        int high = lasting.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (lasting.get(middle).endNanos < nanos) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low == 0 ? null : lasting.get(low - 1);
    }

    /** One value was there the whole time between two operations, and another one in between. */
    private Contradiction<O, R> overlap(Life one, Life other) {
        String what;
        if (one.isInitial) {
            what = "the initial value";
        } else {
            what = one.firstEnd == one.writer ? "what {3} wrote" : "the same value as {3}";
        }
        // one operation is enough if it lies in between as a whole
        boolean isWithin = other.firstEnd == other.lastBegin || history.invokedNanos(other.firstEnd) > one.endNanos;
        return contradiction(
                one.lastBegin,
                "it observes " + what + ", but that value had been overwritten, as "
                        + (isWithin ? "{1} shows" : "{1} and {2} show"),
                one.lastBegin,
                other.firstEnd,
                other.lastBegin,
                one.isInitial ? one.lastBegin : one.firstEnd);
    }

    private Contradiction<O, R> contradiction(int unexplained, String text, int... positions) {
        List<Entry<O, R>> operations = new ArrayList<>();
        for (int position : positions) {
            operations.add(history.entry(position));
        }
        return new Contradiction<>(part, history.entry(unexplained), text, operations);
    }

    /** When a value was there for certain. */
    private static final class Life {

        private int writers;
        private int writer = -1;
        private boolean isInitial;
        /** The operation with this value that ended first, and the one that began last. */
        private int firstEnd = -1;

        private int lastBegin = -1;
        private long endNanos = Long.MAX_VALUE;
        private long beginNanos = Long.MIN_VALUE;

        void note(History<?, ?> history, int position) {
            if (history.completedNanos(position) < endNanos || firstEnd < 0) {
                firstEnd = position;
                endNanos = history.completedNanos(position);
            }
            begin(history, position);
        }

        private void begin(History<?, ?> history, int position) {
            if (history.invokedNanos(position) > beginNanos || lastBegin < 0) {
                lastBegin = position;
                beginNanos = history.invokedNanos(position);
            }
        }

        /** Takes the beginning of a write into account that was not answered, but must have taken place. */
        void include(History<?, ?> history) {
            if (isInitial) {
                endNanos = Long.MIN_VALUE;
            }
            if (writer >= 0) {
                begin(history, writer);
            }
        }
    }
}
