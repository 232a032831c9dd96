package dev.lockstep.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The source checkout, seen from the working directory of these tests. */
public final class Checkout {

    public static final Path ROOT = Path.of("../..");

    private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");

    private Checkout() {}

    /** Returns the directories of the modules that have main classes. */
    public static List<Path> modules() {
        try {
            return MODULE.matcher(Files.readString(ROOT.resolve("pom.xml")))
                    .results()
                    .map(module -> ROOT.resolve(module.group(1)))
                    .filter(module -> Files.isDirectory(module.resolve("src/main/java")))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
