package dev.lockstep.execution;

import static dev.lockstep.execution.CompilerDirectives.LONG_RUN_EVENTS;
import static dev.lockstep.execution.CompilerDirectives.SAMPLE_EVENTS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.realtime.DiagnosticCommands;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import javax.management.JMException;
import org.junit.jupiter.api.Test;

class CompilerDirectivesTest {

    private final List<Path> files = new ArrayList<>();

    private final CompilerDirectives unavailable = new CompilerDirectives(() -> true, (operation, arguments) -> {
        files.add(Path.of(arguments[0].replace("\"", "")));
        throw new JMException("no such MBean");
    });

    @Test
    void theJvmAcceptsThemAndRemovesThemAgain() throws JMException {
        CompilerDirectives.ofJvm().disable();
        CompilerDirectives directives = new CompilerDirectives(() -> true, DiagnosticCommands::execute);

        directives.installIfLong(LONG_RUN_EVENTS, 1, 1);
        String installed = DiagnosticCommands.execute("compilerDirectivesPrint");
        directives.disable();

        assertThat(installed)
                .containsSubsequence(
                        "dev/lockstep/statemachine/*.*", "matching: dev/lockstep/*.*", "-dev/lockstep/*.observe");
        assertThat(DiagnosticCommands.execute("compilerDirectivesPrint")).doesNotContain("lockstep");
    }

    @Test
    void theyBeginOnlyWhenARunIsProjectedToGainFromThem() {
        unavailable.installIfLong(SAMPLE_EVENTS - 1, 1, 100);
        unavailable.installIfLong(CompilerDirectives.MAX_EVENTS / 10, 9, 100);
        unavailable.installIfLong(LONG_RUN_EVENTS / 10, 11, 100);
        assertThat(files).isEmpty();

        unavailable.installIfLong(LONG_RUN_EVENTS / 10, 9, 100);
        assertThat(files).hasSize(1);
    }

    @Test
    void aStudyOfManyShortRunsHasThemOnlyWhileItLasts() {
        List<String> operations = new ArrayList<>();
        CompilerDirectives directives = new CompilerDirectives(() -> true, (operation, arguments) -> {
            operations.add(operation);
            return "1 compiler directives added";
        });
        Supplier<List<String>> runsOf2000Events = () -> {
            operations.clear();
            directives.installIfLong(1_000, 50, 100);
            return List.copyOf(operations);
        };

        assertThat(directives.duringStudy(499, runsOf2000Events)).isEmpty();
        for (int study = 0; study < 2; study++) {
            assertThat(directives.duringStudy(500, runsOf2000Events)).containsExactly("compilerDirectivesAdd");
            assertThat(operations).endsWith("compilerDirectivesRemove");
        }
        assertThat(runsOf2000Events.get()).isEmpty();
        directives.disable();
        assertThat(directives.duringStudy(500, runsOf2000Events)).isEmpty();
    }

    @Test
    void aFailureIsNotRetriedAndLeavesNoFile() {
        unavailable.installIfLong(LONG_RUN_EVENTS, 1, 1);
        unavailable.installIfLong(LONG_RUN_EVENTS, 1, 1);
        unavailable.disable();

        assertThat(files).hasSize(1);
        assertThat(files.get(0)).doesNotExist();
    }

    @Test
    void onceDisabledTheyAreNeverInstalled() {
        unavailable.disable();
        unavailable.installIfLong(LONG_RUN_EVENTS, 1, 1);

        assertThat(files).isEmpty();
    }

    @Test
    void thePropertyAndCompilerOptionsSwitchThemOff() {
        assertThat(CompilerDirectives.areWanted(null, List.of("-Xmx1g", "-XX:+UseG1GC", "-Dname=Inline")))
                .isTrue();
        assertThat(CompilerDirectives.areWanted("false", List.of())).isFalse();
        assertThat(List.of("-XX:FreqInlineSize=100", "-XX:TieredStopAtLevel=1", "-XX:CompileCommand=quiet", "-Xint"))
                .noneMatch(option -> CompilerDirectives.areWanted(null, List.of(option)));
    }
}
