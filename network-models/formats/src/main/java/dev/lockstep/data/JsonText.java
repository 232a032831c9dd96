package dev.lockstep.data;

import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;

/** Parses JSON into a tree. Comments and trailing commas are allowed. */
final class JsonText {

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(TextLimits.MAX_DEPTH)
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(TextLimits.MAX_NAME_LENGTH)
                    .build())
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .enable(JsonReadFeature.ALLOW_YAML_COMMENTS)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private static final JsonMapper MAPPER = JsonMapper.builder(FACTORY)
            .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
            .build();

    private JsonText() {}

    /** Returns whether the input starts like a JSON object, array or comment. Such input may still be YAML. */
    static boolean isLikely(String text) {
        int start = 0;
        while (start < text.length() && NumberText.isBlank(text.charAt(start))) {
            start++;
        }
        return start < text.length() && "{[/".indexOf(text.charAt(start)) >= 0;
    }

    /**
     * Parses the single value of the input, or returns a missing node if it is empty.
     *
     * @throws InvalidInputException if the input is malformed; the message includes the line
     */
    static JsonNode read(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JacksonException e) {
            String where = e.getLocation() == null
                    ? ""
                    : "line " + e.getLocation().getLineNr() + ", column "
                            + e.getLocation().getColumnNr() + ": ";
            String reason = e instanceof MismatchedInputException
                    ? "only one value is allowed, but another one follows"
                    : TextLimits.reason(e);
            throw new InvalidInputException(where + reason, e);
        }
    }

    /**
     * Adds the one-based line of each field and list item to {@code lines}, keyed by the path used in error messages.
     */
    static void locate(String text, Map<String, Integer> lines) {
        try (JsonParser parser = MAPPER.createParser(text)) {
            while (parser.nextToken() != null) {
                lines.putIfAbsent(
                        path(parser.streamReadContext()),
                        parser.currentTokenLocation().getLineNr());
            }
        } catch (JacksonException e) {
            throw new InvalidInputException("invalid JSON", e);
        }
    }

    private static String path(TokenStreamContext context) {
        if (context.inRoot()) {
            return "";
        }
        TokenStreamContext parent = context.getParent();
        String above = parent == null ? "" : path(parent);
        if (context.inArray()) {
            return context.hasCurrentIndex() ? above + "[" + context.getCurrentIndex() + "]" : above;
        }
        String name = context.currentName();
        return name == null ? above : above.isEmpty() ? name : above + "." + name;
    }
}
