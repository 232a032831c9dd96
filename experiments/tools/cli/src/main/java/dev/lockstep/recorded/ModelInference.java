package dev.lockstep.recorded;

import dev.lockstep.data.InvalidInputException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Chooses a model by the functions of a history and, where several support them all, by its values. */
final class ModelInference {

    private static final List<String> STEPS = List.of("r", "w", "read", "write");

    private ModelInference() {}

    /**
     * Returns whether operations span several registers, in which case a list of two steps is not a key and a value.
     * This must be decided before the keys are separated.
     */
    static boolean hasSteps(List<RecordedEvent> events) {
        List<RecordedEvent> withArgument = events.stream()
                .filter(event -> event.isInvocation() && event.value() != null)
                .toList();
        return !withArgument.isEmpty()
                && withArgument.stream()
                        .allMatch(event -> event.value() instanceof List<?> steps
                                && !steps.isEmpty()
                                && steps.stream().allMatch(ModelInference::isStep));
    }

    private static boolean isStep(@Nullable Object step) {
        return step instanceof List<?> parts && parts.size() == 3 && STEPS.contains(String.valueOf(parts.get(0)));
    }

    /**
     * Infers the model from events whose keys have been separated.
     *
     * @throws InvalidInputException if no model supports all functions
     */
    static HistoryModel<?, ?> infer(List<RecordedEvent> events) {
        Set<String> functions =
                events.stream().map(RecordedEvent::function).collect(Collectors.toCollection(LinkedHashSet::new));
        List<HistoryModel<?, ?>> candidates = HistoryModel.all().stream()
                .filter(model -> functions.stream().allMatch(function -> model.functionOf(function) != null))
                .toList();
        if (candidates.isEmpty()) {
            throw new InvalidInputException("no model supports all of " + String.join(", ", functions)
                    + "; --model must be one of " + String.join(", ", HistoryCheck.models()));
        }
        return candidates.stream()
                .filter(model -> isIndicated(model, events))
                .findFirst()
                .orElse(candidates.get(0));
    }

    /** Returns whether the values indicate this model rather than an earlier one with the same functions. */
    private static boolean isIndicated(HistoryModel<?, ?> model, List<RecordedEvent> events) {
        List<RecordedEvent> invocations =
                events.stream().filter(RecordedEvent::isInvocation).toList();
        return switch (model.name()) {
            case "counter" ->
                invocations.stream().anyMatch(event -> !event.isRead())
                        && events.stream().anyMatch(event -> event.isRead() && event.value() instanceof Number);
            case "key-value" ->
                events.stream().anyMatch(event -> event.isRead() && "".equals(event.value()))
                        && invocations.stream().noneMatch(event -> "".equals(event.value()));
            case "multi-register" -> hasSteps(events) || namesDifferentRegisters(events);
            default -> false;
        };
    }

    /**
     * Returns whether map values have differing key sets. A single register that holds a map is read and written whole,
     * so its keys would not vary.
     */
    private static boolean namesDifferentRegisters(List<RecordedEvent> events) {
        Set<Set<?>> names = new LinkedHashSet<>();
        for (RecordedEvent event : events) {
            if (event.value() instanceof Map<?, ?> registers) {
                names.add(registers.keySet());
            } else if (event.isInvocation() && !event.isRead()) {
                return false;
            }
        }
        return names.size() > 1;
    }
}
