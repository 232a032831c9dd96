package dev.lockstep.cli;

import dev.lockstep.node.Internal;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;

/** How the program is started: what a command that it prints begins with, and how its words are quoted. */
@Internal
public sealed interface CommandForm permits MavenForm, ShellForm {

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
}
