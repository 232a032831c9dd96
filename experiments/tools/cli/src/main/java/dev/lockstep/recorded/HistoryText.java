package dev.lockstep.recorded;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.TextLimits;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.json.JsonMapper;

/** Parses a history in any supported format: JSON, EDN or Jepsen log lines. */
final class HistoryText {

    /**
     * Matches a log line such as {@code INFO  jepsen.util - 3 :invoke :read nil}, with any prefix before the process.
     */
    private static final Pattern LOGGED =
            Pattern.compile("(?:^|[\\s:])(?!type\\s)\"?(\\w[\\w.-]*)\"?\\s+:(invoke|ok|fail|info)\\s+:([^\\s]+)(.*)$");

    private static final Pattern JSON_BEGIN = Pattern.compile("[\\s\\[]*\\{\\s*(\"|\\})");
    private static final Pattern EDN_BEGIN = Pattern.compile("[\\s,\\[(]*([{;]|#[\\w_{])");

    /** Matches a preamble: blank lines, shell or C-style comments, and an opening Markdown code fence. */
    private static final Pattern PREAMBLE = Pattern.compile("\\A(?:[ \\t]*(?:(?:```|//|#[ !]).*)?\\R)++");

    private static final Pattern FENCE_BELOW = Pattern.compile("\\R```\\s*\\z");

    private static final List<String> FIELDS = List.of(
            "process", "type", "f", "key", "value", "found", "error", "client", "time", "timestamp", "index", "node");

