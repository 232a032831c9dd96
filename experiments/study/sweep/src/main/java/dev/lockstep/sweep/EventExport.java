package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.measure.recording.RecordedRequest;
import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.metric.Request;
import dev.lockstep.metric.Sent;
import dev.lockstep.metric.Split;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.RecordClass;
import dev.lockstep.store.AtomicFiles;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Streams the events of one type from any number of runs to a CSV file, which gets its name only when it is complete. Each run writes
 * a hidden {@link Part} next to the file, so runs may execute in parallel. Closing deletes the parts.
 */
@Internal
public final class EventExport implements AutoCloseable {
    private final Path file;
    private final Class<? extends ProtocolEvent> type;
    private final RecordClass components;
    private final Split split;
    private final List<String> parameters;
    private final PartDirectory directory;
    private final List<Part> parts = new ArrayList<>();
    private final List<Part> added = new ArrayList<>();
    private volatile boolean hasFailed;

    /**
     * Begins an export.
     *
     * @param type a record class
     * @param split only its start and end apply
     * @param parameters the columns that identify a cell
     * @throws InvalidInputException if the file cannot be written
     */
    public EventExport(Path file, Class<? extends ProtocolEvent> type, Split split, List<String> parameters) {
        this.file = file;
        this.type = type;
        this.components = RecordClass.of(type);
        this.split = split;
        this.parameters = List.copyOf(parameters);
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new InvalidInputException("file=" + file + " must be a regular file");
        }
        try {
            directory = PartDirectory.of(file);
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Returns the recorder for one run of a cell. Any thread may call this. */
    public synchronized Part part(Map<String, String> cell) {
        Part part = new Part(directory.part(parts.size()), cell);
        parts.add(part);
        return part;
    }

    /**
     * Makes the rows of a run that has ended the next ones of the file.
     *
     * @throws InvalidInputException if they could not be written. The other parts are then deleted, to free the disk for other files
     */
    public synchronized void add(Part part) {
        IOException failure = part.failure;
        if (failure != null) {
            hasFailed = true;
            added.forEach(Part::discardQuietly);
            throw unwritable(failure);
        }
        if (!part.hasEnded) {
            throw new IllegalStateException("the exported run has not ended");
        }
        added.add(part);
    }

    /** Writes the file from the parts that were added, and returns the number of its rows. */
    public synchronized long complete() {
        AtomicFiles.write(file, channel -> {
            RowFile.writeFully(channel, CsvFile.line(header()));
            for (Part part : added) {
                Files.copy(part.path, Channels.newOutputStream(channel));
                Files.delete(part.path);
            }
        });
        return added.stream().mapToLong(part -> part.count).sum();
    }

    private List<String> header() {
        List<String> header = new ArrayList<>(parameters);
        header.addAll(List.of("seed", "seconds", "node"));
        components
                .components()
                .forEach(component ->
                        header.add((header.contains(component.getName()) ? "event." : "") + component.getName()));
        return header;
    }

    @Override
    public synchronized void close() {
        try (directory) {
            for (Part part : parts) {
                part.discard();
            }
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    private InvalidInputException unwritable(IOException cause) {
        return new InvalidInputException("file=" + file + " cannot be written: " + AtomicFiles.reason(cause), cause);
    }

    private record Output(OutputStream stream, Writer writer, CsvRows rows, RunRecorder.Start run) {}

    /** The rows of one run. */
    public final class Part implements RunRecorder {
        private final Path path;
        private final List<String> cell;
        private volatile @Nullable Output output;
        private long count;
        private boolean hasEnded;
        /** Kept for {@link #add}: thrown in the run, it would cost the verdict and every other file. */
        private volatile @Nullable IOException failure;

        private Part(Path path, Map<String, String> cell) {
            this.path = path;
            this.cell =
                    parameters.stream().map(name -> cell.getOrDefault(name, "")).toList();
        }

        @Override
        public boolean needsEvents() {
            return type != Request.class && type != Sent.class;
        }

        @Override
        public boolean needsMessages() {
            return type == Sent.class;
        }

        @Override
        public boolean readsOnlyTraffic() {
            return !needsEvents();
        }

        @Override
        public void begin(Start start) {
            if (hasFailed) {
                return;
            }
            try {
                path.toFile().deleteOnExit();
                OutputStream stream = Files.newOutputStream(path);
                Writer writer = new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8));
                output = new Output(stream, writer, new CsvRows(writer), start);
            } catch (IOException e) {
                fail(e);
            }
        }

        @Override
        public void request(RecordedRequest request) {
            if (type == Request.class) {
                event(request.startNanos(), request.node(), Request.of(request));
            }
        }

        @Override
        public void sent(long timeNanos, int node, int to, Message message) {
            if (needsMessages()) {
                event(timeNanos, node, Sent.of(to, message));
            }
        }

        @Override
        public void event(long timeNanos, int node, ProtocolEvent event) {
            Output out = output;
            if (out == null || !type.isInstance(event) || !split.contains(timeNanos, out.run.endNanos())) {
                return;
            }
            cell.forEach(out.rows::add);
            out.rows.add(out.run.seed()).add(timeNanos / 1e9).add(node);
            for (Object value : components.values(event)) {
                out.rows.add(value);
            }
            try {
                out.rows.endRow();
                count++;
            } catch (IOException e) {
                fail(e);
            }
        }

        @Override
        public void end(long endNanos, long windowFromNanos) {
            Output out = output;
            try {
                if (out != null) {
                    out.rows.flush();
                    out.writer.close();
                }
            } catch (IOException e) {
                fail(e);
            }
            output = null;
            hasEnded = true;
        }

        private void fail(IOException cause) {
            failure = cause;
            discardQuietly();
            output = null;
        }

        private void discardQuietly() {
            try {
                discard();
            } catch (IOException e) {
                // closing the export tries again
            }
        }

        /** Does not flush, which would fail again on a full disk. */
        private void discard() throws IOException {
            Output out = output;
            if (out != null) {
                out.stream.close();
            }
            Files.deleteIfExists(path);
        }
    }
}
