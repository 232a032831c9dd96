package dev.lockstep.recorded;

import dev.lockstep.check.Contradiction;
import dev.lockstep.check.History;
import dev.lockstep.check.History.Entry;
import dev.lockstep.check.Judgement;
import dev.lockstep.check.Linearizability;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.model.Answer;
import dev.lockstep.model.Call;
import dev.lockstep.protocol.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a history file, translated for a model, with the line numbers of their invocations and completions.
 */
final class RecordedHistory<O, R> {

    private static final List<String> CONDITIONAL = List.of("cas", "acquire");
    private static final List<String> WRITES = List.of("write", "put");

    private final HistoryModel<O, R> model;
    private final HistoryNotes notes;
    private final History<O, R> history = new History<>();
    /** The pending invocation of each process. */
    private final Map<String, Invocation> open = new HashMap<>();
    /** The invocations by operation id. {@code ends} holds the line of each completion, or 0 if there is none. */
    private final List<Invocation> operations = new ArrayList<>();

    private final List<Integer> ends = new ArrayList<>();

    /** The number of leading synthetic operations that establish the initial state. */
    private int setUpCount;

    private boolean hasSuccess;

    private RecordedHistory(HistoryModel<O, R> model, HistoryNotes notes) {
        this.model = model;
        this.notes = notes;
    }

    /**
     * Pairs invocations with their completions.
     *
     * @param initial the initial value of every key, or null for the model's default
     * @throws InvalidInputException if an event is inconsistent with the model or with earlier events; the message
     *     names the line
     */
    static <O, R> RecordedHistory<O, R> of(
            HistoryModel<O, R> model, EventOrder order, @Nullable Object initial, HistoryNotes notes) {
        RecordedHistory<O, R> recorded = new RecordedHistory<>(model, notes);
        try {
            recorded.setUp(order.events(), initial);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(
                    "--initial " + initial + " " + e.getMessage() + " with model " + model.name(), e);
        }
        int[] ticks = order.ticks();
        for (int i = 0; i < ticks.length; i++) {
            RecordedEvent event = order.events().get(i);
            try {
                recorded.add(recorded.setUpCount + ticks[i], event);
            } catch (IllegalArgumentException e) {
                throw new InvalidInputException("line " + event.line() + ": " + e.getMessage(), e);
            }
        }
        return recorded;
    }

    private void setUp(List<RecordedEvent> events, @Nullable Object initial) {
        Map<@Nullable Object, List<RecordedEvent>> byKey = new LinkedHashMap<>();
        Map<String, List<RecordedEvent>> byProcess = new HashMap<>();
        for (RecordedEvent event : events) {
            // a completion need not repeat the key
            if (event.isInvocation()) {
                byProcess.put(event.process(), byKey.computeIfAbsent(event.key(), key -> new ArrayList<>()));
            }
            byProcess
                    .computeIfAbsent(event.process(), process -> new ArrayList<>())
                    .add(event);
        }
        byKey.forEach((key, own) -> {
            for (Call call : model.translation().setUp(key, initial, own)) {
                int id = setUpCount++;
                history.invoke(id, 0, id, model.translation().operation(call));
                history.ok(id, id, model.translation().result(call, Answer.DONE));
                operations.add(new Invocation(id, 0, "", call));
                ends.add(0);
            }
        });
    }

    /** Returns whether any operation completed with {@code ok}. */
    boolean hasSuccess() {
        return hasSuccess;
    }

    private void add(int time, RecordedEvent event) {
        if (event.isInvocation()) {
            begin(time, event);
            return;
        }
        Invocation invocation = open.remove(event.process());
        if (invocation == null) {
            throw new IllegalArgumentException(
                    "process=" + event.process() + " must have a pending invocation to complete");
        }
        requireSameOperation(invocation, event);
        ends.set(invocation.id, event.line());
        if (event.type() == RecordedEvent.Type.INFO) {
            history.unknown(invocation.id);
        } else if (event.type() == RecordedEvent.Type.FAIL) {
            fail(time, invocation, event);
        } else if (Boolean.FALSE.equals(event.value()) && CONDITIONAL.contains(invocation.call.function())) {
            notes.add(event.line(), "an ok " + invocation.call.function() + " with the value false is read as failed");
            fail(time, invocation, event.with(event.key(), null));
        } else {
            history.ok(invocation.id, time, result(invocation, event, true));
            hasSuccess = true;
        }
    }

