package dev.lockstep.canary;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The Java API's half of {@link NoFalseAlarmTest}. As a class of its own, it can run in another JVM at the same time. */
@Tag("slow")
@Tag("canary")
@Tag("full")
class NoFalseAlarmInJavaTest {

    @Matrix.Factory
    List<DynamicTest> noMethodFailsACorrectStore(@TempDir Path directory) {
        return new MirrorCells(directory).ofEntryPoints(entry -> !entry.isCommand());
    }
}
