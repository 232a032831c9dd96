package dev.lockstep.data;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.Map;

/** Reads the tree of a JSON text, which may have comments and a comma behind the last item. */
final class JsonText {

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(TextLimits.DEEPEST)
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(TextLimits.LONGEST_NAME)
                    .build())
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .enable(JsonReadFeature.ALLOW_YAML_COMMENTS)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private static final JsonMapper MAPPER = JsonMapper.builder(FACTORY)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
            .build();

    private JsonText() {}

    /** Whether a text begins as an object or a list of JSON does, or with a comment of it; one of YAML may, too. */
    static boolean isLikely(String text) {
        int start = 0;
        while (start < text.length() && NumberText.isBlank(text.charAt(start))) {
            start++;
        }
        return start < text.length() && "{[/".indexOf(text.charAt(start)) >= 0;
    }

    /**
     * Reads the only value of a text; a missing node if there is none.
     *
     * @throws InvalidInputException naming the line, and what is wrong
     */
    static JsonNode read(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JsonProcessingException e) {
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

    /** The lines of all fields and items of a text, from 1, by their paths as messages have them. */
    static void locate(String text, Map<String, Integer> lines) {
        try (JsonParser parser = FACTORY.createParser(text)) {
            while (parser.nextToken() != null) {
                lines.putIfAbsent(
                        path(parser.getParsingContext()),
                        parser.currentTokenLocation().getLineNr());
            }
        } catch (IOException e) {
            throw new InvalidInputException("invalid JSON", e);
        }
    }

    private static String path(JsonStreamContext context) {
        if (context.inRoot()) {
            return "";
        }
        JsonStreamContext parent = context.getParent();
        String above = parent == null ? "" : path(parent);
        if (context.inArray()) {
            return context.hasCurrentIndex() ? above + "[" + context.getCurrentIndex() + "]" : above;
        }
        String name = context.getCurrentName();
        return name == null ? above : above.isEmpty() ? name : above + "." + name;
    }
}
