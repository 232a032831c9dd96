package dev.lockstep.cli;

import dev.lockstep.node.Internal;
import dev.lockstep.store.ShellWords;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How the program is started: what a command that it prints begins with, and how its words are quoted. */
@Internal
public sealed interface CommandForm {

    /** The system property in which a launcher says how it was called, as typed: {@code ./lockstep}. */
    String PROPERTY = "lockstep.command";

    /** The form in which this process was started. Whoever says nothing of it is taken for Maven. */
    static CommandForm current() {
        String launcher = System.getProperty(PROPERTY, "");
        if (!launcher.isBlank()) {
            return ShellForm.of(launcher);
        }
        // with java -jar, the class path is the jar, as typed
        String jar = System.getProperty("java.class.path", "");
        return jar.endsWith(".jar") && isOurs(jar)
                ? ShellForm.of("java", "-jar", jar)
                : new MavenForm("compile exec:java");
    }

    /** Whether this class comes from the jar: test runners start with a jar of their own. */
    private static boolean isOurs(String jar) {
        CodeSource source = CommandForm.class.getProtectionDomain().getCodeSource();
        try {
            return source != null
                    && Files.isSameFile(Path.of(source.getLocation().toURI()), Path.of(jar));
        } catch (IOException | URISyntaxException | InvalidPathException e) {
            return false;
        }
    }

    /** The whole command of these words. */
    String command(List<String> words);

    /** What a sentence calls the program. */
    String program();

    /**
     * Started by a program of its own.
     *
     * @param start the words that a command begins with, before they are quoted
     */
    record ShellForm(List<String> start) implements CommandForm {

        static ShellForm of(String... start) {
            return new ShellForm(List.of(start));
        }

        @Override
        public String command(List<String> words) {
            return ShellWords.join(Stream.concat(start.stream(), words.stream()).toList());
        }

        @Override
        public String program() {
            return command(List.of());
        }
    }

    /**
     * Started by Maven, from the folder of the project. A protocol of somebody else in {@code -Dprotocol.jar}, which Maven makes
     * a system property, is named again.
     *
     * @param goals what Maven is to do, up to starting the program
     */
    record MavenForm(String goals) implements CommandForm {

        private static final Pattern PLAIN = Pattern.compile("[\\w.,:;=+*/@%{}\\[\\]-]+");

        @Override
        public String command(List<String> words) {
            String jar = System.getProperty(AddedProtocols.PROPERTY);
            String protocol = jar == null ? "" : " \"-D" + AddedProtocols.PROPERTY + "=" + escaped(jar) + "\"";
            return "mvn -q -pl experiments -am " + goals + protocol + " -Dexec.args=\""
                    + words.stream().map(MavenForm::quoted).collect(Collectors.joining(" ")) + "\"";
        }

        @Override
        public String program() {
            return "lockstep";
        }

        /** A word as both the shell, inside double quotes, and Maven, which splits at blanks outside of quotes, take it. */
        private static String quoted(String word) {
            if (PLAIN.matcher(word).matches()) {
                return word;
            }
            String quote = word.contains("'") ? "\"" : "'";
            return escaped(quote + word + quote);
        }

        private static String escaped(String text) {
            return text.replaceAll("([\\\\\"$`])", "\\\\$1");
        }
    }
}
