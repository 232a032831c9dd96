package dev.lockstep.recorded;

import dev.lockstep.model.Answer;
import dev.lockstep.model.Call;
import dev.lockstep.model.CallModel;
import dev.lockstep.model.CounterModel;
import dev.lockstep.model.MultiRegisterModel;
import dev.lockstep.model.QueueModel;
import dev.lockstep.model.RegisterModel;
import dev.lockstep.model.SetModel;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import dev.lockstep.recorded.HistoryModel.Translation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The translation for each model: the values that a file may contain, their meaning, and how to establish an initial
 * value.
 */
final class Translations {

    private Translations() {}

    /** The base translation, which passes calls to the model unchanged. */
    static class Calls implements Translation<Call, Answer> {

        private final CallModel<?> model;

        Calls(CallModel<?> model) {
            this.model = model;
        }

        CallModel<?> model() {
            return model;
        }

        @Override
        public Call operation(Call call) {
            model.validate(call);
            return call;
        }

        @Override
        public Answer result(Call call, Answer answer) {
            return answer;
        }

        @Override
        public List<Call> setUp(@Nullable Object key, @Nullable Object initial, List<RecordedEvent> events) {
            if (initial != null) {
                throw new IllegalArgumentException("must be omitted");
            }
            return List.of();
        }
    }

    static final class Register extends Calls {

        Register() {
            super(new RegisterModel());
        }

        @Override
        public List<Call> setUp(@Nullable Object key, @Nullable Object initial, List<RecordedEvent> events) {
            return initial == null ? List.of() : List.of(new Call("write", key, initial));
        }
    }

    static final class Queue extends Calls {

        Queue() {
            super(new QueueModel());
        }

        @Override
        public List<Call> setUp(@Nullable Object key, @Nullable Object initial, List<RecordedEvent> events) {
            return forEachElement("enqueue", key, initial);
        }
    }

    static final class ElementSet extends Calls {

        ElementSet() {
            super(new SetModel());
        }

        @Override
        public Answer result(Call call, Answer answer) {
            if (call.function().equals("read") && answer.value() != null && !(answer.value() instanceof List<?>)) {
                throw new IllegalArgumentException("value=" + answer.value()
                        + " of read must be a collection with model set; for a counter, use --model counter");
            }
            return answer;
        }

        @Override
        public List<Call> setUp(@Nullable Object key, @Nullable Object initial, List<RecordedEvent> events) {
            return forEachElement("add", key, initial);
        }
    }

    private static List<Call> forEachElement(String function, @Nullable Object key, @Nullable Object initial) {
        if (initial == null) {
            return List.of();
        } else if (initial instanceof List<?> elements) {
            return elements.stream()
                    .map(element -> new Call(function, key, element))
                    .toList();
        }
        throw new IllegalArgumentException("must be a list such as [1 2]");
    }

    /** {@code inc N} and {@code dec N} count by N. A counter that reads nil was never written, and so is 0. */
    static final class Counter extends Calls {

        Counter() {
            super(new CounterModel());
        }

        @Override
        public Call operation(Call call) {
            if (call.function().equals("read") || call.argument() == null) {
                return super.operation(call);
            }
            long amount = integer(call, call.argument());
            return new Call("add", call.object(), call.function().equals("dec") ? -amount : amount);
        }

        @Override
        public Answer result(Call call, Answer answer) {
            if (call.function().equals("read")) {
                return Answer.of(integer(call, Objects.requireNonNullElse(answer.value(), 0L)));
            }
            boolean isNewCount = answer.value() instanceof Number && !Objects.equals(answer.value(), call.argument());
            return isNewCount ? Answer.of(integer(call, answer.value())) : Answer.DONE;
        }

        @Override
        public List<Call> setUp(@Nullable Object key, @Nullable Object initial, List<RecordedEvent> events) {
            if (initial != null && !(initial instanceof Long)) {
                throw new IllegalArgumentException("must be an integer");
            }
            return initial == null ? List.of() : List.of(new Call("add", key, initial));
        }

        private static long integer(Call call, @Nullable Object value) {
            if (value instanceof Long number) {
                return number;
            }
            throw new IllegalArgumentException(
                    "value=" + value + " of " + call.function() + " must be an integer with model counter");
        }
    }

    /**
     * The model accepts a read of null in any state. In a file, a completed read of nil found an empty register, so empty
     * registers hold a marker instead.
     */
    static final class MultiRegister extends Calls {

