package dev.lockstep.calibration.input;

import dev.lockstep.calibration.input.Command.Tool;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Divides a transcript into commands and their output. Prompts vary, so it looks for the names of the programs. */
final class CommandScanner {

    private static final Pattern PROMPT = Pattern.compile("^(?:(?:\\S*|\\[[^]]*])\\$|(?:\\S+:\\S+|\\[[^]]*])#) ");
    private static final Pattern CONTINUATION = Pattern.compile("^--[a-z]");
    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*+\"|'[^']*+'|[^ \"';|]++)++|[;|]");
    private static final Pattern END = Pattern.compile("[;|]|&&|[12&]?>.*|<|#.*");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?<!\\S)([A-Za-z_]\\w*+)=(\"[^\"]*\"|'[^']*'|[^ ;]*)");
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\w+|\\{\\w+})");
    private static final Pattern ANNOTATION =
            Pattern.compile("(?i)(?<![\\w.-]|-p )(members|target|value_bytes|use(?= ?=|: ?held)) ?[=:] ?([^ ,;]+)");

    private static final int MAX_VARIABLE_LENGTH = 10_000;

    private final List<Command> commands = new ArrayList<>();
    private final Map<String, String> variables = new LinkedHashMap<>();
    private final Map<String, String> annotations = new LinkedHashMap<>();

    private CommandScanner() {}

    /** Returns the commands. The first is a placeholder for any output that precedes the others. */
    static List<Command> scan(List<Line> lines) {
        CommandScanner scanner = new CommandScanner();
        scanner.start(lines.get(0), Tool.OTHER, "");
        int next = 0;
        while (next < lines.size()) {
            Line first = lines.get(next++);
            StringBuilder text = new StringBuilder(first.text());
            while (next < lines.size()) {
                if (lines.get(next - 1).text().endsWith("\\") && !text.isEmpty()) {
                    text.setLength(text.length() - 1);
                } else if (!lines.get(next).has(CONTINUATION)) {
                    break;
                }
                text.append(lines.get(next).has(CONTINUATION) ? " " : "");
                text.append(lines.get(next++).text());
            }
            scanner.read(new Line(first.source(), text.toString()));
        }
        return scanner.commands;
    }

    private void read(Line line) {
        String text = line.text();
        String typed = PROMPT.matcher(text).replaceFirst("");
        if (typed.contains("#")) {
            ANNOTATION
                    .matcher(typed.substring(typed.indexOf('#')))
                    .results()
                    .forEach(match -> annotations.put(match.group(1).toLowerCase(Locale.ROOT), match.group(2)));
        }
        int before = commands.size();
        for (String statement : text.split("; |&& ", -1)) {
            readStatement(line, statement);
        }
        if (commands.size() > before) {
            return;
        }
        if (line.has(PROMPT)) {
            start(line, Tool.OTHER, "");
            return;
        }
        if (line.has(YcsbReport.ECHO) && !awaitsYcsbReport()) {
            start(line, Tool.YCSB, "");
        }
        commands.getLast().output().add(line);
    }

    /** Returns whether the last block of YCSB commands has fewer reports than commands so far. */
    private boolean awaitsYcsbReport() {
        int last = commands.size() - 1;
        int before = last;
        while (commands.get(before).tool() == Tool.YCSB
                && (before == last || !commands.get(before).hasOutput())) {
            before--;
        }
        return commands.get(last).output().stream()
                        .filter(line -> line.has(YcsbSummary.START))
                        .count()
                < last - before;
    }

    private void readStatement(Line line, String statement) {
        for (Tool tool : Tool.values()) {
            Matcher program = tool.program.matcher(statement);
            if (program.find()) {
                start(line, tool, statement.substring(program.end()));
                return;
            }
        }
        ASSIGNMENT.matcher(statement).results().forEach(match -> {
            String value = unquoted(expanded(match.group(2)));
            if (value.length() > MAX_VARIABLE_LENGTH || value.contains("$(") || value.contains("`")) {
                variables.remove(match.group(1));
            } else {
                variables.put(match.group(1), value);
            }
        });
    }

    private void start(Line line, Tool tool, String arguments) {
        List<String> words = WORD.matcher(expanded(arguments))
                .results()
                .map(MatchResult::group)
                .takeWhile(word -> !END.matcher(word).matches())
                .map(CommandScanner::unquoted)
                .toList();
        commands.add(new Command(line, tool, words, new LinkedHashMap<>(annotations), new ArrayList<>()));
        if (tool == Tool.BENCHMARK || tool == Tool.YCSB || words.contains("perf")) {
            annotations.keySet().retainAll(List.of("members"));
        }
    }

    private String expanded(String text) {
        return VARIABLE.matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(
                        variables.getOrDefault(match.group().replaceAll("\\W", ""), match.group())));
    }

    private static String unquoted(String word) {
        return word.replaceAll("[\"']", "");
    }
}
