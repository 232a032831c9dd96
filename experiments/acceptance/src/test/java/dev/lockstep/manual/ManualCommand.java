package dev.lockstep.manual;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command line that stands in a fenced block of the manual.
 *
 * @param page where
 * @param text the line, without the name of the program
 * @param sample what the manual shows of its output, empty if nothing
 */
public record ManualCommand(String page, String text, List<String> sample) {

    private static final Pattern IN_CHECKOUT = Pattern.compile("\\./lockstep (.*)");

    /** The README also has commands for a project. Those of the guide run in real projects, by {@code .ci/guide}. */
    private static final Pattern IN_README =
            Pattern.compile("(?:(?:\\./)?lockstep (?!init )|mvn -q compile exec:java \"-Dexec\\.args=)([^\"]*)\"?");

    private static final Pattern COMMAND = Pattern.compile("^((\\./)?lockstep|mvn) ");

    /** A word of a shell: pieces in quotes or without. */
    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"(?:\\\\.|[^\"])*\"|[^\\s'\"])+");

    private static final Pattern PIECE = Pattern.compile("'([^']*)'|\"((?:\\\\.|[^\"])*)\"|([^\\s'\"]+)");

    /** The commands of a page. A block without a language that follows the one of a command shows its output. */
    static List<ManualCommand> of(Page page) {
        List<ManualCommand> commands = new ArrayList<>();
        List<Page.Block> blocks = page.blocks();
        Pattern form = page.file().equals(Path.of("../../README.md")) ? IN_README : IN_CHECKOUT;
        for (int i = 0; i < blocks.size(); i++) {
            List<String> lines = blocks.get(i).lines().stream()
                    .map(form::matcher)
                    .filter(Matcher::matches)
                    .map(command -> command.group(1))
                    .toList();
            for (int line = 0; line < lines.size(); line++) {
                boolean isLast = line == lines.size() - 1;
                commands.add(
                        new ManualCommand(page.name(), lines.get(line), isLast ? sampleBehind(blocks, i) : List.of()));
            }
        }
        return commands;
    }

    private static List<String> sampleBehind(List<Page.Block> blocks, int block) {
        if (block + 1 == blocks.size()) {
            return List.of();
        }
        Page.Block next = blocks.get(block + 1);
        boolean isOutput = next.language().isEmpty() && next.lines().stream().noneMatch(COMMAND.asPredicate());
        return isOutput ? next.lines() : List.of();
    }

    /** The words of a line, as a shell makes them. */
    public static List<String> words(String line) {
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(line);
        while (word.find()) {
            StringBuilder text = new StringBuilder();
            Matcher piece = PIECE.matcher(word.group());
            while (piece.find()) {
                if (piece.group(2) != null) {
                    text.append(piece.group(2).replaceAll("\\\\(.)", "$1"));
                } else {
                    text.append(piece.group(1) == null ? piece.group(3) : piece.group(1));
                }
            }
            words.add(text.toString());
        }
        return words;
    }

    @Override
    public String toString() {
        return page + ": " + text;
    }
}
