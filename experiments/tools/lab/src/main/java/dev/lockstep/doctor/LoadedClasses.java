package dev.lockstep.doctor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The classes that a child JVM has loaded. The JVM logs them itself, so they are known however its run ends. */
public final class LoadedClasses implements AutoCloseable {
    private static final String SOURCE = " source: ";

    private final Path file;

    /** Creates an empty log. */
    public LoadedClasses() {
        try {
            file = Files.createTempFile("lockstep-doctor", ".log");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create a temporary file", e);
        }
        // close() is not reached after Ctrl-C
        file.toFile().deleteOnExit();
    }

    /** Returns the JVM option that writes this log. */
    String option() {
        return "-Xlog:class+load:file=\"" + file + "\":none:filecount=0";
    }

    /**
     * Returns the binary names of the classes.
     *
     * @param excluded the jars whose classes do not count, because a guest may have its own version of them
     */
    public Set<String> names(List<String> excluded) {
        Set<String> sources = new HashSet<>();
        excluded.forEach(jar -> sources.add(Path.of(jar).toFile().toURI().toString()));
        Set<String> names = new HashSet<>();
        try {
            for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
                int end = line.indexOf(SOURCE);
                if (end > 0 && !sources.contains(line.substring(end + SOURCE.length()))) {
                    names.add(line.substring(0, end));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
        return names;
    }

    @Override
    public void close() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove " + file, e);
        }
    }
}
