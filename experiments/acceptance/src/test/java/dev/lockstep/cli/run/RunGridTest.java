package dev.lockstep.cli.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunGridTest {

    @TempDir
    private Path directory;

    private record Output(int exitCode, String text) {}

    private static Output lockstep(String command, String... options) {
        return execute(Stream.concat(
                        Stream.of(command, "raft", "--duration=2s", "--set=workload.rate=20", "--summary"),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private static Output execute(String... words) {
        CapturedOutput text = new CapturedOutput();
        PrintStream stream = new PrintStream(text, true, UTF_8);
        return new Output(Verbose.execute(words, stream, stream), text.toString(UTF_8));
    }

    @Test
    void aListPrintsTheSweepOfOneSeed() {
        Output run = lockstep("run", "--set=nodes=3,5");

        assertThat(run).isEqualTo(lockstep("sweep", "--set=nodes=3,5", "--seeds=1"));
        assertThat(run.exitCode).isZero();
    }

    @Test
    void aListSaysThatItSkipsTheProcedureOfAnExperimentAndItsManyTrials() {
        Output output = execute("run", "raft-election", "--set=nodes=3,5", "--summary");

        assertThat(output.exitCode).as(output.text).isZero();
        assertThat(output.text).contains("only the scenario of raft-election", "seeds 1..10\n");
    }

    @Test
    void aTextWithCommasThatItsFieldAcceptsIsOneValue() {
        assertThat(lockstep("run", "--set=name=a,b").text).startsWith("a,b: raft, 5 nodes");
        assertThat(lockstep("run", "--set=name=a,b", "--set=nodes=3,5").text)
                .contains("raft, 3 or 5 nodes", "; name=a,b\n");
    }

    @Test
    void anErrorInAnotherFieldDoesNotMakeATextAList() {
        assertThat(lockstep("diagnose", "--set=name=a,b", "--set=nodes=x").text).contains("nodes=x must be an integer");
    }

    @Test
    void anInvalidCellIsRejectedBeforeAnyRun() {
        Output output = lockstep("run", "--set=nodes=3,none", "--out=" + directory.resolve("out"));

        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.text).contains("nodes=none");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aFailedCheckInALaterCellFailsTheCommand() {
        Output output = lockstep("run", "--set=eventLimit=1000000,300", "--out=" + directory);

        assertThat(output.exitCode).as(output.text).isOne();
        assertThat(directory.resolve("capsules")).isNotEmptyDirectory();
    }

    @Test
    void aValueThatAListWouldReplaceAmongArmsIsRejected() {
        Output output =
                lockstep("run", "--arm=nodes=3", "--set=network={loss: 0},{loss: 0.1}", "--set=network.latency=5ms");

        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.text).contains("--set network.latency=5ms must not follow network={loss: 0},{loss: 0.1}");
    }

    @Test
    void aPictureOfSeveralCellsIsRefusedWithTheCommandForTheFirst() {
        Output output = lockstep("run", "--set=nodes=3,5", "--picture=" + directory.resolve("run.html"));

        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.text).contains("--set nodes=3 --picture");
    }
}
