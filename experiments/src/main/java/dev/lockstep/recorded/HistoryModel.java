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
 * A model that files can be checked against, with the names that others have for its functions.
 *
 * @param <O> what clients ask for, as the model has it
 * @param <R> what they get
 * @param name as on the command line
 * @param functions what the model knows, in its own words
 * @param synonyms what files may say instead
 */
record HistoryModel<O, R>(
        String name,
        SequentialModel<O, R, ?> model,
        List<String> functions,
        Map<String, String> synonyms,
        Translation<O, R> translation) {

    /** What a call is in the words of the model. */
    interface Translation<O, R> {

        /** Throws an {@link IllegalArgumentException} if the model does not know such a call. */
        O operation(Call call);

        /** Throws an {@link IllegalArgumentException} if the call cannot have a result of this type. */
        R result(Call call, Answer answer);

        /**
         * The calls that give a key its initial value before the history begins.
         *
         * @param initial null for the model's default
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

    /** All of them; see {@link ModelInference} for the default. */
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

    /** What the model calls a function of a file, or null if it does not know it. */
    @Nullable
    String functionOf(String word) {
        String own = synonyms.getOrDefault(word, word);
        return functions.contains(own) ? own : null;
    }
}
