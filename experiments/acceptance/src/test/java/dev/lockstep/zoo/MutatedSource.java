package dev.lockstep.zoo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The sources of a mutant: those classes of the checkout that it changes. */
final class MutatedSource {

    private static final Path PLACE = Path.of("protocols", "src", "main", "java", "dev", "lockstep");

    private MutatedSource() {}

    /**
     * The changed classes, by their names.
     *
     * @throws IllegalStateException if a text that is to be replaced does not stand exactly once in its class
     */
    static Map<String, String> of(Mutant mutant) {
        Map<String, String> sources = new TreeMap<>();
        for (Mutant.Edit edit : mutant.edits()) {
            sources.merge(
                    edit.in(), changed(mutant, edit, read(edit.in())), (first, unused) -> changed(mutant, edit, first));
        }
        return sources;
    }

    private static String changed(Mutant mutant, Mutant.Edit edit, String source) {
        long places = occurrences(edit.replace(), source);
        if (places != 1) {
            throw new IllegalStateException("mutant " + mutant.name() + " is out of date: in " + edit.in()
                    + " this must stand once, and stands " + places + " times: " + edit.replace());
        }
        return pattern(edit.replace()).matcher(source).replaceFirst(Matcher.quoteReplacement(edit.by()));
    }

    /** How often a text occurs in a source, ignoring line breaks and indentation. */
    static long occurrences(String text, String source) {
        return pattern(text).matcher(source).results().count();
    }

    private static Pattern pattern(String text) {
        return Pattern.compile(
                Arrays.stream(text.strip().split("\\s+")).map(Pattern::quote).collect(Collectors.joining("\\s+")));
    }

    /** The directory of the protocols' packages. */
    static Path root() {
        return Files.exists(PLACE) ? PLACE : Path.of("../..").resolve(PLACE);
    }

    /** The source of a class such as {@code raft/Election}. */
    static String read(String name) {
        try {
            return Files.readString(root().resolve(name + ".java"));
        } catch (IOException e) {
            throw new UncheckedIOException("the zoo needs the sources of the protocols", e);
        }
    }
}
