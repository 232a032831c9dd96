package dev.lockstep.preset;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits shell commands, environment files and systemd units into words. It executes nothing. */
final class ShellText {

    private static final Pattern UNIT = Pattern.compile("(?m)^\\h*(\\[Service]|ExecStart=|Environment=)");

    /** Matches {@code $X}, {@code $(X)}, and the form in braces, which may have a default. */
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:(\\w+)|\\((\\w+)\\)|\\{(\\w+)(?::?-([^}]*))?})");

    private static final Pattern UNQUOTED = Pattern.compile("(?m)^ETCD_\\w+=[^\\s'\"]\\S*(?<!;)$");

    private ShellText() {}

    /** Returns the words of each statement, without quotes and comments. Lines must end in a line feed only. */
    static List<List<String>> statements(String text) {
        String joined = text.replaceAll("(?m)^\\h*[#;].*\\n?", "")
                .replaceAll(",\\\\\\h*\\n\\h*", ",")
                .replaceAll("\\\\\\h*(\\n|\\z)", "")
                // YAML folds the line break of a continuation into a space
                .replaceAll("\\h\\\\\\h", " ")
                .replaceAll("(?m)^(\\h*(?:export\\h+)?[\\w-]+)\\h+=\\h*", "$1=")
                .replaceAll("(?m)^(\\h*\\w+=)\\h+(?=[^#\\s]+\\h*(#.*)?$)", "$1");
        String commands = UNIT.matcher(joined).find() ? commandsOfUnit(joined) : joined;
        return split(withLiteralValues(commands.replaceAll("(?<!\\S)\\w+=\\(\\s*(-[^()]*)\\)", "$1")) + "\n");
    }

    /** Escapes the punctuation in an environment file's unquoted values, such as passwords. */
    private static String withLiteralValues(String text) {
        return UNQUOTED.matcher(text)
                .replaceAll(line -> Matcher.quoteReplacement(line.group().replaceAll("[;&'\"]", "\\\\$0")));
    }

    /** Returns the environment of a unit, followed by its command. An empty directive discards the earlier ones. */
    private static String commandsOfUnit(String unit) {
        Matcher stray = Pattern.compile("(?m)^\\h*(--[a-z-]+)").matcher(unit);
        if (stray.find()) {
            throw new IllegalArgumentException(
                    "settings must have a backslash at the end of the line before " + stray.group(1));
        }
        return linesOf(unit, "(?=EnvironmentFile=|ETCD_)")
                + linesOf(afterReset(unit, "Environment"), "Environment=")
                + linesOf(afterReset(unit, "ExecStart"), "ExecStart=-?");
    }

    private static String afterReset(String unit, String directive) {
        return unit.replaceFirst("(?ms)\\A.*^\\h*" + directive + "=\\h*$", "");
    }

    private static String linesOf(String unit, String prefix) {
        return Pattern.compile("(?m)^\\h*" + prefix + "(.*)")
                .matcher(unit)
                .results()
                .map(line -> line.group(1) + "\n")
                .collect(joining());
    }

    private static List<List<String>> split(String text) {
        List<List<String>> statements = new ArrayList<>();
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        int at = 0;
        while (at < text.length()) {
            char c = text.charAt(at++);
            if (text.startsWith("&&", at - 1)) {
                c = ';';
                at++;
            }
            if (c == '"' || c == '\'') {
                at = appendQuoted(text, at, c, word);
            } else if (c == '\\') {
                word.append(text.charAt(at++));
            } else if (c == '#' && word.isEmpty()) {
                at = text.indexOf('\n', at);
            } else if (c != ';' && !Character.isWhitespace(c) && !Character.isSpaceChar(c)) {
                word.append(c);
            } else if (!word.isEmpty()) {
                words.add(word.toString());
                word.setLength(0);
            }
            if (c == '\n' || c == ';') {
                statements.add(List.copyOf(words));
                words.clear();
            }
        }
        return statements;
    }

    /** Returns the position after the closing quote. */
    private static int appendQuoted(String text, int from, char quote, StringBuilder word) {
        // the value may be a secret
        String name = word.substring(0, word.indexOf("=") + 1);
        int at = from;
        while (at < text.length() - 1) {
            char c = text.charAt(at++);
            if (c == quote) {
                return at;
            }
            word.append(c == '\\' && quote == '"' ? text.charAt(at++) : c);
        }
        throw new IllegalArgumentException("settings must close the quote in " + name + quote + "...");
    }

    /** Replaces the references to variables that have a value or a default. */
    static String substitute(String word, Map<String, String> variables) {
        return VARIABLE.matcher(word).replaceAll(match -> {
            String name = match.group(match.group(1) != null ? 1 : match.group(2) != null ? 2 : 3);
            return Matcher.quoteReplacement(
                    variables.getOrDefault(name, Objects.requireNonNullElse(match.group(4), match.group())));
        });
    }
}
