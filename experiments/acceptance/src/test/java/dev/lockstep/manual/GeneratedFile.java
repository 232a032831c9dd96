package dev.lockstep.manual;

import dev.lockstep.golden.Golden;
import java.nio.file.Path;

/** A checked-in file that is generated from the code. {@code .ci/rewrite-golden} updates it. */
public final class GeneratedFile {

    private GeneratedFile() {}

    /** Asserts that a page of the reference has the given title and text. */
    public static void assertPageIsCurrent(String name, String title, String text) {
        assertIsCurrent(
                "docs/reference/" + name + ".md",
                "# " + title
                        + "\n\n<!-- Generated from the code. To change it, see docs/internals/extending.md. -->\n\n"
                        + text);
    }

    /** Asserts that a file, whose path is relative to the checkout, has the given text. */
    public static void assertIsCurrent(String path, String text) {
        Golden.verifyFile(Path.of("../..", path), text);
    }
}
