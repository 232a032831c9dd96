package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
final class ShutdownHooksTest {
    private static final String STOP = "faults=[{stop: {node: 0, at: 1s, restartAfter: 500ms}}]";

    private static LoggedRun run(String mode, String... assignments) {
        return LoggedRun.of(ScenarioTree.parse("""
                protocol: server
                nodes: 2
                clients: 0
                options: {mainClass: org.example.versioned.HookedServer, arguments: ["${id}", %s], finalReads: 0s}
                duration: 2s
                """.formatted(mode))
                .with(List.of(assignments))
                .bind());
    }

    @ParameterizedTest
    @ValueSource(strings = {"exitWhenStopped", "mainReturns", "mainThrows", "lateHook"})
    void aStopRunsAllHooksConcurrentlyWithSocketsAndFiles(String mode) {
        LoggedRun run = run(mode, STOP);

        assertThat(run.result().status()).as("%s", run.result().checks()).isEqualTo(CheckStatus.NOT_RUN);
        assertThat(run.lines()).contains("received 7", "clean").doesNotContain("removed");
    }

    @Test
    void theExceptionOfAHookIsLogged() {
        assertThat(run("lateHook", STOP).lines()).anyMatch(line -> line.contains("Shutdown in progress"));
    }

    @Test
    void slowHooksAreKilledAtTheTimeout() {
        assertThat(run("exitWhenStopped", STOP.replace("at:", "timeout: 50ms, at:"))
                        .lines())
                .containsExactly("received 7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill", "crash"})
    void otherFaultsRunNoHook(String fault) {
        assertThat(run("exitWhenStopped", STOP.replace("stop", fault)).lines()).doesNotContain("received 7", "clean");
    }

    @Test
    void aToleratedExitRunsTheHooksButAHaltDoesNot() {
        String supervised = "checks={nodeFailures: CRASH, restartFailedAfter: 1s}";

        assertThat(run("exit", supervised).lines()).containsExactly("received 7", "clean");
        assertThat(run("halt", supervised).lines()).isEmpty();
    }

    @Test
    void hooksCannotHideAnExitThatFailsTheRun() {
        assertThat(run("exit").result().violations().get(0).detail()).contains("status 3", "logged nothing");
    }

    @Test
    void anErrorOfTheMainThreadDuringAStopFailsTheRun() {
        assertThat(run("mainAsserts", STOP).result().violations())
                .anyMatch(violation -> violation.detail().contains("unflushed entries"));
    }

    @Test
    void aStopHonoursDeleteOnExitButAKillDoesNot() {
        assertThat(run("lockFile", STOP).lines()).containsExactly("locked", "locked");
        assertThat(run("lockFile", STOP.replace("stop", "kill")).lines()).containsExactly("locked", "stale lock");
    }
}
