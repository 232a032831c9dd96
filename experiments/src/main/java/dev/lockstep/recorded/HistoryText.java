package dev.lockstep.recorded;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.lockstep.data.InvalidInputException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Takes the text of a history apart, in whichever of the forms it is: JSON, EDN, or lines of Jepsen's log. */
final class HistoryText {

    /** As in {@code INFO  jepsen.util - 3 :invoke :read nil}, with whatever stands before the process. */
    private static final Pattern LOGGED =
            Pattern.compile("(?:^|[\\s:])(\\d+|:nemesis)\\s+:(invoke|ok|fail|info)\\s+:([^\\s]+)(.*)$");

    private static final Pattern JSON_BEGIN = Pattern.compile("[\\s\\uFEFF\\[]*\\{\\s*(\"|\\})");
    private static final Pattern EDN_BEGIN = Pattern.compile("[\\s,\\uFEFF\\[(]*([{;]|#[\\w_{])");

    /** Lines above a history that belong to none: comments of shells and programs, and the fence of a block of Markdown. */
    private static final Pattern ABOVE = Pattern.compile("\\A\\uFEFF?(?:[ \\t]*(?:(?:```|//|#[ !]).*)?\\R)+");

    private static final Pattern FENCE_BELOW = Pattern.compile("\\R```\\s*\\z");

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(
                    JsonReadFeature.ALLOW_JAVA_COMMENTS,
                    JsonReadFeature.ALLOW_YAML_COMMENTS,
                    JsonReadFeature.ALLOW_TRAILING_COMMA,
                    JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();

    private final List<RecordedEvent> events = new ArrayList<>();

    private HistoryText() {}

    /**
     * Reads all lines that tell of operations.
     *
     * @throws InvalidInputException naming the line, if something is wrong
     */
    static List<RecordedEvent> events(String file) {
        String text = withoutFrame(file);
        HistoryText history = new HistoryText();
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
        return history.events;
    }

    /** Without what stands around the history, which leaves its lines where they are. */
    private static String withoutFrame(String file) {
        Matcher above = ABOVE.matcher(file);
        String text = above.lookingAt()
                ? "\n".repeat((int) above.group().lines().count()) + file.substring(above.end())
                : file;
        Matcher below = FENCE_BELOW.matcher(text);
        return below.find() ? text.substring(0, below.start()) : text;
    }

    private void readJson(String text) {
        try (MappingIterator<Map<String, @Nullable Object>> values =
                JSON.readerForMapOf(Object.class).readValues(text)) {
            while (values.hasNextValue()) {
                int line = values.getParser().currentTokenLocation().getLineNr();
                Map<String, @Nullable Object> fields = values.nextValue();
                add(line, fields);
            }
        } catch (JsonProcessingException e) {
            throw new InvalidInputException("line " + e.getLocation().getLineNr() + ": " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new IllegalStateException("unexpected I/O error while reading a string", e);
        }
    }

    private void readEdn(String text) {
        EdnReader reader = new EdnReader(text, 1);
        while (reader.hasNext()) {
            int line = reader.line();
            // brackets around all, or around parts
            if ("[]()".indexOf(reader.peek()) >= 0) {
                reader.skip();
                continue;
            }
            if (!(reader.next() instanceof Map<?, ?> fields)) {
                throw new InvalidInputException(
                        "line " + line + ": must be a map such as {:process 0, :type :invoke, :f :read, :value nil}");
            }
            @SuppressWarnings("unchecked") // the reader makes no other maps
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
                EdnReader rest = new EdnReader(found.group(4), number);
                Object value = rest.hasNext() ? rest.next() : null;
                RecordedEvent.Type type = RecordedEvent.Type.named(found.group(2));
                if (type != null && !found.group(1).equals(":nemesis")) {
                    boolean hasError = rest.hasNext();
                    events.add(new RecordedEvent(
                            number, type, found.group(1), found.group(3), null, value, null, hasError));
                }
            }
        }
    }

    private void add(int line, Map<String, @Nullable Object> fields) {
        Object process = fields.get("process");
        RecordedEvent.Type type = RecordedEvent.Type.named(fields.get("type"));
        if (process instanceof String name && !name.matches("\\d+")) {
            // the nemesis, which breaks things and asks for nothing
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
        events.add(new RecordedEvent(
                line,
                type,
                String.valueOf(process),
                String.valueOf(fields.get("f")),
                fields.get("key"),
                whole(fields.get("value")),
                // nothing that was found is told as an empty text
                whole(fields.containsKey("found") && fields.get("found") == null ? "" : fields.get("found")),
                fields.get("error") != null));
    }

    /** Numbers from JSON come in several sizes. */
    private static @Nullable Object whole(@Nullable Object value) {
        if (value instanceof Integer number) {
            return number.longValue();
        } else if (value instanceof List<?> list) {
            List<@Nullable Object> items = new ArrayList<>();
            list.forEach(item -> items.add(whole(item)));
            return items;
        }
        return value;
    }
}
