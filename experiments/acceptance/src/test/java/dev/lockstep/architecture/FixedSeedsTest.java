package dev.lockstep.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** jqwik gives a property without a seed a random one, and has no setting for a default. */
class FixedSeedsTest {

    private static final Pattern PROPERTY = Pattern.compile("@(net\\.jqwik\\.api\\.)?Property\\b(\\([^)]*\\))?");

    @Test
    void everyPropertyOfTheModulesAndExamplesHasASeed() throws IOException {
        List<String> properties = new ArrayList<>();
        for (File source : StrictAssertionsTest.sources(new File("../..")).toList()) {
            if (source.getName().endsWith(".java")) {
                PROPERTY.matcher(Files.readString(source.toPath()))
                        .results()
                        .forEach(match -> properties.add(source + ": " + match.group()));
            }
        }

        assertThat(properties).isNotEmpty();
        assertThat(properties)
                .filteredOn(property -> !property.contains("seed = "))
                .isEmpty();
    }
}
