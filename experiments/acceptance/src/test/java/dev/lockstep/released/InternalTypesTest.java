package dev.lockstep.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Examples use only the supported API. */
class InternalTypesTest {

    private static final Path ROOT = Path.of("../..");

    @Test
    void eachPackageSaysWhomItsTypesAreFor() throws IOException {
        List<Path> packages = sources(file -> file.endsWith("package-info.java")
                && file.toString().replace('\\', '/').contains("/main/java/dev/lockstep/"));
        assertThat(packages).hasSizeGreaterThan(40).allSatisfy(file -> {
            String text = Files.readString(file);
            String name = text.replaceAll("(?s).*\npackage ([\\w.]+);.*", "$1");
            assertThat(text).as(name).contains("<p>" + audienceOf(name));
        });
    }

    @Test
    void everyTypeOnTheApiPageExistsAndIsNotMarkedInternal() {
        assertThat(SupportedApi.named()).hasSizeGreaterThan(50).allMatch(SupportedApi::contains);
    }

    @Test
    void theWorkedExampleUsesNothingInternal() throws IOException {
        // the tests of the thread runtime are no examples: guests merely have to be outside dev.lockstep
        List<Path> example = sources(file -> file.toString().replace('\\', '/').contains("/org/example/")
                && !file.startsWith(ROOT.resolve("sim-kernel/guest-jvm/src/test")));
        assertThat(example)
                .isNotEmpty()
                .allSatisfy(file ->
                        assertThat(internalTypesIn(Files.readString(file))).isEmpty());
    }

    @Test
    void internalTypesAreFoundInImportsAndWithinALine() {
        assertThat(internalTypesIn("import dev.lockstep.machine.PostponedMessage;\nimport dev.lockstep.node.Node;"))
                .containsExactly("dev.lockstep.machine.PostponedMessage");
        assertThat(internalTypesIn("new dev.lockstep.raft.LongList()")).containsExactly("dev.lockstep.raft.LongList");
    }

    private static String audienceOf(String packageName) {
        Predicate<String> isMember =
                type -> type.substring(0, type.lastIndexOf('.')).equals(packageName);
        if (SupportedApi.named().stream().anyMatch(isMember)) {
            return "Its public types are for users.";
        }
        return SupportedApi.types().stream().anyMatch(isMember)
                ? "Its types are internal, except those that appear in the signatures of the supported API."
                : "Its types are internal.";
    }

    private static List<String> internalTypesIn(String source) {
        return SupportedApi.mentionedIn(source).stream()
                .filter(type -> !SupportedApi.contains(type))
                .toList();
    }

    private static List<Path> sources(Predicate<Path> wanted) throws IOException {
        try (Stream<Path> files = Files.walk(ROOT)) {
            return files.filter(file -> file.toString().endsWith(".java")
                            && !file.toString().contains("target"))
                    .filter(wanted)
                    .toList();
        }
    }
}
