package dev.lockstep.recorded;

import dev.lockstep.check.Contradiction;
import dev.lockstep.check.Judgement;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.data.TextFiles;
import dev.lockstep.scenario.progress.ConsoleProgress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of checking a history file for linearizability.
 *
 * @param model the name of the sequential model
 * @param operations the number of operations
 * @param contradiction an explanation of the violation that names the operations and their lines, or null if none was
 *     found
 * @param undecided descriptions of the parts that could not be decided
 * @param notes notes on ignored input and on assumptions
 */
public record HistoryCheck(
        String model, int operations, @Nullable String contradiction, List<String> undecided, List<String> notes) {

    private static final String NO_SUCCESS = "no operation succeeded, so there is no response to check";

    /** Returns whether no operation succeeded. Such a history is no evidence that the system works. */
    public boolean lacksSuccess() {
        return undecided.contains(NO_SUCCESS);
    }

    /** Returns the names of all models. */
    public static List<String> models() {
        return HistoryModel.all().stream().map(HistoryModel::name).toList();
    }

    /**
     * Checks a file for linearizability.
     *
     * @param modelName one of {@link #models}, or null to infer it from the operations
     * @param initial the initial value of every key, in EDN or JSON, or null for the model's default
     * @param configurationLimit the maximum number of configurations to search per object or key
     * @throws InvalidInputException if the file is invalid; the message names the file and the line
     */
    public static HistoryCheck of(
            Path file,
            @Nullable String modelName,
            @Nullable String initial,
            int configurationLimit,
            ConsoleProgress progress) {
        HistoryModel<?, ?> named = modelName == null ? null : named(modelName);
        Object initialValue = initial == null ? null : initialValue(initial);
        progress.update("reading the history");
        String text = TextFiles.read("history", file.toString());
        try {
            HistoryNotes notes = new HistoryNotes();
            List<RecordedEvent> events = HistoryText.events(text, notes);
            if (!ModelInference.hasSteps(events)) {
                events = IndependentKeys.separate(events, notes);
            }
            HistoryModel<?, ?> model = named == null ? ModelInference.infer(events) : named;
            if (named == null) {
                notes.add("model " + model.name() + " was inferred from the operations; --model selects another");
            }
            return check(model, EventOrder.of(events, notes), initialValue, configurationLimit, notes, progress);
        } catch (InvalidInputException e) {
            throw new InvalidInputException(file + ": " + e.getMessage(), e);
        }
    }

    private static @Nullable Object initialValue(String text) {
        try {
            return text.isEmpty() ? text : HistoryText.value(text);
        } catch (InvalidInputException e) {
            throw new InvalidInputException(
                    "--initial " + text + " must be one EDN or JSON value, such as 0, \"a b\" or [1 2]", e);
        }
    }

    private static HistoryModel<?, ?> named(String name) {
        return HistoryModel.all().stream()
                .filter(model -> model.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new InvalidInputException(
                        "--model " + name + " must be one of " + String.join(", ", models())));
    }

    private static <O, R> HistoryCheck check(
            HistoryModel<O, R> model,
            EventOrder order,
            @Nullable Object initial,
            int configurationLimit,
            HistoryNotes notes,
            ConsoleProgress progress) {
        RecordedHistory<O, R> history = RecordedHistory.of(model, order, initial, notes);
        progress.update("checking " + NumberFormats.counted(history.size(), "operation"));
        progress.work().plan(history.size());
        Judgement<O, R> judgement =
                history.judge(configurationLimit, progress.work().begin(history.size())::advance);
        Contradiction<O, R> contradiction = judgement.contradiction();
        List<String> undecided = new ArrayList<>();
        if (!history.hasSuccess()) {
            undecided.add(NO_SUCCESS);
        }
        if (contradiction != null && initial == null && history.mayLackInitialValue(contradiction)) {
            notes.add("the initial state is assumed to be empty; if it was not, set --initial");
        }
        for (Judgement.Open open : judgement.open()) {
            undecided.add(open.part() + ", with " + NumberFormats.counted(open.operations(), "operation")
                    + ": the search reached its limit after " + open.configurations() + " steps; increase --limit");
        }
        return new HistoryCheck(
                model.name(),
                history.size(),
                contradiction == null ? null : history.text(contradiction),
                undecided,
                notes.all());
    }
}
