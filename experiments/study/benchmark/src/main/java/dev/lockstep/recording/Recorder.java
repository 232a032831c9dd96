package dev.lockstep.recording;

import dev.lockstep.data.ExtendedObject;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.store.CommandForm;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.threshold.RunThreshold;
import dev.lockstep.threshold.Thresholds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Records each run of a session as soon as it completes. A recording failure, such as a full disk or a read-only
 * directory, does not affect the run. Instead, one warning at the end reports how many runs were lost and why. Not
 * thread-safe.
 */
public final class Recorder implements SweepSink, AutoCloseable {

    private static final int MAX_FINDINGS = 20;

    private final @Nullable HistoryFiles files;
    private final Consumer<String> warnings;
    private final Set<String> scenarios = new HashSet<>();
    private final Set<String> protocols = new HashSet<>();
    private @Nullable LineSink sink;
    private @Nullable String session;
    private @Nullable Cell latest;
    private @Nullable Described described;
    private List<String> plugIns = List.of();
    private boolean isLatestSaved;
    private int runs;
    private int lost;
    private boolean lacksThresholds;
    private @Nullable String reason;

    /** What all runs of a cell share. */
    private record Described(Cell cell, RunOrigin origin) {}

    /** Returns the session ID, or null if recording is disabled. */
    @Internal
    public @Nullable String session() {
        return session;
    }

    private Recorder(@Nullable HistoryFiles files, Consumer<String> warnings) {
        this.files = files;
        this.warnings = warnings;
    }

    /** Returns a recorder that records nothing. */
    public static Recorder none() {
        return new Recorder(null, warning -> {});
    }

    /**
     * Starts a session.
     *
     * @param warnings receives a warning if anything could not be saved
     */
    public static Recorder begin(HistoryFiles files, SessionPlan plan, Consumer<String> warnings) {
        Instant now = Instant.now();
        String id = SessionId.next(now);
        return begin(files, () -> SpoolFile.create(files.spool(), id), Lines.session(id, plan, now), warnings);
    }

    /** Starts a session that writes to the given sink. */
    static Recorder begin(HistoryFiles files, SinkOpener opener, SessionLine session, Consumer<String> warnings) {
        Recorder recorder = new Recorder(files, warnings);
        recorder.session = session.id();
        recorder.open(opener, session);
        return recorder;
    }

    /** Declares the paths of {@code --with}, before the first run. */
    @Internal
    public Recorder loading(List<String> paths) {
        plugIns = paths.stream()
                .map(path -> Path.of(path).toAbsolutePath().toString())
                .toList();
        return this;
    }

    @Override
    public void completed(SweepRun run) {
        if (files != null) {
            add(run.cell(), run.result());
        }
    }

    /** Returns a sink for the runs of a search, which records each with its outcome under the search's bounds. */
    @Internal
    public SweepSink evaluating(Thresholds bounds) {
        return files == null
                ? this
                : run -> {
                    completed(run);
                    thresholds(bounds.ofUnwatched(run.result()));
                };
    }

    /**
     * Records a simulated run.
     *
     * @param parameters the values assigned in the scenario, by path
     */
    public void add(Scenario scenario, Map<String, String> parameters, RunResult result) {
        if (files != null) {
            add(cellOf(scenario, parameters), result);
        }
    }

    /**
     * Records a run on real threads.
     *
     * @param parameters the values assigned in the scenario, by path
     */
    public void add(Scenario scenario, Map<String, String> parameters, RealResult result) {
        if (files != null) {
            Cell cell = cellOf(scenario, parameters);
            add(cell, Lines.run(runs, cell, result, hasNewProtocol(cell)));
        }
    }

    /** Records the thresholds of the run that was added last. */
    @Internal
    public void thresholds(List<RunThreshold> outcomes) {
        if (isLatestSaved && !outcomes.isEmpty() && !write(Spool.THRESHOLDS, new ThresholdsLine(runs - 1, outcomes))) {
            // with a verdict, the run would appear to have had no thresholds
            lacksThresholds = true;
        }
    }

    /** Records the verdict that the command reports. See {@link VerdictLine}. */
    @Internal
    public void concluded(Verdict verdict, List<String> findings) {
        if (!lacksThresholds) {
            List<String> first = findings.stream()
                    .limit(MAX_FINDINGS)
                    .map(CommandForm.current().withoutLocalPaths())
                    .toList();
            write(Spool.VERDICT, new VerdictLine(verdict.conclusion().name(), first));
        }
    }

    /** Records the page of the command's outcome. It is built only if there is a place for it. */
    @Internal
    public void page(Supplier<JsonNode> page) {
        if (sink != null) {
            write(Spool.PAGE, page.get());
        }
    }

    /**
     * Records how the command ended. A session that is closed without this call counts as aborted.
     *
     * @param fingerprint the combined fingerprint of all runs, or null if there is none
     */
    public void ended(int exitCode, @Nullable String fingerprint) {
        write(Spool.END, new EndLine(text(Instant.now()), exitCode, fingerprint));
    }

