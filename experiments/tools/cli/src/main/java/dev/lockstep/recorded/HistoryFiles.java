package dev.lockstep.recorded;

import dev.lockstep.check.History;
import dev.lockstep.check.History.Entry;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.store.AtomicFiles;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;

/** Writes the operation history of a run as JSON Lines, and as EDN for Jepsen's checkers. */
public final class HistoryFiles {

    /** The name of the JSON Lines file. */
    public static final String JSON_LINES = "history.jsonl";

    /** The name of the EDN file. */
    public static final String EDN = "history.edn";

    /**
     * Limits the total size of the values read. Repeated reads of a value that grows by appends could otherwise fill
     * the disk.
     */
    private static final long MAX_CHARACTERS = 1L << 28;

    private HistoryFiles() {}

    /**
     * Writes both files to a directory.
     *
     * @return the reason the files were not written, or null if they were written or the run has no key-value
     *     operations
     * @throws dev.lockstep.data.InvalidInputException if a file cannot be written
     */
    public static @Nullable String write(Path folder, History<Operation, Outcome> history, InitialRecords records) {
        if (!hasKeyValueOperations(history)) {
            return null;
        }
        long characters = HistoryLines.charactersRead(history);
        if (characters > MAX_CHARACTERS) {
            return "the operation history was not saved: the values read by clients total " + characters
                    + " characters, and the limit is " + MAX_CHARACTERS;
        }
        write(folder.resolve(JSON_LINES), new HistoryLines(history, records), HistoryFiles::json);
        write(
                folder.resolve(EDN),
                new HistoryLines(history, records),
                writer -> (index, timeNanos, process, ended, operation) ->
                        edn(writer, index, timeNanos, process, ended, operation));
        return null;
    }

    /** Returns whether {@link #write} writes the files of a history. */
    public static boolean areWritten(History<Operation, Outcome> history) {
        return hasKeyValueOperations(history) && HistoryLines.charactersRead(history) <= MAX_CHARACTERS;
    }

    private static boolean hasKeyValueOperations(History<Operation, Outcome> history) {
        return !history.entries().isEmpty() && history.entries().get(0).operation() instanceof KeyValueOperation;
    }

    private interface Form {

        HistoryLines.Sink on(Writer writer);
    }

    private static void write(Path file, HistoryLines lines, Form form) {
        AtomicFiles.write(file, channel -> {
            Writer writer = new BufferedWriter(Channels.newWriter(channel, StandardCharsets.UTF_8), 1 << 16);
            try {
                lines.writeTo(form.on(writer));
            } catch (UncheckedIOException e) {
                throw e.getCause();
            } catch (JacksonIOException e) {
                throw e.getCause();
            }
            writer.flush();
        });
    }

    private static HistoryLines.Sink json(Writer writer) {
        JsonGenerator json = JsonFactory.builderWithJackson2Defaults()
                .rootValueSeparator("")
                .disable(StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
                .build()
                .createGenerator(ObjectWriteContext.empty(), writer);
        return (index, timeNanos, process, ended, operation) -> {
            json.writeStartObject();
            json.writeNumberProperty("index", index);
            json.writeNumberProperty("time", timeNanos);
            json.writeNumberProperty("process", process);
            json.writeNumberProperty("client", operation.client());
            json.writeStringProperty("type", HistoryLines.type(operation, ended));
            json.writeStringProperty("f", HistoryLines.function(operation.operation()));
            json.writeStringProperty("key", HistoryLines.key(operation.operation()));
            json.writeName("value");
            write(json, HistoryLines.value(operation, ended));
            if (isMismatch(operation, ended)) {
                json.writeStringProperty("found", HistoryLines.found(operation));
            } else if (isFailed(operation, ended)) {
                json.writeStringProperty("error", "failed");
            }
            json.writeEndObject();
            json.writeRaw('\n');
            json.flush();
        };
    }

    private static void write(JsonGenerator json, @Nullable Object value) {
        if (value instanceof List<?> pair) {
            json.writeStartArray();
            for (Object item : pair) {
                write(json, item);
            }
            json.writeEndArray();
        } else {
            json.writeString((String) value);
        }
    }

    /** Returns whether this is the completion of a compare-and-set whose comparison failed. */
    private static boolean isMismatch(Entry<Operation, Outcome> operation, boolean ended) {
        Outcome outcome = operation.result();
        return ended && outcome != null && !outcome.applied();
    }

    private static boolean isFailed(Entry<Operation, Outcome> operation, boolean ended) {
        return ended && operation.completion() == History.Completion.FAILED;
    }

    private static void edn(
            Writer writer,
            long index,
            long timeNanos,
            int process,
            boolean ended,
            Entry<Operation, Outcome> operation) {
        String more = isMismatch(operation, ended)
                ? ", :found " + edn(HistoryLines.found(operation))
                : isFailed(operation, ended) ? ", :error :failed" : "";
        try {
            writer.write("{:type :" + HistoryLines.type(operation, ended) + ", :f :"
                    + HistoryLines.function(operation.operation()) + ", :value ["
                    + edn(HistoryLines.key(operation.operation())) + " " + edn(HistoryLines.value(operation, ended))
                    + "], :process " + process + ", :time " + timeNanos + ", :index " + index + more + "}\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String edn(@Nullable Object value) {
        if (value instanceof List<?> pair) {
            return "[" + edn(pair.get(0)) + " " + edn(pair.get(1)) + "]";
        }
        return value == null
                ? "nil"
                : '"'
                        + String.valueOf(value)
                                .replace("\\", "\\\\")
                                .replace("\"", "\\\"")
                                .replace("\n", "\\n")
                                .replace("\r", "\\r")
                        + '"';
    }
}
