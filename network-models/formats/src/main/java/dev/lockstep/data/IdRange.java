package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** An inclusive range of ids, written {@code 0..499} or {@code 0-499}. */
@Internal
public record IdRange(int first, int last) {

    /** The accepted syntax, for the schema. */
    public static final String SYNTAX = "\\d+ *(\\.\\.|-) *\\d+";

    /** Also matches an open end, in order to reject it as a range. */
    private static final Pattern FORM =
            Pattern.compile("(-?\\d{1,18})? *\\.\\. *(-?\\d{1,18})?|(\\d{1,18}) *- *(\\d{1,18})");

    /** No cluster has more replicas and clients. */
    private static final int MAX_IDS = 2_000_000;

    /** Returns whether a string has the form of a range, even of an invalid one. */
    public static boolean matches(String text) {
        return FORM.matcher(text).matches();
    }

    /** Parses a range of a cluster whose size is not known yet. */
    public static IdRange parse(String field, String text) {
        return parse(field, text, MAX_IDS);
    }

    /**
     * Parses a range of the ids below {@code size}.
     *
     * @throws IllegalArgumentException if it is open, reversed or too large; the message begins with the field
     */
    public static IdRange parse(String field, String text, int size) {
        Matcher form = FORM.matcher(text);
        int group = text.contains("..") ? 1 : 3;
        String subject = field + "=" + text;
        if (!form.matches() || form.group(group) == null || form.group(group + 1) == null) {
            throw new IllegalArgumentException(subject + " must be a range with a first and a last id, such as 0..4");
        }
        long first = Long.parseLong(form.group(group));
        long last = Long.parseLong(form.group(group + 1));
        if (first > last) {
            throw new IllegalArgumentException(
                    subject + " must not be an empty or reversed range: the lower id comes first");
        } else if (first < 0 || last >= size) {
            throw new IllegalArgumentException(
                    subject + " must be a range within 0.." + (size - 1) + ": both ends are included");
        }
        return new IdRange((int) first, (int) last);
    }

    public IntStream ids() {
        return IntStream.rangeClosed(first, last);
    }

    /** Replaces the ranges in a list of integers, or in a map with integer keys. Other values are returned unchanged. */
    static JsonNode expand(String field, JsonNode value, JavaType type) {
        if (type.isMapLikeType() && type.getKeyType().hasRawClass(Integer.class) && value.isObject()) {
            return expandKeys(field, value, type.getContentType());
        } else if (!type.isCollectionLikeType()
                || !type.getContentType().hasRawClass(Integer.class)
                || !(value.isArray() || matches(JsonNodes.text(value)))) {
            return value;
        }
        ArrayNode ids = JsonNodeFactory.instance.arrayNode();
        for (JsonNode item : value.isArray() ? value : List.of(value)) {
            if (item.isString() && matches(JsonNodes.text(item))) {
                parse(field, JsonNodes.text(item)).ids().forEach(ids::add);
                if (ids.size() > MAX_IDS) {
                    throw new IllegalArgumentException(field + "=" + value + " must have at most " + MAX_IDS + " ids");
                }
            } else {
                ids.add(item);
            }
        }
        return ids;
    }

    private static JsonNode expandKeys(String field, JsonNode map, JavaType valueType) {
        ObjectNode byId = JsonNodeFactory.instance.objectNode();
        for (Map.Entry<String, JsonNode> entry : map.properties()) {
            JsonNode value = expand(field + "." + entry.getKey(), entry.getValue(), valueType);
            if (matches(entry.getKey())) {
                parse(field, entry.getKey()).ids().forEach(id -> byId.set(String.valueOf(id), value));
            } else {
                byId.set(entry.getKey(), value);
            }
        }
        return byId;
    }

    @Override
    public String toString() {
        return first + ".." + last;
    }
}
