package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.store.ShellWords;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandLinesTest {

    @AfterEach
    void forgetHowTheProgramWasStarted() {
        System.clearProperty("lockstep.command");
    }

    @Test
    void aProtocolAmongTheTestClassesIsLoadedForTheReplay() {
        assertThat(CommandLines.replayWithTests(Path.of("c.json")))
                .matches(".*/lockstep'? --with .*/test-classes'? --with .*/classes'? replay c.json");
    }

    @Test
    void whoStartedALauncherIsToldToStartItAgain() {
        System.setProperty("lockstep.command", "../my tools/lockstep");
        assertThat(CommandLines.replay(Path.of("capsule.json")))
                .isEqualTo("'../my tools/lockstep' replay capsule.json");
        assertThat(CommandLines.run("mine.yaml", List.of("nodes=3", "faults=[]"), 7))
                .isEqualTo("'../my tools/lockstep' run mine.yaml --set nodes=3 --set 'faults=[]' --seed 7");
        assertThat(CommandLines.mention("list")).isEqualTo("'../my tools/lockstep' list");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "a/b-1.json | a/b-1.json",
                "nodes=3,5 | nodes=3,5",
                "a b | 'a b'",
                "it's | 'it'\\''s'",
                "$HOME | '$HOME'",
                "latency.p95<1s | 'latency.p95<1s'",
                "=cmd | '=cmd'",
                "{a,b} | '{a,b}'",
                "wow! | 'wow!'"
            })
    void wordsThatMeanSomethingToAShellAreQuoted(String word, String quoted) {
        assertThat(ShellWords.join(List.of("lockstep", word), false)).isEqualTo("lockstep " + quoted);
    }

    @Test
    void theCommandLineOfWindowsKnowsDoubleQuotesOnly() {
        List<String> words = List.of("C:\\my tools\\lockstep.cmd", "run", "C:\\mine.yaml", "--set", "faults=[]");
        assertThat(ShellWords.join(words, true))
                .isEqualTo("\"C:\\my tools\\lockstep.cmd\" run C:\\mine.yaml --set \"faults=[]\"");
    }
}
