package dev.lockstep.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A page in Markdown: the README, or one of the manual. */
record Page(Path file, List<String> lines) {

    private static final Path ROOT = Path.of("../..");
    private static final String FENCE = "```";
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
    private static final Pattern CODE = Pattern.compile("(?<!`)`([^`]+)`(?!`)");

    /** A fenced block: the word behind its first fence, and its lines. */
    record Block(String language, List<String> lines) {}

    /** The README and the pages of the manual. */
    static List<Page> all() {
        try (Stream<Path> manual = Files.walk(ROOT.resolve("docs"))) {
            return Stream.concat(
                            Stream.of(ROOT.resolve("README.md")),
                            manual.filter(file -> file.toString().endsWith(".md"))
                                    .sorted())
                    .map(Page::read)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Page read(Path file) {
        try {
            return new Page(file, Files.readAllLines(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String name() {
        return ROOT.relativize(file).toString();
    }

    /** The fenced blocks, in order. */
    List<Block> blocks() {
        List<Block> blocks = new ArrayList<>();
        Block open = null;
        for (String line : lines) {
            if (!line.startsWith(FENCE)) {
                if (open != null) {
                    open.lines.add(line);
                }
            } else if (open == null) {
                open = new Block(line.substring(FENCE.length()), new ArrayList<>());
            } else {
                blocks.add(open);
                open = null;
            }
        }
        return blocks;
    }

    /** Lines outside of fenced blocks. */
    List<String> prose() {
        List<String> prose = new ArrayList<>();
        boolean isFenced = false;
        for (String line : lines) {
            if (line.startsWith(FENCE)) {
                isFenced = !isFenced;
            } else if (!isFenced) {
                prose.add(line);
            }
        }
        return prose;
    }

    /** What stands between backquotes in the prose. */
    List<String> code() {
        return found(CODE);
    }

    /** Where links of the prose lead. */
    List<String> links() {
        return found(LINK);
    }

    /** The names by which links reach the headings, as GitHub makes them. */
    List<String> anchors() {
        return prose().stream()
                .filter(line -> line.matches("#+ .*"))
                .map(line -> line.replaceFirst("#+ ", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private List<String> found(Pattern pattern) {
        return pattern.matcher(String.join(" ", prose()))
                .results()
                .map((MatchResult found) -> found.group(1))
                .toList();
    }

    @Override
    public String toString() {
        return name();
    }
}
