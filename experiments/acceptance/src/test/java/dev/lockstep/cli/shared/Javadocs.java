package dev.lockstep.cli.shared;

import dev.lockstep.manual.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the Javadoc of the main sources as sentences, with code in backquotes. */
final class Javadocs {

    /**
     * A check, or one rule of a check.
     *
     * @param kind such as "check of raft" or "rule of progress"
     */
    record Check(String name, String kind, String description) {}

    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*\\*(.*?)\\*/");
    private static final String ANNOTATIONS = "(?:\\s*@[\\w.]+(?:\\([^)]*\\))?)*\\s*";
    private static final String CODE = "(?:[^{}]|\\{(?:[^{}]|\\{[^{}]*})*})++";
    private static final Pattern INLINE_TAG = Pattern.compile("\\{@(\\w+) (" + CODE + ")}");

    private static final Pattern DECLARED_CHECK = Pattern.compile("The `([a-z-]+)` (check|rule of [^:]+): (.*)");
    private static final Pattern CHECK_CLASS = Pattern.compile("(extends|implements) [\\w, <>]*(Invariant|Check)\\b");
    private static final Pattern CHECK_NAME =
            Pattern.compile("(?:String name\\(\\) \\{\\s*return|String NAME =|super\\()\\s*\"([a-z-]+)\"");
    private static final Pattern OWNER =
            Pattern.compile("dev\\.lockstep\\.(raft|pbft|gossip(?:\\.[a-z]+)?|bft|replication|server)\\.");

    /** The source of each top-level class, by name. */
    private final SortedMap<String, String> sources = new TreeMap<>();

    Javadocs() {
        Checkout.modules().forEach(module -> addSources(module.resolve("src/main/java")));
    }

    private void addSources(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            files.filter(file -> file.toString().endsWith(".java")).forEach(file -> {
                String path = directory.relativize(file).toString();
                sources.put(path.replaceFirst("\\.java$", "").replaceAll("[/\\\\]", "."), read(file));
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the first paragraph on a type, or the text on one of its components or constants.
     *
     * @param name a binary class name, optionally with {@code #} and the member
     */
    @Nullable
    String describe(String name) {
        String[] parts = name.split("#", 2);
        String source = sources.getOrDefault(parts[0].replaceFirst("\\$.*", ""), "");
        String type = "(?:\\w+ )*(?:record|enum|class) " + parts[0].replaceFirst(".*[.$]", "") + "\\b";
        if (parts.length == 1) {
            return commentsBefore(type, source)
                    .findFirst()
                    .map(comment -> sentence(paragraphs(comment).get(0)))
                    .orElse(null);
        }
        String body = source.substring(Pattern.compile(type)
                .matcher(source)
                .results()
                .mapToInt(MatchResult::end)
                .findFirst()
                .orElse(0));
        String tag = "@param " + parts[1] + " ";
        Stream<String> texts = Character.isUpperCase(parts[1].charAt(0))
                ? commentsBefore(parts[1] + "\\b", body)
                        .map(comment -> paragraphs(comment).get(0))
                : commentsBefore(type, source)
                        .flatMap(comment -> paragraphs(comment).stream())
                        .filter(paragraph -> paragraph.startsWith(tag))
                        .map(paragraph -> paragraph.substring(tag.length()));
        return texts.findFirst().map(Javadocs::sentence).orElse(null);
    }

    /**
     * Returns the checks. A paragraph declares one if it begins "The {@code name} check:", or "The {@code name} rule of
     * ...:". Any other invariant with a fixed name is described by the first paragraph on its class.
     */
    List<Check> checks() {
        Map<String, Check> checks = new TreeMap<>();
        sources.forEach((type, source) -> {
            if (source.contains("The {@code ")) {
                COMMENT.matcher(source)
                        .results()
                        .flatMap(comment -> paragraphs(comment.group(1)).stream())
                        .flatMap(paragraph -> DECLARED_CHECK.matcher(paragraph).results())
                        .map(found -> new Check(
                                found.group(1),
                                found.group(2).equals("check")
                                        ? kindOf(type)
                                        : found.group(2).replace("`", ""),
                                sentence(found.group(3))))
                        .forEach(check -> checks.put(check.name() + " " + check.kind(), check));
            }
            Matcher name = CHECK_NAME.matcher(source);
            if (source.contains("Invariant")
                    && name.find()
                    && CHECK_CLASS.matcher(source).find()) {
                checks.putIfAbsent(
                        name.group(1) + " " + kindOf(type),
                        new Check(name.group(1), kindOf(type), String.valueOf(describe(type))));
            }
        });
        return List.copyOf(checks.values());
    }

    private static String kindOf(String type) {
        Matcher owner = OWNER.matcher(type);
        return owner.lookingAt()
                ? "check of " + owner.group(1).replace("gossip.", "").replace("antientropy", "anti-entropy")
                : "check";
    }

    private static Stream<String> commentsBefore(String declaration, String source) {
        Matcher following = Pattern.compile(ANNOTATIONS + declaration).matcher(source);
        return COMMENT.matcher(source)
                .results()
                .filter(comment ->
                        following.region(comment.end(), source.length()).lookingAt())
                .map(comment -> comment.group(1));
    }

    /** Splits a comment into its paragraphs and block tags, as plain text. A list stays with its paragraph. */
    private static List<String> paragraphs(String comment) {
        List<String> paragraphs = new ArrayList<>();
        for (String part : comment.replaceAll("\\R\\s*\\*", "\n").split("<p>|\n\\s*(?=@)", -1)) {
            String text = part.replaceAll("</?(ul|ol|li|em)>", "")
                    .replaceAll("\\s+", " ")
                    .strip();
            paragraphs.add(INLINE_TAG.matcher(text).replaceAll(tag -> Matcher.quoteReplacement(plain(tag))));
        }
        return paragraphs;
    }

    private static String plain(MatchResult tag) {
        if (tag.group(1).equals("code")) {
            return "`" + tag.group(2) + "`";
        }
        String[] link = tag.group(2).split(" ", 2);
        return link.length > 1
                ? link[1]
                : "`"
                        + link[0].replaceFirst("^([a-z]+\\.)+|^#|^\\w+#(?=[A-Z])", "")
                                .replace('#', '.') + "`";
    }

    private static String sentence(String text) {
        // etcd is written in lower case everywhere
        String start = text.startsWith("etcd") ? "e" : text.substring(0, 1).toUpperCase(Locale.ROOT);
        return start + text.substring(1) + (text.endsWith(".") ? "" : ".");
    }
}
