package dev.lockstep.views.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.page.Chart;
import dev.lockstep.page.FigureNotes;
import dev.lockstep.page.Form;
import java.awt.Font;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChartImageTest {

    @TempDir
    private Path directory;

    /** Writes the files that its arguments name, and prints why it cannot. */
    static final class Program {
        private Program() {}

        public static void main(String[] files) {
            for (String file : files) {
                try {
                    if (file.endsWith(".html")) {
                        PageFile.write(Pages.everything(), Path.of(file));
                    } else if (file.startsWith("atShutdown")) {
                        ChartImage.requireSupport("png");
                        Runtime.getRuntime().addShutdownHook(new Thread(() -> write("raft", Path.of(file))));
                    } else {
                        write("raft", Path.of(file));
                    }
                } catch (InvalidInputException e) {
                    System.out.println(e.getMessage());
                }
            }
        }

        static Path write(String label, Path file) {
            ChartImage.write(
                    Figures.lines(2, Form.LINE, 3, line -> label + line),
                    new FigureNotes(List.of("failed"), List.of(), List.of("a note")),
                    FigureStyle.DEFAULT,
                    file);
            return file;
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"svg", "pdf", "png"})
    void aFigureHasTheSameBytesAfterOthersAndFromSeveralThreads(String format) throws IOException {
        byte[] first = Files.readAllBytes(Program.write("raft", directory.resolve("first." + format)));
        List<CompletableFuture<Path>> files = IntStream.range(0, 4)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> Program.write(i % 2 == 0 ? "pbft" : "raft", directory.resolve(i + "." + format)),
                        task -> new Thread(task).start()))
                .toList();

        assertThat(files.stream().map(CompletableFuture::join).toList())
                .extracting(Files::readAllBytes)
                .satisfiesExactly(
                        bytes -> assertThat(bytes).isNotEqualTo(first),
                        bytes -> assertThat(bytes).isEqualTo(first),
                        bytes -> assertThat(bytes).isNotEqualTo(first),
                        bytes -> assertThat(bytes).isEqualTo(first));
    }

    @ParameterizedTest
    @ValueSource(strings = {"svg", "pdf", "png"})
    void theNotesAreInTheMetadata(String format) {
        assertThat(Program.write("raft", directory.resolve("a." + format)))
                .content(StandardCharsets.ISO_8859_1)
                .contains("a note");
    }

    /** U+0378 is unassigned, so no font has it. */
    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"שלום, right-to-left", "a\u0378, U+0378", "हिन्दी, shaping", "ไทย, shaping", "a\u200b, U+200B"})
    void aLabelThatWouldBePaintedWronglyIsRefusedAndTheFileKept(String label, String reason) throws IOException {
        for (String name : List.of("a.pdf", "a.png")) {
            Path file = Files.writeString(directory.resolve(name), "before");

            assertThatThrownBy(() -> Program.write(label, file))
                    .isInstanceOf(InvalidInputException.class)
                    .hasMessageContainingAll(label, reason, ".svg");
            assertThat(file).hasContent("before");
        }
        assertThat(Files.readString(Program.write(label, directory.resolve("a.svg"))))
                .contains(label);
    }

    @Test
    void aTextChangesItsFontAsAWhole() {
        String tag = "<text style=\"font: 12px Helvetica, Arial, Liberation Sans, sans-serif\">";
        assumeTrue(new Font(Font.SANS_SERIF, Font.PLAIN, 1).canDisplay('თ'));

        assertThat(FigureFont.applyTo(tag + "in თბილისი<"))
                .isEqualTo("<text style=\"font: 12px sans-serif\">in თბილისი<");
    }

    @Test
    void thousandsOfElementsArePainted() {
        String svg = "<svg xmlns='http://www.w3.org/2000/svg' width='9' height='9'>"
                + "<path d='M0 0H1V1Z'/>".repeat(3_000) + "<path d='M0 0H9V9H0Z' fill='#ff0000'/></svg>";

        assertThat(SvgPainter.pixels(svg).getRGB(20, 20)).isEqualTo(0xffff0000);
    }

    @Tag("slow")
    @Test
    void aMissingTemporaryDirectoryIsNamed() throws Exception {
        Path missing = directory.resolve("missing");

        assertThat(run("-Djava.io.tmpdir=" + missing, "a.pdf"))
                .contains("temporary directory " + missing)
                .doesNotContain("fontconfig");
    }

    @Tag("slow")
    @Test
    void eachLibraryIsLoadedOnlyForAFormatThatNeedsIt() throws Exception {
        assertThat(run("-verbose:class", "a.html"))
                .contains(Chart.class.getName())
                .doesNotContain("org.mozilla.", "com.github.weisj.", "org.apache.pdfbox.", "de.rototor.");
        assertThat(run("-verbose:class", "a.svg"))
                .contains("org.mozilla.")
                .doesNotContain("com.github.weisj.", "org.apache.pdfbox.", "de.rototor.");
    }

    @Tag("slow")
    @Test
    void savingPrintsNothingAndLeavesOnlyTheFigures() throws Exception {
        assertThat(run("-Djava.io.tmpdir=" + directory, "a.svg", "a.pdf", "a.png"))
                .isEmpty();

        try (Stream<Path> files = Files.list(directory)) {
            // the JDK itself keeps a list of the machine's fonts in .java
            assertThat(files.map(file -> file.getFileName().toString()).filter(name -> !name.equals(".java")))
                    .containsExactlyInAnyOrder("a.svg", "a.pdf", "a.png");
        }
        assertThat(directory.resolve("a.pdf"))
                .hasSameBinaryContentAs(Program.write("raft", directory.resolve("b.pdf")));
    }

    @Tag("slow")
    @Test
    void aFigureKeepsItsFontDuringAShutdown() throws Exception {
        assertThat(run("-Dfile.encoding=UTF-8", "atShutdown.png")).isEmpty();

        assertThat(directory.resolve("atShutdown.png"))
                .hasSameBinaryContentAs(Program.write("raft", directory.resolve("b.png")));
    }

    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    @Test
    void withoutFontsSvgWorksAndTheOthersNameTheRemedy() throws Exception {
        Path configuration = Files.writeString(directory.resolve("fonts.conf"), "<fontconfig></fontconfig>");
        ProcessBuilder program = program("-Dfile.encoding=UTF-8", "a.svg", "a.pdf", "a.png");
        program.environment().put("FONTCONFIG_FILE", configuration.toString());

        assertThat(output(program).lines())
                .hasSize(2)
                .allMatch(line -> line.contains("install fontconfig and a font") && line.contains(".svg"));
        assertThat(directory.resolve("a.svg"))
                .hasSameBinaryContentAs(Program.write("raft", directory.resolve("b.svg")));
        assertThat(directory.resolve("a.pdf")).doesNotExist();
    }

    private String run(String option, String... files) throws IOException, InterruptedException {
        return output(program(option, files));
    }

    private ProcessBuilder program(String option, String... files) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Duser.home=" + directory,
                option,
                "-cp",
                // Lockstep does not depend on SLF4J, which complains if it has no provider
                System.getProperty("java.class.path").replace("slf4j-api", "absent"),
                Program.class.getName()));
        command.addAll(List.of(files));
        ProcessBuilder program =
                new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        // the JVM would announce the options
        List.of("DISPLAY", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
                .forEach(program.environment()::remove);
        return program;
    }

    private static String output(ProcessBuilder program) throws IOException, InterruptedException {
        Process process = program.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
