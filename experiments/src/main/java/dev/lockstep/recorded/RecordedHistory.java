package dev.lockstep.recorded;

import dev.lockstep.check.Contradiction;
import dev.lockstep.check.History;
import dev.lockstep.check.History.Entry;
import dev.lockstep.check.Judgement;
import dev.lockstep.check.Linearizability;
import dev.lockstep.check.SequentialModel;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.model.Answer;
import dev.lockstep.model.Call;
import dev.lockstep.protocol.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The operations of a file in the words of a model, each with the lines where it begins and ends. */
final class RecordedHistory<O, R> {

    private final HistoryModel<O, R> model;
    private final boolean isKeyed;
    private final History<O, R> history = new History<>();
    /** By process: what it has under way. */
    private final Map<String, Open> open = new HashMap<>();
    /** By number of the operation: what was asked for, and the lines of its beginning and its end, 0 without one. */
    private final List<Open> operations = new ArrayList<>();

    private final List<Integer> ends = new ArrayList<>();

    private boolean hasResponse;

    private RecordedHistory(HistoryModel<O, R> model, boolean isKeyed) {
        this.model = model;
        this.isKeyed = isKeyed;
    }

    /**
     * Puts events together to operations.
     *
     * @throws InvalidInputException naming the line, if an event does not fit the model or those before it
     */
    static <O, R> RecordedHistory<O, R> of(HistoryModel<O, R> model, List<RecordedEvent> events) {
        RecordedHistory<O, R> recorded =
                new RecordedHistory<>(model, !model.name().equals("multi-register") && isKeyed(events));
        for (int time = 0; time < events.size(); time++) {
            RecordedEvent event = events.get(time);
            try {
                recorded.add(time, event);
            } catch (IllegalArgumentException e) {
                throw new InvalidInputException("line " + event.line() + ": " + e.getMessage(), e);
            }
        }
        return recorded;
    }

    /**
     * Whether values are pairs of a key and what is meant for it, as Jepsen has it where keys are independent. An unkeyed
     * read asks with nil, and an unkeyed write has one value.
     */
    private static boolean isKeyed(List<RecordedEvent> events) {
        boolean isKeyed = false;
        for (RecordedEvent event : events) {
            boolean isPair = event.value() instanceof List<?> pair && pair.size() == 2;
            boolean isCompareAndSet = event.function().startsWith("c");
            if (event.type() == RecordedEvent.Type.INVOKE) {
                if (event.key() != null || event.function().equals("txn") || (!isPair && !isCompareAndSet)) {
                    return false;
                }
                boolean hasInnerPair = event.value() instanceof List<?> pair && pair.get(1) instanceof List<?>;
                if (isCompareAndSet && !hasInnerPair) {
                    return false;
                }
                isKeyed = true;
            }
        }
        return isKeyed;
    }

    /** Whether any operation returned a result. */
    boolean hasResponse() {
        return hasResponse;
    }

    private void add(int time, RecordedEvent event) {
        if (event.type() == RecordedEvent.Type.INVOKE) {
            begin(time, event);
            return;
        }
        Open begun = open.remove(event.process());
        if (begun == null) {
            if (event.type() == RecordedEvent.Type.INFO) {
                return;
            }
            throw new IllegalArgumentException(
                    "process=" + event.process() + " must have a pending invocation to complete");
        }
        ends.set(begun.id, event.line());
        if (event.type() == RecordedEvent.Type.OK) {
            history.ok(begun.id, time, result(begun, event, true));
            hasResponse = true;
        } else if (event.type() == RecordedEvent.Type.INFO) {
            history.unknown(begun.id);
        } else if (tellsOfCondition(begun, event)) {
            history.ok(begun.id, time, result(begun, event, false));
            hasResponse = true;
        } else {
            history.fail(begun.id, time);
        }
    }

    private void begin(int time, RecordedEvent event) {
        Open before = open.get(event.process());
        if (before != null) {
            throw new IllegalArgumentException(
                    "process=" + event.process() + " must invoke operations sequentially, but its invocation on line "
                            + before.line + " has not completed");
        }
        String function = model.functionOf(event.function());
        if (function == null) {
            throw new IllegalArgumentException("f=" + event.function() + " must be one of "
                    + String.join(", ", model.functions()) + " with model " + model.name());
        }
        Call call = new Call(
                function,
                isKeyed ? ((List<?>) value(event)).get(0) : event.key(),
                isKeyed ? inner(event) : event.value());
        Open begun = new Open(operations.size(), event.line(), event.process(), call);
        history.invoke(begun.id, 0, time, model.translation().operation(call));
        operations.add(begun);
        ends.add(0);
        open.put(event.process(), begun);
    }

    private static Object value(RecordedEvent event) {
        Object value = event.value();
        return value == null ? List.of() : value;
    }

    private static @Nullable Object inner(RecordedEvent event) {
        return event.value() instanceof List<?> pair && pair.size() == 2 ? pair.get(1) : event.value();
    }

    private R result(Open begun, RecordedEvent event, boolean applied) {
        boolean isCompareAndSet = begun.call.function().equals("cas");
        Object value = isCompareAndSet ? event.found() : isKeyed ? inner(event) : event.value();
        return model.translation().result(begun.call, new Answer(applied, value));
    }

    /**
     * A compare-and-set that failed found another value, unless an error is named; that is an answer like any other. A key-value
     * store has to say which value.
     */
    private boolean tellsOfCondition(Open begun, RecordedEvent event) {
        Object value = isKeyed ? inner(event) : event.value();
        return begun.call.function().equals("cas")
                && !event.hasError()
                && (value == null || value.equals(begun.call.argument()))
                && (!model.name().equals("key-value") || event.found() != null);
    }

    /** Number of operations. */
    int size() {
        return operations.size();
    }

    /** Checks the history with a bound for the search. */
    Judgement<O, R> judge(int configurationLimit) {
        return judge(model.model(), configurationLimit);
    }

    private <S> Judgement<O, R> judge(SequentialModel<O, R, S> states, int configurationLimit) {
        return new Linearizability<>(states, configurationLimit).judge(history, null);
    }

    /** What contradicts, in words. */
    String text(Contradiction<O, R> contradiction) {
        String words = contradiction.words(this::name);
        return "no order of the operations explains " + name(contradiction.unexplained())
                + ": "
                + (words.isEmpty() ? "every order was tried, and the longest linearizable prefix ends here" : words);
    }

    private String name(Entry<O, R> entry) {
        Open begun = operations.get((int) entry.id());
        int end = ends.get(begun.id);
        R result = entry.result();
        String answer = result instanceof Answer told ? String.valueOf(told.value()) : valueOf(result);
        String lines = end == 0 ? "line " + begun.line : "lines " + begun.line + " and " + end;
        return "\"" + begun.call + "\" of process " + begun.process
                + (answer.equals("null") || answer.equals(String.valueOf(begun.call.argument()))
                        ? ""
                        : ", which returned " + shortened(answer))
                + " (" + lines + ")";
    }

    private static String valueOf(@Nullable Object result) {
        return result instanceof Outcome outcome && outcome.value() != null
                ? outcome.value().text()
                : "null";
    }

    private static String shortened(String text) {
        return text.length() <= 100 ? text : "... " + text.substring(text.length() - 100);
    }

    private record Open(int id, int line, String process, Call call) {}
}