        private enum Empty {
            NIL;

            @Override
            public String toString() {
                return "nil";
            }
        }

        MultiRegister() {
            super(new MultiRegisterModel());
        }

        @Override
        public Call operation(Call call) {
            super.operation(call);
            return new Call(call.function(), call.object(), marked(call.argument(), false));
        }

        @Override
        public Answer result(Call call, Answer answer) {
            if (model().isReadOnly(call) || answer.value() instanceof List<?>) {
                super.operation(new Call(call.function(), answer.value()));
            }
            if (model().isReadOnly(call)
                    && (call.argument() instanceof List<?>) != (answer.value() instanceof List<?>)) {
                throw new IllegalArgumentException("value=" + answer.value() + " of " + call.function() + " must be "
                        + (call.argument() instanceof List<?> ? "a list of steps" : "a map")
                        + " to match its invocation");
            }
            return Answer.of(marked(answer.value(), true));
        }

        @Override
        public List<Call> setUp(@Nullable Object key, @Nullable Object initial, List<RecordedEvent> events) {
            Map<String, @Nullable Object> values = new LinkedHashMap<>();
            for (RecordedEvent event : events) {
                for (Object register : registers(event.value())) {
                    String name = String.valueOf(register);
                    values.put(name, initial instanceof Map<?, ?> each ? each.get(name) : initial);
                }
            }
            return List.of(new Call("write", key, values));
        }

        private static List<?> registers(@Nullable Object value) {
            List<@Nullable Object> names = new ArrayList<>();
            if (value instanceof Map<?, ?> registers) {
                names.addAll(registers.keySet());
            } else if (value instanceof List<?> steps) {
                for (Object step : steps) {
                    if (step instanceof List<?> parts && parts.size() == 3) {
                        names.add(parts.get(1));
                    }
                }
            }
            return names;
        }

        /**
         * Replaces each nil with the marker, except in the read steps of an invocation, whose values are not yet known.
         */
        private static @Nullable Object marked(@Nullable Object value, boolean isResult) {
            if (value instanceof Map<?, ?> registers) {
                Map<Object, Object> marked = new LinkedHashMap<>();
                registers.forEach((name, held) -> marked.put(name, held == null ? Empty.NIL : held));
                return marked;
            } else if (value instanceof List<?> steps) {
                return steps.stream()
                        .map(step -> markedStep((List<?>) step, isResult))
                        .toList();
            }
            return value;
        }

        private static List<?> markedStep(List<?> step, boolean isResult) {
            boolean isKnown = isResult || String.valueOf(step.get(0)).startsWith("w");
            return isKnown && step.get(2) == null ? Arrays.asList(step.get(0), step.get(1), Empty.NIL) : step;
        }
    }

    /** Treats an absent key and an empty value as equal, because files use them interchangeably. */
    static final class KeyValue implements Translation<Operation, Outcome> {

        @Override
        public List<Call> setUp(@Nullable Object key, @Nullable Object initial, List<RecordedEvent> events) {
            return initial == null ? List.of() : List.of(new Call("put", key, initial));
        }

        @Override
        public Operation operation(Call call) {
            String key = String.valueOf(call.object() == null ? CallModel.ONLY : call.object());
            Value value = value(call.argument());
            return switch (call.function()) {
                case "get" -> new KeyValueOperation.Get(key);
                case "put" -> value == null ? new KeyValueOperation.Delete(key) : new KeyValueOperation.Put(key, value);
                case "append" -> new KeyValueOperation.Append(key, value == null ? Value.of("") : value);
                case "delete" -> new KeyValueOperation.Delete(key);
                default -> {
                    List<?> pair = CallModel.pair(call);
                    Value update = value(pair.get(1));
                    yield new KeyValueOperation.CompareAndSet(
                            key, value(pair.get(0)), update == null ? Value.of("") : update);
                }
            };
        }

        @Override
        public Outcome result(Call call, Answer answer) {
            if (call.function().equals("get")) {
                return new Outcome(true, value(answer.value()));
            } else if (call.function().equals("cas")) {
                Object found = answer.applied() ? CallModel.pair(call).get(0) : answer.value();
                return new Outcome(answer.applied(), value(found));
            }
            return Outcome.DONE;
        }

        private static @Nullable Value value(@Nullable Object value) {
            String text = value == null ? "" : String.valueOf(value);
            return text.isEmpty() ? null : Value.of(text);
        }
    }
}
