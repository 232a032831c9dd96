package dev.lockstep.manual;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Finds the links that would be dead in the zip. It reads the assembly descriptor, so the zip need not be built. */
final class ZipLinks {

    static final String MODULE = "experiments/distribution";
    static final String DESCRIPTOR = MODULE + "/src/main/assembly/zip.xml";

    private static final String REGEX = "%regex[";
    private static final Pattern GLOB_TOKEN = Pattern.compile("\\*\\*/?|[*?]|[^*?]+");

    private ZipLinks() {}

    /** The links from the zip's pages to anything outside it, each as {@code page: link}. Build output is ignored. */
    static List<String> dead(Path root) throws IOException {
        SortedMap<Path, Path> sources = new TreeMap<>();
        for (Element fileSet : elements(parse(root.resolve(DESCRIPTOR)), "fileSet")) {
            addFiles(root.resolve(MODULE), fileSet, sources);
        }
        List<String> dead = new ArrayList<>();
        sources.forEach((entry, source) -> {
            if (entry.toString().endsWith(".md")) {
                for (String link : Page.read(source).links()) {
                    if (!link.matches("(https?://|#).*")
                            && !contains(
                                    sources,
                                    entry.resolveSibling(link.replaceFirst("#.*", ""))
                                            .normalize())) {
                        dead.add(name(entry) + ": " + link);
                    }
                }
            }
        });
        return dead;
    }

    /** A directory is in the zip if any file below it is. */
    private static boolean contains(SortedMap<Path, Path> sources, Path target) {
        return target.toString().isEmpty()
                || sources.containsKey(target)
                || sources.keySet().stream().anyMatch(entry -> entry.startsWith(target));
    }

    /** Adds the source of each file in the set, by its path in the zip. */
    private static void addFiles(Path module, Element fileSet, SortedMap<Path, Path> sources) throws IOException {
        Path relative = Path.of(texts(fileSet, "directory").get(0));
        if (relative.startsWith("target")) {
            return;
        }
        Path directory = module.resolve(relative).normalize();
        Path output = Path.of(texts(fileSet, "outputDirectory").get(0));
        List<String> includes = texts(fileSet, "include");
        Pattern included = anyOf(includes.isEmpty() ? List.of("**") : includes);
        Pattern excluded = anyOf(texts(fileSet, "exclude"));
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path child, BasicFileAttributes attributes) {
                return Stream.of("target", "lockstep-out", ".git").anyMatch(child::endsWith)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                String name = name(directory.relativize(file));
                if (included.matcher(name).matches() && !excluded.matcher(name).matches()) {
                    sources.put(output.resolve(name).normalize(), file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private static Pattern anyOf(List<String> patterns) {
        return Pattern.compile(
                String.join("|", patterns.stream().map(ZipLinks::regex).toList()));
    }

    /** Translates a pattern of Maven, in which {@code **} also matches no directory. */
    private static String regex(String pattern) {
        if (pattern.startsWith(REGEX)) {
            return pattern.substring(REGEX.length(), pattern.length() - 1);
        }
        return GLOB_TOKEN.matcher(pattern).replaceAll(token -> switch (token.group()) {
            case "**/" -> "(.*/)?";
            case "**" -> ".*";
            case "*" -> "[^/]*";
            case "?" -> "[^/]";
            default -> Matcher.quoteReplacement(Pattern.quote(token.group()));
        });
    }

    private static String name(Path path) {
        return path.toString().replace('\\', '/');
    }

    private static Element parse(Path file) throws IOException {
        try {
            return DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile())
                    .getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("cannot parse " + file, e);
        }
    }

    private static List<String> texts(Element parent, String tag) {
        return elements(parent, tag).stream().map(Element::getTextContent).toList();
    }

    private static List<Element> elements(Element parent, String tag) {
        NodeList nodes = parent.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(i -> (Element) nodes.item(i))
                .toList();
    }
}
