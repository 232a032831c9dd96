package dev.lockstep.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A checked-in file that is generated from the code. {@code -Dtables=rewrite} updates it. */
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
        Path file = Path.of("../..", path);
        try {
            if ("rewrite".equals(System.getProperty("tables"))) {
                Files.createDirectories(file.getParent());
                Files.writeString(file, text);
            }
            assertThat(Files.readAllLines(file))
                    .withFailMessage("%s is out of date: run this test with -Dtables=rewrite", path)
                    .isEqualTo(text.lines().toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
