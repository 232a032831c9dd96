package dev.lockstep.recorded;

import dev.lockstep.check.SequentialModel;
import dev.lockstep.model.Answer;
import dev.lockstep.model.Call;
import dev.lockstep.model.KeyValueModel;
import dev.lockstep.model.MutexModel;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A sequential model for checking history files, with synonyms for its function names.
 *
 * @param <O> the model's operation type
 * @param <R> the model's result type
 * @param name the name used with {@code --model}
 * @param functions the model's canonical function names
 * @param synonyms alternative function names, mapped to the canonical ones
 */
record HistoryModel<O, R>(
        String name,
        SequentialModel<O, R, ?> model,
        List<String> functions,
        Map<String, String> synonyms,
        Translation<O, R> translation) {

    /** Translates the calls in a file into the model's operations and results. */
    interface Translation<O, R> {

        /**
         * Returns the operation for a call. Throws {@link IllegalArgumentException} if the model does not support it.
         */
        O operation(Call call);

        /** Returns the result of a call. Throws {@link IllegalArgumentException} if the response has the wrong type. */
        R result(Call call, Answer answer);

        /**
         * Returns the calls that give a key its initial value before the history begins.
         *
         * @param initial the initial value, or null for the model's default
         * @param events the events of this key
         * @throws IllegalArgumentException with a message such as {@code must be an integer}
         */
        List<Call> setUp(@Nullable Object key, @Nullable Object initial, List<RecordedEvent> events);
    }

    private static final Map<String, String> REGISTER_WORDS = Map.ofEntries(
            Map.entry("get", "read"),
            Map.entry("put", "write"),
            Map.entry("set", "write"),
            Map.entry("compare-and-set", "cas"),
            Map.entry("compare-and-swap", "cas"));

    /** Returns all models. {@link ModelInference} chooses the default. */
    static List<HistoryModel<?, ?>> all() {
        return List.of(
                of("cas-register", new Translations.Register(), REGISTER_WORDS),
                of("register", new Translations.Register(), REGISTER_WORDS),
                new HistoryModel<>(
                        "key-value",
                        new KeyValueModel(),
                        List.of("get", "put", "append", "delete", "cas"),
                        Map.of("read", "get", "write", "put", "set", "put", "compare-and-set", "cas"),
                        new Translations.KeyValue()),
                of("mutex", new Translations.Calls(new MutexModel()), Map.of("lock", "acquire", "unlock", "release")),
                of(
                        "queue",
                        new Translations.Queue(),
                        Map.of("enq", "enqueue", "deq", "dequeue", "push", "enqueue", "pop", "dequeue")),
                of("set", new Translations.ElementSet(), Map.of("insert", "add", "delete", "remove")),
                of(
                        "counter",
                        new Translations.Counter(),
                        Map.of("increment", "inc", "decrement", "dec", "get", "read")),
                of("multi-register", new Translations.MultiRegister(), Map.of("transaction", "txn")));
    }

    private static HistoryModel<Call, Answer> of(String name, Translations.Calls calls, Map<String, String> synonyms) {
        return new HistoryModel<>(name, calls.model(), calls.model().functions(), synonyms, calls);
    }

    /** Returns the canonical name of a function, or null if the model does not support it. */
    @Nullable
    String functionOf(String word) {
        String own = synonyms.getOrDefault(word, word);
        return functions.contains(own) ? own : null;
    }
}
