package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The content of a log entry or batch, for the message and the facts of a violation.
 *
 * @param text a noun phrase, which {@link #toString} also returns
 * @param operations the ids of the client operations, as far as they are known
 */
@Internal
public record EntryDescription(String text, List<Long> operations) {

    /** An entry or batch without a command. */
    public static final EntryDescription NO_OP = of("no-op");

    private static final int MAX_LISTED = 3;

    /** Describes content that has no known client operation. */
    public static EntryDescription of(String text) {
        return new EntryDescription(text, List.of());
    }

    /** Describes a sequence of commands. The text lists the first few, and the ids cover all. */
    public static EntryDescription ofAll(List<EntryDescription> commands) {
        if (commands.size() <= 1) {
            return commands.isEmpty() ? NO_OP : commands.get(0);
        }
        String text = summary(commands.size(), i -> commands.get(i).text);
        return new EntryDescription(
                text,
                commands.stream()
                        .flatMap(command -> command.operations.stream())
                        .toList());
    }

    /** Lists the first few of {@code count} commands in brackets, and counts the rest. */
    public static String summary(int count, IntFunction<String> command) {
        String end = count > MAX_LISTED ? ", and " + (count - MAX_LISTED) + " more]" : "]";
        return IntStream.range(0, Math.min(count, MAX_LISTED))
                .mapToObj(command)
                .collect(Collectors.joining(", ", "[", end));
    }

    /** Returns a description of the same operations with another text. */
    public EntryDescription withText(String replacement) {
        return new EntryDescription(replacement, operations);
    }

    /** Returns the operation ids in the form that a violation takes. */
    public long[] ids() {
        return operations.stream().mapToLong(Long::longValue).toArray();
    }

    @Override
    public String toString() {
        return text;
    }
}
