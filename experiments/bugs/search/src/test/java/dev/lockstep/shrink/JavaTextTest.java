package dev.lockstep.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaTextTest {

    private static final String AWKWARD = "\\u000a \"\"\"\"\"\" */ %s \\ é\\u0041 日本😀\r\t\0" + "1\u007f\u0085\u2028";

    @Tag("ci")
    @Test
    void anyTextCompilesToItself(@TempDir Path directory) throws Exception {
        String text = AWKWARD + "\n  trailing \n\n\"\n" + AWKWARD.repeat(100) + "日".repeat(30_000) + "\nend\\";
        Path source = Files.writeString(
                directory.resolve("Text.java"),
                "public class Text { public static String value = " + JavaText.expression(text, "    ") + "; }",
                StandardCharsets.US_ASCII);

        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", directory.toString(), source.toString()))
                .isZero();

        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            assertThat(loader.loadClass("Text").getField("value").get(null)).isEqualTo(text + "\n");
        }
    }

    @Test
    void anyNameSurvivesAsYaml() {
        Scenario scenario = Scenario.builder("raft").name(AWKWARD).build();
        assertThat(Scenario.fromYaml(ScenarioText.whole(scenario, paths -> {}))).isEqualTo(scenario);
    }
}
