package dev.lockstep.store;

import dev.lockstep.node.Internal;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Quotes arguments for the platform's shell, so that printed commands can be pasted. */
@Internal
public final class ShellWords {

    /** Words that need no quoting in any shell, at any position in a command. */
    private static final Pattern PLAIN = Pattern.compile("[\\w./+@-][\\w.,:/+@=-]*");

    private static final Pattern PLAIN_ON_WINDOWS = Pattern.compile("[\\w.:/\\\\+@-]+");

    /** A first word that the shell would parse as a variable assignment. */
    private static final Pattern ASSIGNMENT = Pattern.compile("^\\w+\\+?=\\S*");

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]+");

    private ShellWords() {}

    /** Quotes the words and joins them into a command for the current platform. */
    public static String join(List<String> words) {
        return join(words, File.separatorChar == '\\');
    }

    /** Quotes the words and joins them into a command for Windows or for a POSIX shell. */
    public static String join(List<String> words, boolean isWindows) {
        String command = words.stream()
                .map(word -> isWindows ? quotedOnWindows(word) : quoted(word))
                .collect(Collectors.joining(" "));
        return isWindows ? command : ASSIGNMENT.matcher(command).replaceFirst("'$0'");
    }

    private static String quoted(String word) {
        if (CONTROL.matcher(word).find()
                || (ConsoleText.isAsciiLocale() && !ConsoleText.toAscii(word).equals(word))) {
            return escaped(word);
        }
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** Encloses a word in double quotes for a POSIX shell. */
    static String doubleQuoted(String word) {
        // a backslash would prevent history expansion but stay in the word, so ! is single-quoted instead
        String text = word.replaceAll("([\\\\\"$`])", "\\\\$1").replace("!", "\"'!'\"");
        return '"'
                + CONTROL.matcher(text)
                        .replaceAll(found -> Matcher.quoteReplacement('"' + escaped(found.group()) + '"'))
                + '"';
    }

    /** Uses {@code $'...'} quoting, which keeps a command on one line of printable ASCII. */
    private static String escaped(String word) {
        StringBuilder text = new StringBuilder("$'");
        for (byte next : word.getBytes(StandardCharsets.UTF_8)) {
            boolean isLiteral = next >= ' ' && next <= '~' && "\\'!".indexOf(next) < 0;
            text.append(
                    isLiteral
                            ? String.valueOf((char) next)
                            : String.format(Locale.ROOT, "\\%03o", Byte.toUnsignedInt(next)));
        }
        return text.append('\'').toString();
    }

    private static String quotedOnWindows(String word) {
        return PLAIN_ON_WINDOWS.matcher(word).matches()
                ? word
                // backslashes are special only before a quote
                : "\"" + word.replaceAll("(\\\\+)(?=\"|\\z)", "$1$1").replace("\"", "\\\"") + "\"";
    }
}
