package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.threads.GuestProgram;
import dev.lockstep.threads.JvmOptions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program has the JVM options and the environment that it was given, and no others. */
class LaunchTest {
    static final class Describes extends Script {
        @Override
        void run() throws Exception {
            say(java.util.zip.CRC32.class.getDeclaredField("crc").trySetAccessible());
            say(Object.class.getModule().isExported("sun.net.ftp", getClass().getModule()));
            say(getClass().desiredAssertionStatus() + " " + Stage.class.desiredAssertionStatus());
            Runtime runtime = Runtime.getRuntime();
            say(runtime.availableProcessors() + " " + (runtime.totalMemory() >> 20) + " "
                    + (runtime.maxMemory() >> 20));
            say(System.getProperty("a") + " " + System.getProperty("b"));
            say(System.getenv("ZONE") + " " + System.getenv());
        }
    }

    @Test
    void optionsApplyOnlyToTheirProgram() {
        GuestProgram launched = GuestProgram.of(Describes.class)
                .withProperty("b", "own")
                .withEnvironmentVariable("ZONE", "east")
                .withJvmOptions(List.of(
                        "--add-opens",
                        "java.base/java.util.zip=ALL-UNNAMED",
                        "--add-exports java.base/sun.net.ftp=ALL-UNNAMED -da:org.example... -ea:"
                                + Stage.class.getName(),
                        "# sizes\n-Xms64m -Xmx1G \\\n-XX:ActiveProcessorCount=8",
                        "-Da='one -two' -Db=2"));

        assertThat(Stage.run(1, launched).said)
                .containsExactly("true", "true", "false true", "8 64 1024", "one -two own", "east {ZONE=east}");
        assertThat(Stage.run(Describes.class).said)
                .containsExactly("false", "false", "true true", "2 4096 4096", "null null", "null {}");
    }

    @Test
    void optionsWithoutEffectAreNamedAndLogsAreNotPassedToRealProcesses() {
        JvmOptions options = JvmOptions.parse(List.of(
                "-server -XX:+UseG1GC -Xss256k -Xlog:gc*:file=/var/log/gc.log -Xmx1g",
                "-XX:OnOutOfMemoryError=kill -9 %p",
                "--add-opens=java.base/no.such=ALL-UNNAMED"));

        assertThat(options.notes())
                .containsExactly(
                        "no effect on a simulated run: -server -XX:+UseG1GC -Xss256k -Xlog:gc*:file=/var/log/gc.log"
                                + " -XX:OnOutOfMemoryError=kill -9 %p",
                        "no effect, because this JDK has no such module or package:"
                                + " --add-opens=java.base/no.such=ALL-UNNAMED");
        assertThat(options.forRealProcess())
                .containsExactly(
                        "-server", "-XX:+UseG1GC", "-Xss256k", "-Xmx1g", "--add-opens=java.base/no.such=ALL-UNNAMED");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-javaagent:agent.jar",
                "--patch-module=java.base=patch",
                "--module-path=lib",
                "-cp lib",
                "@jvm.options",
                "-XX:+UseFastGC",
                "-XX:hashCode=2",
                "--enable-preview",
                "--add-modules=no.such",
                "--add-opens",
                "--add-opens=java.base/java.lang",
                "-Xmx512",
                "-Xmx1gb",
                "-Xmx999999999999t",
                "-XX:ActiveProcessorCount=many",
                "-D=1",
                "org.example.Main"
            })
    void anOptionThatCannotBeHonouredIsRefusedByName(String option) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> GuestProgram.of(Describes.class).withJvmOptions(List.of("-ea", option)))
                .withMessageStartingWith("jvmOptions has " + option + ", which ");
    }

    @Test
    void aPastedFileMayHaveCommentsAndWindowsLineEnds() {
        String file = "# the heap\r\n-Xmx1g # don't raise it\r\n\r\n  -Da=\"b #c\" -Dd=e#f \\\r\n\\\n#-Xms9g\r\n";

        assertThat(JvmOptions.parse(List.of(file)).forRealProcess()).containsExactly("-Xmx1g", "-Da=b #c", "-Dd=e#f");
    }

    @Test
    void contradictoryHeapSizesAndOptionsInTheEnvironmentAreRefused() {
        GuestProgram program = GuestProgram.of(Describes.class);

        assertThatIllegalArgumentException().isThrownBy(() -> program.withJvmOptions(List.of("-Xms2g -Xmx1g")));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> program.withEnvironmentVariable("JAVA_TOOL_OPTIONS", "-ea"))
                .withMessageContaining("jvmOptions");
    }
}
