package dev.lockstep.library;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The libraries that a part of Lockstep needs. Its entry points check them, so that no run ends in a linkage error. */
public final class Libraries {

    /** For every scenario and command. */
    public static final Libraries CORE = new Libraries(
            jackson("core:jackson-databind", "databind.ObjectMapper"),
            jackson("core:jackson-core", "core.JsonParser"),
            // Jackson 3 shares these with Jackson 2
            new Library(
                    "Jackson Annotations",
                    "com.fasterxml.jackson.core:jackson-annotations",
                    "com.fasterxml.jackson.annotation.JsonProperty",
                    "2.21"),
            jackson("dataformat:jackson-dataformat-csv", "dataformat.csv.CsvFactory"),
            new Library("SnakeYAML", "org.yaml:snakeyaml", "org.yaml.snakeyaml.Yaml", "1.33"),
            guava());

    /** For the thread runtime. */
    public static final Libraries THREADS = new Libraries(
            new Library("ASM", "org.ow2.asm:asm", "org.objectweb.asm.ClassReader", "9.8"),
            new Library("ASM", "org.ow2.asm:asm-commons", "org.objectweb.asm.commons.Remapper", "9.8"),
            guava());

    /** For TCP between real threads. */
    public static final Libraries TCP =
            new Libraries(new Library("Netty", "io.netty:netty-transport", "io.netty.channel.Channel", "4.1.50"));

    /** For saving a figure. */
    public static final Libraries FIGURES =
            new Libraries(new Library("Rhino", "org.mozilla:rhino", "org.mozilla.javascript.Context", "1.9"));

    /** Also needed for a figure as PDF or PNG. */
    public static final Libraries PAINTED_FIGURES = new Libraries(
            new Library("JSVG", "com.github.weisj:jsvg", "com.github.weisj.jsvg.SVGDocument", "2.2"),
            new Library("PDFBox", "org.apache.pdfbox:pdfbox", "org.apache.pdfbox.pdmodel.PDDocument", "3.0"));

    private final List<Library> libraries;
    private volatile @Nullable String problems;

    private Libraries(Library... libraries) {
        this.libraries = List.of(libraries);
    }

    private static Library jackson(String artifact, String member) {
        return new Library("Jackson", "tools.jackson." + artifact, "tools.jackson." + member, "3.1");
    }

    private static Library guava() {
        return new Library("Guava", "com.google.guava:guava", "com.google.common.base.Splitter", "21.0");
    }

    /**
     * Checks the versions on Lockstep's class path. Only the first call reads them.
     *
     * @throws OutdatedLibraryException if any is too old
     */
    public void require() {
        String found = problems;
        if (found == null) {
            found = problems(Libraries.class.getClassLoader());
            problems = found;
        }
        if (!found.isEmpty()) {
            throw new OutdatedLibraryException(found + "; raise the version in your build, or in the BOM that sets it");
        }
    }

    /** Names the first outdated jar of each project. */
    private String problems(ClassLoader loader) {
        Map<String, String> byName = new LinkedHashMap<>();
        for (Library library : libraries) {
            library.problem(loader).ifPresent(problem -> byName.putIfAbsent(library.name(), problem));
        }
        return String.join("; ", byName.values());
    }
}
