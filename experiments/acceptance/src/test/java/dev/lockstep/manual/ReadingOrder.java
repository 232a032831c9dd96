package dev.lockstep.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks the names in a module's README. {@code Class} and {@code Class.method} must link to the source that declares
 * them. A bare {@code method()} belongs to the class before it.
 */
final class ReadingOrder {

    private static final Pattern NAME = Pattern.compile(
            "`(?<type>[A-Z]\\w*[a-z]\\w*)(?:\\.(?<method>\\w+)(?:\\(\\))?)?`(?:]\\((?<link>[^)]+)\\))?|`(?<bare>\\w+)\\(\\)`");

    private ReadingOrder() {}

    /** The classes and methods that the page names, but that its links do not lead to. */
    static List<String> missingNames(Page page) throws IOException {
        List<String> missing = new ArrayList<>();
        String type = "";
        String source = "";
        Matcher name = NAME.matcher(String.join("\n", page.prose()));
        while (name.find()) {
            String method = name.group("bare");
            if (method == null) {
                type = name.group("type");
                method = name.group("method");
                source = name.group("link") == null
                        ? ""
                        : source(type, page.file().resolveSibling(name.group("link")));
            }
            if (method == null ? source.isEmpty() : !declares(source, method)) {
                missing.add(method == null ? type : type + "." + method);
            }
        }
        return missing;
    }

    private static String source(String type, Path file) throws IOException {
        return file.endsWith(type + ".java") && Files.exists(file) ? Files.readString(file) : "";
    }

    /** The formatter indents the members of a top-level class, and nothing else, by exactly four spaces. */
    private static boolean declares(String source, String method) {
        return Pattern.compile("(?m)^ {4}[\\w<@][^=(\\n]* " + method + "\\(")
                .matcher(source)
                .find();
    }
}
