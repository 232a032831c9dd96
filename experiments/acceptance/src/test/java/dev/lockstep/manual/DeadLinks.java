package dev.lockstep.manual;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Finds references to missing files and headings: the links in Markdown and notebooks, and paths into the manual elsewhere. */
final class DeadLinks {

    /** Build output, the state of tools, test code and the files of earlier releases. */
    private static final Pattern SKIPPED = Pattern.compile(
            "(^|/)(target|lockstep-out|src/test/java|resources/released|\\.(?!ci$|github$|mvn$)[^/]+)$");

    private static final Pattern SOURCE =
            Pattern.compile("[^.]+|.+\\.(java|template|xml|ya?ml|toml|properties|txt|html|js|py|sh|cmd|slurm)");
    private static final Pattern URL_OR_PATH =
            Pattern.compile("https?://[^\\s\"]+|(?<![\\w-])(docs/[\\w./-]*\\w(?:#[\\w-]+)?)");

    /** This page is at the root of the zip, next to the manual and to the directory of licences. */
    private static final String ZIP_README = "experiments/distribution/src/main/zip/README.md";

    private final Path root;
    private final Map<Path, List<String>> anchors = new HashMap<>();
    private final List<String> dead = new ArrayList<>();

    private DeadLinks(Path root) {
        this.root = root;
    }

    /** The dead references in a source tree, each as {@code file: reference}. */
    static List<String> in(Path root) throws IOException {
        DeadLinks links = new DeadLinks(root);
        links.visit(root);
        return links.dead;
    }

    private void visit(Path file) throws IOException {
        String name = root.relativize(file).toString().replace('\\', '/');
        if (SKIPPED.matcher(name).find()) {
            return;
        }
        if (Files.isDirectory(file)) {
            try (Stream<Path> children = Files.list(file)) {
                for (Path child : children.sorted().toList()) {
                    visit(child);
                }
            }
        } else {
            deadIn(file, name).forEach(reference -> dead.add(name + ": " + reference));
        }
    }

    private Stream<String> deadIn(Path file, String name) throws IOException {
        if (name.equals(ZIP_README)) {
            return deadLinks(Page.read(file), root).filter(link -> !exists(file.resolveSibling(".."), link));
        }
        if (name.endsWith(".md") || name.endsWith(".ipynb")) {
            return deadLinks(name.endsWith(".md") ? Page.read(file) : markdownCells(file), file.getParent());
        }
        String text = SOURCE.matcher(file.getFileName().toString()).matches() ? Files.readString(file, ISO_8859_1) : "";
        return URL_OR_PATH
                .matcher(text.contains("docs/") ? text : "")
                .results()
                .map(match -> match.group(1))
                .filter(Objects::nonNull)
                .filter(path -> !exists(root, path));
    }

    private Stream<String> deadLinks(Page page, Path directory) {
        return page.links().stream()
                .filter(link -> !link.matches("https?://.*"))
                .filter(link ->
                        link.startsWith("#") ? !page.anchors().contains(link.substring(1)) : !exists(directory, link));
    }

    private boolean exists(Path directory, String reference) {
        String[] parts = reference.split("#", 2);
        Path target = directory.resolve(parts[0]).normalize();
        if (parts.length == 1) {
            return Files.exists(target);
        }
        return Files.isRegularFile(target)
                && anchors.computeIfAbsent(target, file -> Page.read(file).anchors())
                        .contains(parts[1]);
    }

    private static Page markdownCells(Path notebook) throws IOException {
        List<String> lines = new ArrayList<>();
        for (JsonNode cell : new ObjectMapper().readTree(notebook.toFile()).path("cells")) {
            if (cell.path("cell_type").asString("").equals("markdown")) {
                JsonNode source = cell.path("source");
                lines.addAll(source.asString("").lines().toList()); // Jupyter allows one string instead of a list
                source.forEach(line -> lines.add(line.asString("").stripTrailing()));
            }
        }
        return new Page(notebook, lines);
    }
}
