package dev.lockstep.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.store.Arguments;
import dev.lockstep.store.CommandForm;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;

class CommandLinesTest {

    @AfterEach
    void forgetHowTheProgramWasStarted() {
        System.clearProperty("lockstep.command");
    }

    @Test
    void aProtocolAmongTheTestClassesIsLoadedForTheReplay() {
        assertThat(CommandForm.forProtocol(CommandLinesTest.class, Arguments.of("replay", "c.json")))
                .matches(".*lockstep\"? --with .*test-classes\"? --with .*classes.* replay c.json");
    }

    @Test
    void whoStartedALauncherIsToldToStartItAgain() {
        System.setProperty("lockstep.command", "../my tools/lockstep");
        String launcher = OS.WINDOWS.isCurrentOs() ? "..\"/my tools/lockstep\"" : "\"../my tools/lockstep\"";
        assertThat(CommandLines.replay(Path.of("capsule.json"))).isEqualTo(launcher + " replay capsule.json");
        assertThat(CommandLines.withProtocols(Arguments.run("mine.yaml", List.of("nodes=3", "faults=[]"), 7, false)))
                .isEqualTo(launcher + " run mine.yaml --set nodes=3 --set \"faults=[]\" --seed 7");
        assertThat(CommandLines.mention("list")).isEqualTo(launcher + " list");
    }
}
