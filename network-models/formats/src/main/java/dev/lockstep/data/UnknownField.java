package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A field that the input has and its type lacks.
 *
 * @param path the path of the field, such as {@code overrides[0].disk.fsnc}
 * @param known the fields that are allowed in its place
 * @param subject the error's message without the rule, such as {@code network.los=0.1}
 */
@Internal
public record UnknownField(String path, List<String> known, String subject) {

    /** Returns the field that an error reports as unknown. It is empty for any other error, such as an unknown value. */
    public static Optional<UnknownField> of(InvalidInputException error) {
        List<Throwable> chain = Stream.<Throwable>iterate(error, Objects::nonNull, Throwable::getCause)
                .toList();
        if (!(chain.getLast() instanceof FieldException field)) {
            return Optional.empty();
        }
        List<String> known = field.known();
        String message = String.valueOf(error.getMessage());
        String original = String.valueOf(chain.get(chain.size() - 2).getMessage());
        String rule = " " + field.getOriginalMessage();
        if (known == null || !message.endsWith(original) || !message.endsWith(rule)) {
            return Optional.empty();
        }
        // a caller that binds a part of the input puts the path of that part before the message
        String above = message.substring(0, message.length() - original.length());
        return Optional.of(new UnknownField(
                above + InputErrors.path(field), known, message.substring(0, message.length() - rule.length())));
    }

    /** Returns the last name of the path. */
    public String name() {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    /** Returns the path of the enclosing field, or an empty string at the top level. */
    public String owner() {
        return path.substring(0, Math.max(0, path.lastIndexOf('.')));
    }
}
