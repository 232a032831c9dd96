package dev.lockstep.cli.shared;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Banner;
import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Help.Ansi.Style;

/**
 * The output streams of a command.
 *
 * @param out the stream for results
 * @param err the stream for progress and errors
 * @param isInteractive whether {@code out} is a terminal
 * @param isAnsi whether it is one that interprets escape sequences
 * @param hasColors whether verdicts are coloured
 */
@Internal
public record Terminal(PrintStream out, PrintStream err, boolean isInteractive, boolean isAnsi, boolean hasColors) {

    /** Wraps streams whose terminal, if any, interprets escape sequences but shows no colours. */
    public Terminal(PrintStream out, PrintStream err, boolean isInteractive) {
        this(out, err, isInteractive, isInteractive, false);
    }

    /** Wraps streams that are not connected to a terminal. */
    public Terminal(PrintStream out, PrintStream err) {
        this(out, err, false);
    }

    /** Wraps the streams of a process with these environment variables. {@code NO_COLOR} is that of no-color.org. */
    public static Terminal of(
            PrintStream out, PrintStream err, boolean isInteractive, Map<String, String> environment) {
        boolean isAnsi = isInteractive && supportsAnsi(File.separatorChar == '\\', environment);
        return new Terminal(
                out,
                err,
                isInteractive,
                isAnsi,
                isAnsi && environment.getOrDefault("NO_COLOR", "").isEmpty());
    }

    /** Returns the text of a verdict, in the colour of its tone if there are colours. */
    String colored(Banner verdict) {
        String style = switch (verdict.tone()) {
            case BAD -> Style.on(Style.bold, Style.fg_red);
            case WARNING -> Style.fg_yellow.on();
            case GOOD -> Style.fg_green.on();
            case PLAIN -> "";
        };
        return hasColors && !style.isEmpty() ? style + verdict.text() + Style.reset.on() : verdict.text();
    }

    /** The classic console of Windows prints escape sequences as text. The terminals that replace it set a variable. */
    static boolean supportsAnsi(boolean isWindows, Map<String, String> environment) {
        return !isWindows
                || Stream.of("WT_SESSION", "TERM", "TERM_PROGRAM", "TERMINAL_EMULATOR")
                        .anyMatch(environment::containsKey);
    }

    /**
     * Returns whether the standard output of this process is a terminal. picocli's {@code Ansi.AUTO} denies that if standard input is
     * redirected, and in Git Bash affirms it for a pipe.
     */
    public static boolean isStandardOutputTerminal() {
        try {
            // unlike Console, this also works when standard input is redirected
            String device = Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString();
            return device.startsWith("/dev/pts/") || device.startsWith("/dev/tty");
        } catch (IOException | UnsupportedOperationException notLinux) {
            return isConsole();
        }
    }

    @SuppressWarnings("SystemConsoleNull") // the default provider has no console for redirected streams
    private static boolean isConsole() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }
}