    private static final JsonMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(EdnReader.MAX_DEPTH)
                            .build())
                    .build())
            .enable(
                    JsonReadFeature.ALLOW_JAVA_COMMENTS,
                    JsonReadFeature.ALLOW_YAML_COMMENTS,
                    JsonReadFeature.ALLOW_TRAILING_COMMA,
                    JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .configureForJackson2()
            .build();

    private final List<RecordedEvent> events = new ArrayList<>();

    /** The unknown fields of the reads that succeeded. */
    private final Set<String> unknownOfReads = new TreeSet<>();

    private boolean hasValueOfRead;

    private final Set<String> pending = new HashSet<>();
    private final HistoryNotes notes;

    private HistoryText(HistoryNotes notes) {
        this.notes = notes;
    }

    /**
     * Reads one value in JSON or EDN.
     *
     * @throws InvalidInputException if the text is not exactly one value
     */
    static @Nullable Object value(String text) {
        try {
            return normalized(JSON.readerFor(Object.class)
                    .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readValue(text));
        } catch (JacksonException notJson) {
            EdnReader reader = new EdnReader(text, 1);
            Object value = reader.next();
            if (reader.hasNext()) {
                throw new InvalidInputException("more than one value", notJson);
            }
            return normalized(value);
        }
    }

    /**
     * Reads all operation events.
     *
     * @throws InvalidInputException if the text is malformed; the message names the line
     */
    static List<RecordedEvent> events(String file, HistoryNotes notes) {
        String text = withoutFrame(file);
        HistoryText history = new HistoryText(notes);
        if (JSON_BEGIN.matcher(text).lookingAt()) {
            history.readJson(text);
        } else if (EDN_BEGIN.matcher(text).lookingAt()) {
            history.readEdn(text);
        } else {
            history.readLog(text);
        }
        if (history.events.isEmpty()) {
            throw new InvalidInputException(
                    "no operations found; expected lines such as {:process 0, :type :invoke, :f :read,"
                            + " :value nil}, their JSON equivalent, or Jepsen log lines");
        }
        if (!history.hasValueOfRead && !history.unknownOfReads.isEmpty()) {
            throw new InvalidInputException(
                    "no completed read has the field value, so each would count as nil; rename the field with"
                            + " its result, of: " + String.join(", ", history.unknownOfReads));
        }
        return history.events;
    }

    /** Strips the preamble and a closing code fence, preserving line numbers. */
    private static String withoutFrame(String file) {
        Matcher preamble = PREAMBLE.matcher(file);
        String text = preamble.lookingAt()
                ? "\n".repeat((int) preamble.group().lines().count()) + file.substring(preamble.end())
                : file;
        Matcher below = FENCE_BELOW.matcher(text);
        return below.find() ? text.substring(0, below.start()) : text;
    }

    private void readJson(String text) {
        int line = 1;
        try (MappingIterator<Map<String, @Nullable Object>> values =
                JSON.readerForMapOf(Object.class).readValues(text)) {
            while (values.hasNextValue()) {
                line = values.parser().currentTokenLocation().getLineNr();
                Map<String, @Nullable Object> fields = values.nextValue();
                if (fields == null) {
                    throw new InvalidInputException("line " + line + ": must be an object, but is null");
                }
                add(line, fields);
            }
        } catch (JacksonException e) {
            int at = e.getLocation() == null ? line : e.getLocation().getLineNr();
            throw new InvalidInputException("line " + at + ": " + TextLimits.reason(e), e);
        }
    }

    private void readEdn(String text) {
        EdnReader reader = new EdnReader(text, 1);
        while (reader.hasNext()) {
            int line = reader.line();
            // brackets may enclose the whole history or parts of it
            if ("[]()".indexOf(reader.peek()) >= 0) {
                reader.skip();
                continue;
            }
            if (!(reader.next() instanceof Map<?, ?> fields)) {
                throw new InvalidInputException(
                        "line " + line + ": must be a map such as {:process 0, :type :invoke, :f :read, :value nil}");
            }
            @SuppressWarnings("unchecked") // EdnReader creates only maps with string keys
            Map<String, @Nullable Object> named = (Map<String, @Nullable Object>) fields;
            add(line, named);
        }
    }

    private void readLog(String text) {
        int number = 0;
        for (String line : text.split("\\R", -1)) {
            number++;
            Matcher found = LOGGED.matcher(line.stripTrailing());
            if (found.find()) {
                addLogged(number, found);
            } else if (!line.isBlank()) {
                notes.add(number, "ignored a log line that is not an operation");
            }
        }
    }

    private void addLogged(int line, Matcher logged) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("process", logged.group(1));
        fields.put("type", logged.group(2));
        fields.put("f", logged.group(3));
        if (!isNemesis(logged.group(1))) {
            EdnReader rest = new EdnReader(logged.group(4), line);
            fields.put("value", rest.hasNext() ? rest.next() : null);
            fields.put("error", rest.hasNext() ? "logged" : null);
        }
        add(line, fields);
    }

    private void add(int line, Map<String, @Nullable Object> fields) {
        Object process = normalized(fields.get("process"));
        RecordedEvent.Type type = RecordedEvent.Type.named(fields.get("type"));
        if (isNemesis(process)) {
            notes.add(line, "ignored an event of the nemesis");
            return;
        }
        if (type == null) {
            throw new InvalidInputException(
                    "line " + line + ": type=" + fields.get("type") + " must be invoke, ok, fail or info");
        }
        if (process == null || fields.get("f") == null) {
            throw new InvalidInputException("line " + line + ": " + (process == null ? "process" : "f")
                    + " must be present; each line requires :type, :process and :f");
        }
        String name = String.valueOf(process);
        if (type == RecordedEvent.Type.INVOKE) {
            pending.add(name);
        } else if (!pending.remove(name) && type == RecordedEvent.Type.INFO) {
            notes.add(line, "ignored an info event without an invocation");
            return;
        }
        events.add(new RecordedEvent(
                line,
                type,
                name,
                fields.get("client") instanceof Number client ? Long.valueOf(client.longValue()) : null,
                String.valueOf(fields.get("f")).toLowerCase(Locale.ROOT),
                normalized(fields.get("key")),
                normalized(fields.get("value")),
                // an explicit null means that the key was absent, which is represented as an empty string
                normalized(fields.containsKey("found") && fields.get("found") == null ? "" : fields.get("found")),
                fields.get("error") != null,
                time(line, fields.getOrDefault("time", fields.get("timestamp")))));
        if (type == RecordedEvent.Type.OK && events.getLast().isRead()) {
            hasValueOfRead |= fields.containsKey("value");
            fields.keySet().stream().filter(field -> !FIELDS.contains(field)).forEach(unknownOfReads::add);
        }
    }

    private static boolean isNemesis(@Nullable Object process) {
        return process instanceof String name && (name.equalsIgnoreCase("nemesis") || name.equals(":nemesis"));
    }

    /** Parses a number in any unit, or converts an ISO 8601 timestamp to seconds. */
    private @Nullable BigDecimal time(int line, @Nullable Object value) {
        if (value == null) {
            return null;
        }
        String text = String.valueOf(value);
        try {
            if (text.indexOf(':') < 0) {
                return new BigDecimal(text);
            }
            OffsetDateTime time = OffsetDateTime.parse(text);
            return BigDecimal.valueOf(time.toEpochSecond()).add(BigDecimal.valueOf(time.getNano(), 9));
        } catch (NumberFormatException | DateTimeParseException e) {
            notes.add(line, "ignored a time that is neither a number nor an ISO 8601 timestamp with a zone");
            return null;
        }
    }

    /** Converts every integral number to a {@code Long}, recursively, so that 1 equals 1.0. */
    private static @Nullable Object normalized(@Nullable Object value) {
        if (value instanceof Integer number) {
            return number.longValue();
        } else if (value instanceof Double number && Math.abs(number) < 0x1p53 && number % 1 == 0) {
            return number.longValue();
        } else if (value instanceof List<?> list) {
            List<@Nullable Object> items = new ArrayList<>();
            list.forEach(item -> items.add(normalized(item)));
            return items;
        } else if (value instanceof Map<?, ?> map) {
            Map<Object, @Nullable Object> entries = new LinkedHashMap<>();
            map.forEach((name, item) -> entries.put(name, normalized(item)));
            return entries;
        }
        return value;
    }
}
