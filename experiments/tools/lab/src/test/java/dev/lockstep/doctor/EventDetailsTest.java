package dev.lockstep.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.doctor.EventDetails.Difference;
import java.util.List;
import org.junit.jupiter.api.Test;

final class EventDetailsTest {
    @Test
    void packetsAreShownAtTheirFirstDifferingByte() {
        EventDetails first = new EventDetails("Tcp", "00".repeat(20) + "6131", 0, List.of());
        EventDetails second = new EventDetails("Tcp", "00".repeat(20) + "6132", 0, List.of());

        assertThat(first.differences(second, true))
                .containsExactly(new Difference(
                        "The payloads differ from byte 21; from byte 13 they are",
                        "00 00 00 00 00 00 00 61 31  |.......a1|",
                        "00 00 00 00 00 00 00 61 32  |.......a2|"));
    }

    @Test
    void logsAreComparedWhereBothHaveLines() {
        EventDetails first = new EventDetails("", "", 0, List.of("a", "b", "c"));

        assertThat(first.differences(new EventDetails("", "", 1, List.of("b", "x", "d")), true))
                .containsExactly(new Difference("The logs first differ in line 3 (compared from line 2)", "c", "x"));
        assertThat(first.differences(new EventDetails("", "", 0, List.of("a")), true))
                .isEmpty();
    }

    @Test
    void childJvmsKeepTheOptionsThatCodeMayNeed() {
        List<String> needed = List.of("--add-opens=java.base/java.nio=ALL-UNNAMED", "-ea", "-Dzone=east");

        assertThat(ChildJvmRun.inherited(JvmProfile.USUAL, needed)).isEqualTo(needed);
        assertThat(ChildJvmRun.inherited(
                        JvmProfile.USUAL,
                        List.of("-Xmx8g", "-XX:+UseG1GC", "-javaagent:a.jar", "-Dlockstep.command=x")))
                .isEmpty();
    }

    @Test
    void childJvmsKeepTheCompilerTuningButOnlyTheInterpreterUsesTheAotCache() {
        List<String> options = List.of(
                "-XX:Tier4CompileThreshold=60000",
                "-XX:FreqInlineSize=100",
                "-XX:TieredStopAtLevel=1",
                "-XX:AOTCache=a.aot");

        assertThat(ChildJvmRun.inherited(JvmProfile.USUAL, options)).isEqualTo(options.subList(0, 2));
        assertThat(ChildJvmRun.inherited(JvmProfile.OTHER, options)).isEqualTo(options.subList(0, 2));
        assertThat(ChildJvmRun.inherited(JvmProfile.INTERPRETED, options)).contains("-XX:AOTCache=a.aot");
    }
}
