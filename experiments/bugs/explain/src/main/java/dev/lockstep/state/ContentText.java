package dev.lockstep.state;

import com.google.common.collect.Sets;
import dev.lockstep.data.DurationText;
import dev.lockstep.hosting.EncodedMessage;
import dev.lockstep.node.Displayed;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.OperationText;
import dev.lockstep.protocol.Value;
import dev.lockstep.replication.CommandText;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Formats messages and other values in a form that is the same in every run. Commands are decoded, arrays show their
 * content, and a class without a {@code toString} method shows its fields.
 */
public final class ContentText {

    /** Stands for a value whose methods throw. */
    public static final String UNREADABLE = "(unreadable)";

    /** The default maximum length. */
    public static final int MAX_LENGTH = 400;

    /** The maximum length in files for other tools. */
    public static final int MAX_EXPORTED_LENGTH = 100_000;

    private static final Pattern IDENTITY_STRING =
            Pattern.compile("(?<![\\w.$])(?:\\w++\\.)*+([A-Z][\\w$]*+)@[0-9a-f]{1,16}\\b");
    private static final int MAX_DEPTH = 8;
    private static final int MAX_BYTES = 16;
    private static final int MAX_VALUE_LENGTH = 40;
    private static final int MAX_UNABRIDGED = 3;
    private static final int MAX_SEARCHED = 1_000;
    private static final int MAX_SUBSTITUTIONS = 50;

    private final StringBuilder text = new StringBuilder();
    private final Set<Object> enclosing = Sets.newIdentityHashSet();
    private final Predicate<Object> isRelevant;
    private final int maxLength;
    private final @Nullable Digests digests;

    private ContentText(int maxLength, @Nullable Digests digests, Predicate<Object> isRelevant) {
        this.isRelevant = isRelevant;
        this.maxLength = maxLength;
        this.digests = digests;
    }

    /** Formats a value in at most {@link #MAX_LENGTH} characters. Digests remain numbers. */
    public static String of(@Nullable Object content) {
        return of(content, MAX_LENGTH);
    }

    /** Formats a value in at most this many characters. Digests remain numbers. */
    public static String of(@Nullable Object content, int maxLength) {
        return of("", content, maxLength, null);
    }

    /** Formats the value of a field, and replaces digests by their names. */
    public static String of(String field, @Nullable Object content, int maxLength, @Nullable Digests digests) {
        return of(field, content, maxLength, digests, element -> false);
    }

    /** Formats the value of a field. A long list with relevant elements is reduced to those. */
    public static String of(
            String field,
            @Nullable Object content,
            int maxLength,
            @Nullable Digests digests,
            Predicate<Object> isRelevant) {
        ContentText printer = new ContentText(maxLength, digests, isRelevant);
        printer.append(field, content);
        return truncated(printer.text.toString(), maxLength);
    }

    /** Returns the type of a message with its key fields, if it has any: {@code Vote[round=2]}. */
    public static String summary(Message message, Digests digests) {
        Object content = displayed(message);
        List<String> keys = ClassShape.of(content).fields().stream()
                .filter(ClassShape::isKey)
                .map(field -> field.getName() + "="
                        + of(field.getName(), ClassShape.read(field, content), MAX_VALUE_LENGTH, digests))
                .toList();
        return message.kindName() + (keys.isEmpty() ? "" : keys);
    }

    /** Returns what the wrappers of a value say about it, such as who signed it. */
    public static String remarks(Object value) {
        return value instanceof Displayed wrapper
                ? (remarks(wrapper.displayed()) + " " + wrapper.remark()).strip()
                : "";
    }

    /** Returns the value inside all wrappers. */
    static Object displayed(Object value) {
        return value instanceof Displayed wrapper ? displayed(wrapper.displayed()) : value;
    }

    /** Returns false for a value that is read as a whole: a scalar, an operation, or a digest with its own text. */
    static boolean hasVisibleParts(Object value) {
        ClassShape shape = ClassShape.of(value);
        return !ClassShape.isScalar(value)
                && !(value instanceof KeyValueOperation)
                && !shape.isGuest()
                && !shape.isInfrastructure()
                && !(shape.hasOwnText() && shape.fields().size() == 1);
    }

    /** Shortens a string to at most this many characters, the last of which is then an ellipsis. */
    public static String truncated(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        int end = Character.isLowSurrogate(text.charAt(maxLength - 1)) ? maxLength - 2 : maxLength - 1;
        return text.substring(0, end) + "…";
    }

