package dev.lockstep.recorded;

import dev.lockstep.data.InvalidInputException;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Extracts the keys of a history, either from a {@code key} field or from Jepsen's {@code [key value]} pairs. */
final class IndependentKeys {

    private IndependentKeys() {}

    /**
     * Returns the events with their keys moved to {@link RecordedEvent#key}.
     *
     * @throws InvalidInputException if only some invocations have a key
     */
    static List<RecordedEvent> separate(List<RecordedEvent> events, HistoryNotes notes) {
        List<RecordedEvent> invocations =
                events.stream().filter(RecordedEvent::isInvocation).toList();
        RecordedEvent withField = first(invocations, event -> event.key() != null);
        if (withField != null) {
            RecordedEvent without = first(invocations, event -> event.key() == null);
            if (without != null) {
                throw new InvalidInputException(
                        "line " + without.line() + ": key must be present, as on line " + withField.line());
            }
            return events;
        }
        RecordedEvent paired = first(invocations, IndependentKeys::isKeyed);
        RecordedEvent unpaired = first(invocations, event -> !isKeyed(event));
        if (paired == null) {
            return events;
        } else if (unpaired == null) {
            notes.add("values are read as [key value] pairs, and each key is checked independently");
            return events.stream().map(IndependentKeys::split).toList();
        }
        // An unkeyed read is invoked with nil, so [key nil] is unambiguous. A write of a pair is not.
        RecordedEvent keyed = first(invocations, event -> isKeyed(event) && isPairWithNil(event.value()));
        if (keyed != null) {
            throw new InvalidInputException("line " + unpaired.line() + ": value=" + unpaired.value() + " must be "
                    + (isCompareAndSet(unpaired) ? "[key [old new]]" : "[key value]") + ", because line "
                    + keyed.line() + " has a key");
        }
        notes.add("the pair on line " + paired.line() + " is read as one value, not as [key value], because line "
                + unpaired.line() + " has no key");
        return events;
    }

    private static boolean isKeyed(RecordedEvent event) {
        return event.value() instanceof List<?> pair
                && pair.size() == 2
                && (!isCompareAndSet(event) || pair.get(1) instanceof List<?>);
    }

    private static boolean isCompareAndSet(RecordedEvent event) {
        return event.function().equals("cas") || event.function().startsWith("compare");
    }

    private static boolean isPairWithNil(@Nullable Object value) {
        return value instanceof List<?> pair && pair.get(1) == null;
    }

    private static RecordedEvent split(RecordedEvent event) {
        return event.value() instanceof List<?> pair && pair.size() == 2 ? event.with(pair.get(0), pair.get(1)) : event;
    }

    private static @Nullable RecordedEvent first(List<RecordedEvent> events, Predicate<RecordedEvent> test) {
        return events.stream().filter(test).findFirst().orElse(null);
    }
}
