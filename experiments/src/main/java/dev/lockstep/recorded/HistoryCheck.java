package dev.lockstep.recorded;

import dev.lockstep.check.Contradiction;
import dev.lockstep.check.Judgement;
import dev.lockstep.data.InvalidInputException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the check of a file came to.
 *
 * @param model name of the model
 * @param operations how many operations there are
 * @param contradiction why the history is not linearizable, in words that name the operations and their lines; null if nothing
 *     was found
 * @param undecided what could not be decided, in words
 */
public record HistoryCheck(
        String model, int operations, @Nullable String contradiction, List<String> undecided) {

    /** The names of all models. */
    public static List<String> models() {
        return HistoryModel.all().stream().map(HistoryModel::name).toList();
    }

    /**
     * Checks a file for linearizability.
     *
     * @param modelName one of {@link #models}; null for the first that knows what the file speaks of
     * @param configurationLimit how much the search may look at before it gives up, for each object or key
     * @throws InvalidInputException naming the file, the line and what is wrong
     */
    public static HistoryCheck of(Path file, @Nullable String modelName, int configurationLimit) {
        HistoryModel<?, ?> named = modelName == null ? null : named(modelName);
        String text = HistoryBytes.read(file);
        try {
            List<RecordedEvent> events = HistoryText.events(text);
            HistoryModel<?, ?> model = named == null ? fitting(events) : named;
            return check(model, events, configurationLimit);
        } catch (InvalidInputException e) {
            throw new InvalidInputException(file + ": " + e.getMessage(), e);
        }
    }

    private static HistoryModel<?, ?> named(String name) {
        return HistoryModel.all().stream()
                .filter(model -> model.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new InvalidInputException(
                        "--model " + name + " must be one of " + String.join(", ", models())));
    }

    private static HistoryModel<?, ?> fitting(List<RecordedEvent> events) {
        Set<String> functions =
                events.stream().map(RecordedEvent::function).collect(Collectors.toCollection(LinkedHashSet::new));
        return HistoryModel.all().stream()
                .filter(model -> functions.stream().allMatch(function -> model.functionOf(function) != null))
                .findFirst()
                .orElseThrow(() -> new InvalidInputException("no model supports all of " + String.join(", ", functions)
                        + "; --model must be one of " + String.join(", ", models())));
    }

    private static <O, R> HistoryCheck check(
            HistoryModel<O, R> model, List<RecordedEvent> events, int configurationLimit) {
        RecordedHistory<O, R> history = RecordedHistory.of(model, events);
        Judgement<O, R> judgement = history.judge(configurationLimit);
        Contradiction<O, R> contradiction = judgement.contradiction();
        List<String> undecided = new ArrayList<>();
        if (!history.hasResponse()) {
            undecided.add("no operation succeeded, so there is no response to check");
        }
        for (Judgement.Open open : judgement.open()) {
            undecided.add(
                    open.part() + ", with " + open.operations() + " operations: the search reached its limit after "
                            + open.configurations() + " steps; increase --limit");
        }
        return new HistoryCheck(
                model.name(), history.size(), contradiction == null ? null : history.text(contradiction), undecided);
    }
}