    /** Ends the session and warns about anything that could not be saved. */
    @Override
    public void close() {
        if (sink != null) {
            try {
                sink.close();
            } catch (IOException e) {
                note(e);
            }
        }
        if (files != null && reason != null) {
            warnings.accept((lost == 0
                            ? "the end of this session is"
                            : NumberFormats.countedOf(lost, runs, "run") + (runs == 1 ? " is" : " are"))
                    + " not saved in the run database " + files.store() + ": " + reason);
        }
    }

    /** Formats a timestamp for a spool line. */
    static String text(Instant moment) {
        return moment.truncatedTo(ChronoUnit.MICROS).toString();
    }

    private void open(SinkOpener opener, SessionLine session) {
        try {
            LineSink opened = opener.open();
            try {
                opened.append(Spool.line(Spool.SESSION, session));
                sink = opened;
            } catch (IOException e) {
                opened.close();
                throw e;
            }
        } catch (IOException e) {
            note(e);
        }
    }

    private void add(Cell cell, RunResult result) {
        add(cell, Lines.run(runs, cell, result, hasNewProtocol(cell)));
    }

    private RunOrigin originOf(Cell cell) {
        Described known = described;
        if (known == null || !known.cell().equals(cell)) {
            // the hash of a cell that an experiment runs also covers the experiment's parameters
            boolean isPlain =
                    cellOf(cell.scenario(), cell.parameters()).scenarioHash().equals(cell.scenarioHash());
            known = new Described(cell, RunOrigin.of(cell.scenario(), !isPlain, plugIns));
            described = known;
        }
        return known.origin();
    }

    /**
     * Returns the cell of a scenario, caching the last one. Consecutive runs usually share a scenario, and comparing is
     * cheaper than hashing.
     */
    private Cell cellOf(Scenario scenario, Map<String, String> parameters) {
        Cell known = latest;
        if (known == null
                || !known.scenario().equals(scenario)
                || !known.parameters().equals(parameters)) {
            known = Cell.of(0, parameters, scenario);
            latest = known;
        }
        return known;
    }

    private boolean hasNewProtocol(Cell cell) {
        return !protocols.contains(cell.scenario().protocol());
    }

    private void add(Cell cell, RunLine run) {
        runs++;
        isLatestSaved = false;
        String hash = cell.scenarioHash();
        if (!scenarios.contains(hash)) {
            boolean isWritten =
                    write(Spool.SCENARIO, new ScenarioLine(hash, JsonNodeFactory.instance.pojoNode(cell.scenario())));
            if (!isWritten) {
                lost++;
                return;
            }
            scenarios.add(hash);
        }
        if (write(Spool.RUN, new ExtendedObject(run, Spool.ORIGIN, originOf(cell)))) {
            isLatestSaved = true;
            protocols.add(run.protocol());
        } else {
            lost++;
        }
    }

    private boolean write(String kind, Object line) {
        if (sink == null) {
            return false;
        }
        try {
            sink.append(Spool.line(kind, line));
            return true;
        } catch (IOException e) {
            note(e);
            return false;
        }
    }

    private void note(IOException e) {
        if (reason == null) {
            reason = IoErrors.of(e);
        }
    }

    /** Opens the destination of a session's lines. */
    @FunctionalInterface
    interface SinkOpener {

        LineSink open() throws IOException;
    }

    /**
     * The spool file of a session. While the session is active, the file name ends in {@code .running} and the process
     * holds a lock on the file, so a reader that acquires the lock knows that the writer has died. Closing renames the
     * file to {@code .ended}.
     *
     * <p>Each line is passed to the operating system in one unbuffered write, so it survives if the process is killed.
     * A partial line on a full disk is truncated.
     */
    private static final class SpoolFile implements LineSink {

        private final Path running;
        private final Path ended;
        private final FileChannel channel;

        private SpoolFile(Path running, Path ended, FileChannel channel) {
            this.running = running;
            this.ended = ended;
            this.channel = channel;
        }

        /** Creates the file of a session, and its directory if necessary. */
        static SpoolFile create(Path directory, String session) throws IOException {
            Files.createDirectories(directory);
            Path running = directory.resolve(Spool.runningName(session));
            FileChannel channel = FileChannel.open(running, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            try {
                // Released when the channel closes. Readers ignore empty files, so none can take the lock first.
                channel.lock(Spool.LOCKED_BYTE, 1, false);
            } catch (IOException e) {
                channel.close();
                Files.deleteIfExists(running);
                throw e;
            }
            return new SpoolFile(running, directory.resolve(Spool.endedName(session)), channel);
        }

        @Override
        public void append(String line) throws IOException {
            long end = channel.position();
            ByteBuffer bytes = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8));
            try {
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
            } catch (IOException e) {
                channel.truncate(end);
                throw e;
            }
        }

        @Override
        public void close() throws IOException {
            try (channel) {
                if (channel.size() == 0) {
                    Files.delete(running);
                } else {
                    Files.move(running, ended, StandardCopyOption.ATOMIC_MOVE);
                }
            }
        }
    }
}