    private void requireSameOperation(Invocation invocation, RecordedEvent event) {
        Call call = invocation.call;
        if (!call.function().equals(model.functionOf(event.function()))) {
            throw new IllegalArgumentException("f=" + event.function() + " must be " + call.function()
                    + ", as in the invocation on line " + invocation.line);
        }
        if (event.type() != RecordedEvent.Type.OK) {
            // the value of a failure may be an error, such as [:timeout 5]
            return;
        }
        if (event.key() != null && !event.key().equals(call.object())) {
            throw new IllegalArgumentException("key=" + event.key() + " must be " + call.object()
                    + ", as in the invocation on line " + invocation.line);
        }
        if (WRITES.contains(call.function())
                && event.value() != null
                && !event.value().equals(call.argument())) {
            notes.add(event.line(), "a write completes with another value than it was invoked with, which is ignored");
        }
    }

    private void fail(int time, Invocation invocation, RecordedEvent event) {
        if (isMismatch(invocation, event)) {
            history.ok(invocation.id, time, result(invocation, event, false));
        } else {
            history.fail(invocation.id, time);
        }
    }

    private void begin(int time, RecordedEvent event) {
        Invocation before = open.get(event.process());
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
        Call call = new Call(function, event.key(), event.value());
        Invocation invocation = new Invocation(operations.size(), event.line(), event.caller(), call);
        history.invoke(invocation.id, 0, time, model.translation().operation(call));
        operations.add(invocation);
        ends.add(0);
        open.put(event.process(), invocation);
    }

    private R result(Invocation invocation, RecordedEvent event, boolean applied) {
        boolean isCompareAndSet = invocation.call.function().equals("cas");
        Object value = isCompareAndSet ? event.found() : event.value();
        return model.translation().result(invocation.call, new Answer(applied, value));
    }

    /**
     * Returns whether a failure is a compare-and-set mismatch, which constrains the history like any other response.
     * That is assumed unless the line names an error. The key-value model also requires the observed value.
     */
    private boolean isMismatch(Invocation invocation, RecordedEvent event) {
        Object value = event.value();
        return invocation.call.function().equals("cas")
                && !event.hasError()
                && (value == null || value.equals(invocation.call.argument()))
                && (!model.name().equals("key-value") || event.found() != null);
    }

    /** Returns the number of operations in the file. */
    int size() {
        return operations.size() - setUpCount;
    }

    /** Checks the history, searching at most the given number of configurations. */
    Judgement<O, R> judge(int configurationLimit, IntConsumer finishedOperations) {
        return new Linearizability<>(model.model(), configurationLimit).judge(history, null, finishedOperations);
    }

    /** Describes a violation in terms of the file's operations and lines. */
    String text(Contradiction<O, R> contradiction) {
        String words = contradiction.words(this::name);
        return "no order of the operations explains " + name(contradiction.unexplained())
                + ": "
                + (words.isEmpty() ? "every order was tried, and the longest linearizable prefix ends here" : words);
    }

    /**
     * Returns whether the unexplained result is a value that no operation wrote, which suggests a missing initial
     * value.
     */
    boolean mayLackInitialValue(Contradiction<O, R> contradiction) {
        String answer = answer(contradiction.unexplained());
        return !answer.equals("null")
                && operations.stream().noneMatch(other -> answer.equals(String.valueOf(other.call.argument())));
    }

    private String answer(Entry<O, R> entry) {
        R result = entry.result();
        return result instanceof Answer response ? String.valueOf(response.value()) : valueOf(result);
    }

    private String name(Entry<O, R> entry) {
        Invocation invocation = operations.get((int) entry.id());
        if (invocation.id < setUpCount) {
            return "the initial \"" + invocation.call + "\"";
        }
        int end = ends.get(invocation.id);
        String answer = answer(entry);
        String lines = end == 0 ? "line " + invocation.line : "lines " + invocation.line + " and " + end;
        return "\"" + invocation.call + "\" of " + invocation.caller
                + (answer.equals("null") || answer.equals(String.valueOf(invocation.call.argument()))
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

    private record Invocation(int id, int line, String caller, Call call) {}
}