    private void append(String field, @Nullable Object boxed) {
        Object value = ClassShape.unboxed(boxed);
        if (value instanceof Long digest && digests != null && digests.isKnown(field, digest)) {
            text.append(digests.name(digest));
        } else if (value instanceof Value written) {
            text.append(OperationText.value(written));
        } else if (value instanceof KeyValueOperation operation) {
            text.append(OperationText.of(operation));
        } else if (value instanceof Duration duration && !duration.isNegative()) {
            text.append(
                    duration.toDays() > 100_000 ? duration.toString() : DurationText.formatNanos(duration.toNanos()));
        } else if (value instanceof byte[] bytes) {
            text.append(CommandText.decode(bytes).orElseGet(() -> bytes(ByteBuffer.wrap(bytes))));
        } else if (value instanceof ByteBuffer buffer) {
            text.append(bytes(buffer.duplicate()));
        } else if (value instanceof Enum<?> constant) {
            text.append(constant.name());
        } else if (value == null || ClassShape.isScalar(value)) {
            text.append(truncated(String.valueOf(value), maxLength + 1));
        } else if (enclosing.size() == MAX_DEPTH || !enclosing.add(value)) {
            text.append(ClassShape.of(value).name()).append('…');
        } else {
            try {
                appendObject(field, value);
            } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError e) {
                text.append(ClassShape.of(value).name()).append(' ').append(UNREADABLE);
            }
            enclosing.remove(value);
        }
    }

    private void appendObject(String field, Object value) {
        ClassShape shape = ClassShape.of(value);
        Iterable<?> elements = ClassShape.elementsOf(value);
        Map<?, ?> map = ClassShape.asMap(value);
        if (digests != null && !field.isEmpty() && value instanceof Message message && hasVisibleParts(value)) {
            digests.nameOf(message).ifPresent(name -> text.append(name).append(' '));
        }
        if (value instanceof Displayed wrapper) {
            appendDisplayed(field, wrapper);
        } else if (elements != null) {
            Iterable<?> shown = elements instanceof List<?> list ? abridged(list) : elements;
            appendAll('[', shown, ']', element -> append(field, element));
        } else if (map != null) {
            appendAll('{', map.entrySet(), '}', entry -> {
                append(field, entry.getKey());
                text.append('=');
                append(field, entry.getValue());
            });
        } else if (value instanceof EncodedMessage<?> encoded) {
            append(field, encoded.copy());
        } else if (shape.hasOwnText() && !shape.isGuest()) {
            appendOwnText(value);
        } else if (shape.fields().isEmpty() || shape.isInfrastructure()) {
            text.append(shape.name());
        } else {
            text.append(shape.name());
            appendAll('[', shape.fields(), ']', component -> {
                text.append(component.getName().replace("val$", "")).append('=');
                append(component.getName(), ClassShape.read(component, value));
            });
        }
    }

    /** Shortens the value rather than the remark. */
    private void appendDisplayed(String field, Displayed wrapper) {
        int start = text.length();
        // a wrapper does not count as a level of nesting
        enclosing.remove(wrapper);
        append(field, wrapper.displayed());
        String remark = wrapper.remark().isEmpty() ? "" : " " + wrapper.remark();
        int room = maxLength - start - remark.length();
        if (!remark.isEmpty() && room > remark.length()) {
            text.replace(start, text.length(), truncated(text.substring(start), room));
        }
        text.append(remark);
    }

    private List<?> abridged(List<?> list) {
        if (list.size() <= MAX_UNABRIDGED) {
            return list;
        }
        List<Object> relevant = list.stream()
                .limit(MAX_SEARCHED)
                .filter(Objects::nonNull)
                .filter(isRelevant)
                .collect(Collectors.toCollection(ArrayList::new));
        if (relevant.isEmpty() || relevant.size() == list.size()) {
            return list;
        }
        relevant.add("and " + (list.size() - relevant.size()) + " more");
        return relevant;
    }

    private <T extends @Nullable Object> void appendAll(
            char open, Iterable<T> items, char close, Consumer<T> appender) {
        text.append(open);
        for (Iterator<T> rest = items.iterator(); rest.hasNext() && text.length() <= maxLength; ) {
            appender.accept(rest.next());
            text.append(rest.hasNext() ? ", " : "");
        }
        text.append(close);
    }

    /** Appends the result of {@code toString}, with the arrays, commands and digests in it made readable. */
    private void appendOwnText(Object value) {
        String own = truncated(String.valueOf(value), 4 * maxLength);
        List<Map.Entry<String, Object>> parts = new ArrayList<>();
        Parts.visit(value, (field, part) -> {
            boolean isCommand = part instanceof KeyValueOperation || part instanceof Value;
            if (isCommand || part.getClass().isArray() || Digests.isDigest(field, part)) {
                parts.add(Map.entry(field, part));
            }
            return !isCommand && parts.size() < MAX_SUBSTITUTIONS;
        });
        for (Map.Entry<String, Object> part : parts) {
            String raw = part.getValue().toString();
            if (own.contains(raw)) {
                int start = text.length();
                append(part.getKey(), part.getValue());
                own = own.replace(raw, text.substring(start));
                text.setLength(start);
            }
        }
        text.append(own.indexOf('@') < 0 ? own : IDENTITY_STRING.matcher(own).replaceAll("$1"));
    }

    /** Shows printable ASCII as a string, and other bytes in hexadecimal. */
    private static String bytes(ByteBuffer buffer) {
        int length = buffer.remaining();
        byte[] start = new byte[Math.min(length, MAX_VALUE_LENGTH)];
        buffer.get(start);
        String ascii = new String(start, StandardCharsets.US_ASCII);
        if (length > 0 && ascii.chars().allMatch(letter -> letter >= ' ' && letter <= '~')) {
            return '"' + ascii + (length > start.length ? "…\" (" + length + " bytes)" : "\"");
        }
        String hex = HexFormat.of().formatHex(start, 0, Math.min(length, MAX_BYTES));
        return length == 0 ? "(0 bytes)" : "0x" + hex + (length > MAX_BYTES ? "… (" + length + " bytes)" : "");
    }
}
