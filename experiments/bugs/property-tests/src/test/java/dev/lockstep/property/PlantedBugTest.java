package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.Replay;
import dev.lockstep.workload.Script;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real mistakes of implementations of Raft are found, and shrink to what shows them. */
class PlantedBugTest {

    @TempDir
    private Path folder;

    @Tag("ci")
    @Test
    void aForgottenVoteShrinksToOneRestart() {
        PropertyRun run = PropertyRun.of(Broken.Forgetful.class, folder);

        Capsule capsule = capsuleOf(run);
        assertThat(capsule.violation().invariant()).isEqualTo("term-monotonic");
        assertThat(run.lines()).anyMatch(line -> line.matches("faults   1 of \\d+ left after shrinking"));
        assertThat(capsule.faults().toString()).matches("(crash|stop) node \\d at [\\w.]+, restart after \\d+[mu]s");
        assertThat(capsule.resolvedScenario().nodes()).isEqualTo(3);
    }

    @Tag("ci")
    @Test
    void aFailureAmongHundredsOfFaultsIsReportedWithFewInLinesThatFit() {
        PropertyRun run = PropertyRun.of(Broken.ForgetfulAmongManyFaults.class, folder);

        assertThat(run.lines()).anyMatch(line -> line.matches("faults   [1-3] of [2-9]\\d\\d left after shrinking"));
        assertThat(run.lines())
                .filteredOn(line -> line.startsWith("         "))
                .isNotEmpty()
                .allMatch(line -> line.length() <= 100);
    }

    @Tag("full")
    @Test
    void aHastyAcknowledgementShrinksToOneCrashThatLosesWhatWasAcknowledged() {
        PropertyRun run = PropertyRun.of(Broken.Hasty.class, folder);

        Capsule capsule = capsuleOf(run);
        assertThat(capsule.violation().invariant()).isEqualTo("stored-stays");
        assertThat(run.lines()).anyMatch(line -> line.matches("faults   1 of \\d+ left after shrinking"));
        assertThat(capsule.faults().toString()).matches("crash node \\d at .*, restart after .*, disk LOSE_UNSYNCED");
        assertThat(capsule.resolvedScenario().workload())
                .isInstanceOfSatisfying(
                        Script.class, script -> assertThat(script.operations()).hasSizeLessThan(3));
        assertThat(run.lines()).anyMatch(line -> line.matches("load     \\d operations?"));
        assertThat(capsule.resolvedScenario().nodes()).isEqualTo(3);
    }

    /** The capsule that the last line tells how to replay; it is replayed, too. */
    private static Capsule capsuleOf(PropertyRun run) {
        assertThat(run.failure()).containsInstanceOf(ViolationError.class);
        String command = Iterables.getLast(run.lines());
        assertThat(command)
                .matches("replay   .*lockstep\"? --with .+test-classes\"? --with .+classes.* replay .+\\.json\"?");
        String file = command.replaceFirst(".* replay ", "").replace("\"", "");
        Capsule capsule = Capsule.read(Path.of(file));
        Replay replay = capsule.replay(ProgressListener.NONE);
        assertThat(replay.differences()).isEmpty();
        return capsule;
    }
}
