package dev.lockstep.cli.study;

import dev.lockstep.bench.Baseline;
import dev.lockstep.cli.CommandLines;
import dev.lockstep.cli.CommandSession;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.Suggestions;
import dev.lockstep.history.Document;
import dev.lockstep.history.HistoryStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Where a baseline is kept. */
sealed interface BaselinePlace {

    /** How a name may look; a text that ends like a file is one. */
    Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

    /** What files of baselines end in. */
    String FILE_ENDING = ".json";

    /**
     * The place that somebody names.
     *
     * @throws InvalidInputException if it is neither a name nor a file
     */
    static BaselinePlace of(String text, CommandSession session) {
        if (text.endsWith(FILE_ENDING)) {
            return new InFile(Path.of(text));
        }
        if (!NAME.matcher(text).matches()) {
            throw new InvalidInputException("NAME " + text
                    + " must contain only letters, digits, dots, dashes and underscores, or be a file name"
                    + " ending in "
                    + FILE_ENDING);
        }
        return new NamedBaseline(text, session);
    }

    /**
     * Reads the baseline.
     *
     * @throws InvalidInputException if there is none, or it is damaged or of a newer version
     */
    Baseline read();

    /** Keeps a baseline, in place of the one that is there. */
    void save(Baseline baseline);

    /**
     * Checks before the work that its result can be kept.
     *
     * @throws InvalidInputException if not
     */
    void requireWritable();

    /** What a reader calls the place. */
    String text();

    /** A baseline in a file of its own. */
    record InFile(Path file) implements BaselinePlace {

        @Override
        public Baseline read() {
            return Baseline.read(file);
        }

        @Override
        public void save(Baseline baseline) {
            baseline.write(file);
        }

        @Override
        public void requireWritable() {
            Path folder = file.toAbsolutePath().getParent();
            if (Files.isDirectory(file) || folder == null || !Files.isWritable(folder)) {
                throw new InvalidInputException("FILE " + file + " must be a file in a writable directory");
            }
        }

        @Override
        public String text() {
            return file.toString();
        }
    }

    /** A baseline that is kept in the history under a name. */
    record NamedBaseline(String name, CommandSession session) implements BaselinePlace {

        /** What the history calls such documents. */
        static final String KIND = "baseline";

        @Override
        public Baseline read() {
            try (HistoryStore store = session.openHistory()) {
                Document document = store.find(KIND, name).orElseThrow(() -> unknown(store));
                return Baseline.read("baseline=" + name, document.content());
            }
        }

        @Override
        public void save(Baseline baseline) {
            try (HistoryStore store = session.openHistory()) {
                store.save(KIND, name, LockstepMapper.json().toTree(baseline));
            }
        }

        @Override
        public void requireWritable() {
            session.openHistory().close();
        }

        @Override
        public String text() {
            return name;
        }

        private InvalidInputException unknown(HistoryStore store) {
            List<String> known =
                    store.documents(KIND).stream().map(Document::name).toList();
            return new InvalidInputException(
                    known.isEmpty()
                            ? "baseline=" + name + " is unknown: there are no saved baselines; '"
                                    + CommandLines.mention("baseline save " + name) + "' creates one"
                            : "baseline=" + Suggestions.unknown(name, known));
        }
    }
}
