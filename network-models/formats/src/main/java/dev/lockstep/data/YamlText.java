package dev.lockstep.data;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.emitter.Emitter;
import org.yaml.snakeyaml.events.DocumentEndEvent;
import org.yaml.snakeyaml.events.DocumentStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ImplicitTuple;
import org.yaml.snakeyaml.events.MappingEndEvent;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceEndEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.events.StreamEndEvent;
import org.yaml.snakeyaml.events.StreamStartEvent;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes YAML with the library by which {@link YamlTree} reads it. Jackson's own YAML module uses another, which quotes and escapes
 * differently, so that stored files would change and some would not be read back.
 */
final class YamlText {

    private static final ImplicitTuple NO_TAG = new ImplicitTuple(true, true);
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private YamlText() {}

    /** Converts one JSON value to a document in block style. */
    static String fromJson(String json) {
        DumperOptions options = new DumperOptions();
        options.setSplitLines(false);
        StringWriter yaml = new StringWriter();
        Emitter emitter = new Emitter(yaml, options);
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), json)) {
            emitter.emit(new StreamStartEvent(null, null));
            emitter.emit(new DocumentStartEvent(null, null, false, null, null));
            while (parser.nextToken() != null) {
                emitter.emit(event(parser));
            }
            emitter.emit(new DocumentEndEvent(null, null, false));
            emitter.emit(new StreamEndEvent(null, null));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return yaml.toString();
    }

    private static Event event(JsonParser parser) {
        String text = parser.getString();
        return switch (parser.currentToken()) {
            case START_OBJECT -> new MappingStartEvent(null, null, true, null, null, FlowStyle.BLOCK);
            case END_OBJECT -> new MappingEndEvent(null, null);
            case START_ARRAY -> new SequenceStartEvent(null, null, true, null, null, FlowStyle.BLOCK);
            case END_ARRAY -> new SequenceEndEvent(null, null);
            case PROPERTY_NAME -> scalar(text, YamlQuotes.ofName(text));
            case VALUE_STRING -> scalar(text, YamlQuotes.ofValue(text));
            default -> scalar(text, ScalarStyle.PLAIN);
        };
    }

    private static Event scalar(String text, ScalarStyle style) {
        return new ScalarEvent(null, null, NO_TAG, text, null, null, style);
    }
}
