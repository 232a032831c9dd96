package dev.lockstep.cli.study;

import dev.lockstep.bench.SavedBaseline;
import dev.lockstep.cli.shared.CommandLines;
import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Suggestions;
import dev.lockstep.history.Document;
import dev.lockstep.history.HistoryStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The location of a baseline: a file, or a name in the run database. */
sealed interface BaselineLocation {

    /** The syntax of a baseline name. An argument that ends in {@code .json} is a file instead. */
    Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

    /** The extension of baseline files. */
    String FILE_ENDING = ".json";

    /**
     * Parses a command-line argument.
     *
     * @throws InvalidInputException if it is neither a valid name nor a {@code .json} file name
     */
    static BaselineLocation of(String text, CommandSession session) {
        if (text.endsWith(FILE_ENDING)) {
            return new InFile(Path.of(text));
        }
        if (!NAME.matcher(text).matches()) {
            throw new InvalidInputException("NAME " + text
                    + " must contain only letters, digits, dots, dashes and underscores, or be a file name"
                    + " ending in "
                    + FILE_ENDING);
        }
        if (session.historyFiles().isEmpty()) {
            throw new InvalidInputException("history=none must be a file: the baseline " + text
                    + " requires a run database; to use a file instead, name it " + text + FILE_ENDING);
        }
        return new NamedBaseline(text, session);
    }

    /**
     * Reads the baseline.
     *
     * @throws InvalidInputException if it is missing, corrupted or from a newer version
     */
    SavedBaseline read();

    /** Saves a baseline, replacing any existing one. */
    void save(SavedBaseline baseline);

    /**
     * Checks that a baseline can be saved, before any work is done.
     *
     * @throws InvalidInputException if the location is not writable, or holds something else
     */
    void requireWritable();

    /** Returns the name or path, for messages. */
    String text();

    /** Returns the file, or null in the run database. */
    default @Nullable Path file() {
        return null;
    }

    /** A baseline stored in its own file. */
    record InFile(Path file) implements BaselineLocation {

        @Override
        public SavedBaseline read() {
            return SavedBaseline.read(file);
        }

        @Override
        public void save(SavedBaseline baseline) {
            baseline.write(file);
        }

        @Override
        public void requireWritable() {
            Path folder = file.toAbsolutePath().getParent();
            if (Files.isDirectory(file) || folder == null || !Files.isWritable(folder)) {
                throw new InvalidInputException("FILE " + file + " must be a file in a writable directory");
            }
            SavedBaseline.requireReplaceable(file);
        }

        @Override
        public String text() {
            return file.toString();
        }
    }

    /** A baseline stored by name in the run database. */
    record NamedBaseline(String name, CommandSession session) implements BaselineLocation {

        /** The document kind of baselines in the run database. */
        static final String KIND = "baseline";

        @Override
        public SavedBaseline read() {
            try (HistoryStore store = session.openHistory()) {
                Document document = store.find(KIND, name).orElseThrow(() -> unknown(store));
                return SavedBaseline.read("baseline=" + name, document.content());
            }
        }

        @Override
        public void save(SavedBaseline baseline) {
            try (HistoryStore store = session.openHistory()) {
                store.save(KIND, name, baseline.toJson());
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
