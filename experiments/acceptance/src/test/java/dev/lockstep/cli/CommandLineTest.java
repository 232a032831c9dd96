package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.RuntimeRevision;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class CommandLineTest {

    @TempDir
    private Path folder;

    @Test
    void aRunPrintsItsSeedInItsFirstLine() {
        Output output = execute("run", "echo-test", "--seed", "7");
        assertThat(output.exitCode).isZero();
        assertThat(output.out.lines().findFirst().orElseThrow()).endsWith(", seed 7");
        assertThat(output.out).contains("fingerprint").contains("all checks held");
        assertThat(output.err).isEmpty();
    }

    @Test
    void theSeedIsOneIfNoneIsGiven() {
        assertThat(execute("run", "echo-test").out).contains(", seed 1\n");
    }

    @Test
    void jsonOutputIsOneObjectAndNothingElse() {
        Output output = execute("run", "echo-test", "--json");
        assertThat(output.out.lines()).hasSize(1);
        JsonNode result = LockstepMapper.json().readTree(output.out);
        for (String field : List.of(
                "scenario",
                "seed",
                "fingerprint",
                "events",
                "virtualSeconds",
                "wallSeconds",
                "cpuSeconds",
                "violations",
                "latency",
                "succeededPerSecond",
                "messages",
                "measures")) {
            assertThat(result.has(field)).as(field).isTrue();
        }
        assertThat(result.get("scenario").stringValue(null)).isEqualTo("echo-test");
        assertThat(result.get("virtualSeconds").doubleValue(0)).isEqualTo(2);
        assertThat(output.err).isEmpty();
    }

    @Test
    void aYamlFileRunsLikeAnExperimentOfTheCatalogue() throws IOException {
        Path file = write("mine.yaml", "name: mine\nprotocol: echo\nduration: 2s\n");
        Output output = execute("run", file.toString(), "--set", "clients=3");
        assertThat(output.exitCode).isZero();
        assertThat(output.out).startsWith("mine: echo, ").contains(", seed 1\n");
    }

    @Test
    void aFailedCheckWritesACapsuleAndOpensWithTheCommandsThatExplainAndReplayIt() throws IOException {
        Output output = execute("run", "echo-test", "--set", "options.breakAfter=100", "--out", folder.toString());
        assertThat(output.exitCode).isEqualTo(1);
        assertThat(files())
                .containsExactly("capsule-echo-test-seed-1.json", "history.edn", "history.jsonl", "run.json");
        Path capsule = folder.resolve("capsule-echo-test-seed-1.json");
        List<String> lines = output.out.lines().toList();
        assertThat(lines.subList(4, 6))
                .satisfiesExactly(
                        explain -> assertThat(explain).contains("explain " + capsule),
                        replay -> assertThat(replay).contains("replay " + capsule));
    }

    @Test
    void aThresholdThatIsCrossedDecidesTheExitCode() {
        Output kept = execute("run", "echo-test", "--threshold", "latency.p95<1s", "--threshold", "failed<1%");
        assertThat(kept.exitCode).isZero();
        assertThat(kept.out).contains("threshold    latency.p95<1s  met: ");
        Output crossed = execute("run", "echo-test", "--threshold", "latency.p95<1us", "--json");
        assertThat(crossed.exitCode).isEqualTo(1);
        assertThat(crossed.out.lines()).hasSize(1);
        assertThat(crossed.err).contains("latency.p95<1us  CROSSED: ");
        Output unknown = execute("run", "echo-test", "--threshold", "latncy.p50<1s");
        assertThat(unknown.exitCode).isEqualTo(2);
        assertThat(unknown.err).contains("did you mean latency.p").hasLineCount(1);
    }

    @Test
    void aCapsuleReplaysToTheSameViolation() {
        execute("run", "echo-test", "--set", "options.breakAfter=100", "--out", folder.toString());
        Output output = execute(
                "replay", folder.resolve("capsule-echo-test-seed-1.json").toString());
        assertThat(output.exitCode).as("a check failed, as before").isEqualTo(1);
        assertThat(output.out).contains("answer-limit").contains("\nreproduced: answer number 100");
    }

    @Test
    void aReplayInWhichAllChecksHoldSaysThatTheFailureDidNotComeBack() throws IOException {
        execute("run", "echo-test", "--set", "options.breakAfter=100", "--out", folder.toString());
        Path capsule = folder.resolve("capsule-echo-test-seed-1.json");
        Files.writeString(capsule, Files.readString(capsule).replace("\"breakAfter\":100", "\"breakAfter\":0"));
        Output output = execute("replay", capsule.toString());
        assertThat(output.exitCode).isZero();
        assertThat(output.out).contains("\nPASSED: all checks held, the failure did not recur; tried ");
    }

    @Test
    void helpAndVersionAloneMatchTheFullParser() {
        for (String option : List.of("--help", "-h", "--version", "-V")) {
            assertThat(execute(option).out).isNotEmpty().isEqualTo(execute(option, "--").out);
        }
    }

    @Test
    void trialsPrintOneJsonObjectWithTheFieldsOfASweep() {
        Output output = execute("run", "echo-test", "--json", "--trials", "3");
        assertThat(output.out.lines()).hasSize(1);
        JsonNode result = LockstepMapper.json().readTree(output.out);
        assertThat(result.propertyNames())
                .contains("scenario", "seeds", "fingerprint", "wallSeconds", "cpuSeconds", "violations", "cells");
    }

    @Test
    void measurementsOfAFileTravelWithWhatIsWritten() throws IOException {
        Path csv = write("mine.csv", "# mine\nfrom,to,rtt_p50_ms,rtt_p90_ms\nmoon,moon,8,9.5\n");
        String out = folder.resolve("out").toString();
        String topology = "network.topology={regions: {names: [moon], csv: " + csv + "}}";
        Output failed = execute("run", "echo-test", "--set", topology, "--set", "options.breakAfter=9", "--out", out);
        assertThat(failed.exitCode).isEqualTo(1);
        Files.delete(csv);
        Output output = execute("replay", out + "/capsule-echo-test-seed-1.json");
        assertThat(output.out).contains("\nreproduced: answer number 9");
        assertThat(execute("diff", out, out).exitCode).isZero();
    }

    @Test
    void aReplayThatGoesAnotherWaySaysWhatDiffers() throws IOException {
        execute("run", "echo-test", "--set", "options.breakAfter=100", "--out", folder.toString());
        Path capsule = folder.resolve("capsule-echo-test-seed-1.json");
        Files.writeString(capsule, Files.readString(capsule).replace("\"breakAfter\":100", "\"breakAfter\":90"));
        Output output = execute("replay", capsule.toString());
        assertThat(output.exitCode).isEqualTo(1);
        assertThat(output.out)
                .contains("\nFAILED: the same faults still violate the check")
                .contains("event of the violation: 406 in the capsule, 366 in the new run");
    }

    @Test
    void jsonOutputOfAFailedRunStaysOneObject() {
        Output output =
                execute("run", "echo-test", "--json", "--set", "options.breakAfter=5", "--out", folder.toString());
        assertThat(output.exitCode).isEqualTo(1);
        JsonNode violations = LockstepMapper.json().readTree(output.out).get("violations");
        assertThat(violations).hasSize(1);
        assertThat(violations.get(0).get("invariant").stringValue(null)).isEqualTo("answer-limit");
        assertThat(output.err).contains("replay ");
    }

    @Test
    void aNodeThatThrowsIsAViolationThatReplays() {
        Output output =
                execute("run", "echo-test", "--seed", "9", "--set", "options.throwAfter=3", "--out", folder.toString());
        assertThat(output.exitCode).isEqualTo(1);
        assertThat(output.out)
                .contains("violation of node-failed at event ")
                .contains("planted failure at dev.lockstep.scenario.EchoProtocol$Replica.receive(EchoProtocol.java:");
        Output replay = execute(
                "replay", folder.resolve("capsule-echo-test-seed-9.json").toString());
        assertThat(replay.exitCode).isEqualTo(1);
        assertThat(replay.out).contains("\nreproduced: node ");
    }

    @Test
    void aProtocolThatCannotBeSetUpExitsWithThree() {
        Output output = execute("run", "echo-test", "--seed", "9", "--set", "options.throwAfter=-1");
        assertThat(output.exitCode).isEqualTo(3);
        assertThat(output.err).contains("planted defect");
    }

    @Test
    void diffNamesTheFirstEventInWhichTwoRunsDiffer() {
        Path left = folder.resolve("left");
        Path right = folder.resolve("right");
        execute("run", "echo-test", "--out", left.toString());
        execute("run", "echo-test", "--out", right.toString(), "--set", "costs.receiveMessage=9us");
        Output output = execute("diff", left.toString(), right.toString());
        assertThat(output.exitCode).isEqualTo(1);
        assertThat(output.out)
                .contains("A: scenario echo-test, seed 1, fingerprint ")
                .contains("the first event that differs")
                .containsPattern("\n  A  #\\d+ at \\d+(\\.\\d+)?(s|ms|us|ns): .*\n       caused by #")
                .doesNotContain("(caused by");
    }

    @Test
    void diffOfARunWithItselfFindsNothing() {
        execute("run", "echo-test", "--out", folder.toString());
        Output output =
                execute("diff", folder.toString(), folder.resolve("run.json").toString());
        assertThat(output.exitCode).isZero();
        assertThat(output.out).contains("the runs are the same");
    }

    @Test
    void listShowsExperimentsProtocolsAndBehaviours() {
        assertThat(execute("list").out)
                .contains("echo-test", "echoes for two seconds")
                .contains("raft", "answers what it is asked")
                .contains("twins", "runs a second copy")
                .contains(
                        "pbft: ",
                        "equivocate-checkpoints",
                        "bad-authenticators",
                        "pbft client: sends requests with MACs");
    }

    @Test
    void theSchemaIsJson() {
        assertThat(LockstepMapper.json()
                        .readTree(execute("schema").out)
                        .get("$schema")
                        .stringValue(null))
                .isEqualTo("https://json-schema.org/draft/2020-12/schema");
    }

    @Test
    void versionAndHelpGoToStandardOutput() {
        assertThat(execute("--version").out)
                .matches("lockstep \\d+\\.\\d+.* \\(release " + RuntimeRevision.LATEST + "\\)\\R");
        Output help = execute("--help");
        assertThat(help.exitCode).isZero();
        assertThat(help.out).contains("run", "replay", "First steps");
        assertThat(execute("run", "--help").out).contains("--seed", "--set", "capsule");
    }

    @Test
    void noCommandAtAllShowsTheHelp() {
        Output output = execute();
        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.out).contains("First steps");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run nonsense | file not found: scenario=nonsense must be a YAML file",
                "rnu echo-test | did you mean run",
                "run echo-test --sed 4 | --seed",
                "run echo-test --seed x | '''--seed'': x must be an integer'",
                "run | Missing required parameter: 'SCENARIO'",
                "run echo-test --set nodes | --set nodes must have the form path=value",
                "run echo-test --set nodes=abc | nodes=abc must be an integer",
                "run echo-test --set nodes=0 | nodes=0 must be between 1 and 1000000",
                "run echo-test --set nodes=2.5 | nodes=2.5 must be an integer",
                "run echo-test --set network.loss=2 | network.loss=2.0 must be a probability between 0 and 1",
                "run echo-test --set network.lsos=0.1 | network.lsos=0.1 is unknown, did you mean loss?",
                "run echo-test --set duration=-5s | duration=-5s must be above 0s",
                "run echo-test --set duration=5 | duration=5 must be a duration with units",
                "run echo-test --set duration=5parsecs | duration=5parsecs must be a duration with units",
                "run echo-test --set options.breakAfter=-1 | options.breakAfter=-1 must not be negative",
                "run echo-test --set options.brakeAfter=1 | options.brakeAfter=1 is unknown, did you mean breakAfter?",
                "run echo-test --set protocol=paxos | protocol=paxos must be one of: anti-entropy, ",
                "run echo-test --set protocol=paxos | to load your own protocol, add --with PATH",
                "run echo-test --set faults.3={} | must have an index from 0 to 0 instead of 3",
                "run echo-test --set nodes.x=3 | --set nodes.x=3 descends into nodes=3, which has no fields",
                "run echo-test --set faults.0={crash:{node:77,at:1s}} | node=77",
                "run echo-test --set faults.0={crash:{node:king,at:1s}} | node=king",
                "run echo-test --set faults.0={partition:{at:1s,groups:[[0],[9]]}} | groups[1]=9",
                "run echo-test --set faults.0={crash:{node:0,at:1h}} | must be before the end of the run",
                "run echo-test --set faults.0={crush:{node:0,at:1s}} | is unknown, did you mean crash?",
                "run echo-test --set network.topology={regions:{names:[mars-1]}} | mars-1",
                "run echo-test --set workload.openLoop.rate=-1 | workload.openLoop.rate=-1 must be above 0",
                "run echo-test --set workload.openLoop.start=5s | workload.start=5s must be before the end of the run",
                "run echo-test --set randomFaults={} | randomFaults.healAt=30s must be before the end of the run",
                "run echo-test --set clients=99999999999 |"
                        + " clients=99999999999 must be an integer of at most 2147483647",
                "run echo-test --set network.topology={regions:{names:[moon],csv:no.csv}} | regions.csv=no.csv must be",
                "run echo-test --set protocol=raft --set options.heartbeatInterval=2s | heartbeatInterval=2s must be"
                        + " below",
                "run echo-test --set costs.apply=-1us | costs.apply=-1us must not be negative",
                "run echo-test --set workload.openLoop.start=-1s | workload.openLoop.start=-1s must not be negative",
                "run echo-test --set randomFaults.crashes=1000000000 | must be between 0 and 100000",
                "run echo-test --seed 9223372036854775807 --trials 2 | must leave room for the seeds of 2 trials",
                "run echo-test --set faults.0=null |"
                        + " faults[0]=null must be an object with exactly one of these fields: crash",
                "run echo-test --set faults.0={partition:{at:1s,groups:[[0],[null]]}} | faults[0].partition.groups",
                "run echo-test --set network.topology={regions:{names:[null]}} | names[0]=null must be a string",
                "run echo-test --trials 0 | --trials 0 must be at least 1",
                "run echo-test --json --trials x | x must be an integer",
                "run echo-test --json --set network.loss=2 | network.loss=2.0 must be a probability between 0 and 1",
                "replay nowhere.json | file=nowhere.json cannot be read: there is no such file",
                "diff nowhere.json elsewhere.json | file=nowhere.json cannot be read: there is no such file"
            })
    void badInputIsToldInOneLineAndWritesNothing(String command, String message) throws IOException {
        String[] args = command.replace(" {", "{").replace(": ", ":").split(" ");
        Output output =
                execute(Stream.of(args).map(arg -> arg.replace(":", ": ")).toArray(String[]::new));
        assertThat(output.err.lines()).hasSize(1);
        assertThat(output.err).startsWith("lockstep: ").contains(message);
        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.out).isEmpty();
        assertThat(files()).isEmpty();
    }

    @Test
    void aMisspeltFieldInAFileIsTold() throws IOException {
        Path file = write("mine.yaml", "protocol: echo\nnoeds: 3\n");
        Output output = execute("run", file.toString());
        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.err).contains(file + ": line 2: noeds=3 is unknown, did you mean nodes?");
    }

    @Test
    void aFileThatIsNoYamlIsTold() throws IOException {
        Path file = write("mine.yaml", "protocol: [echo\n");
        Output output = execute("run", file.toString());
        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.err.lines()).hasSize(1);
        assertThat(output.err).contains("mine.yaml");
    }

    @Test
    void filesThatAreNoScenarioAreTold() throws IOException {
        assertRefused(write("empty.yaml", ""), "the input is empty");
        assertRefused(
                write("tab.yaml", "protocol: echo\n\tnodes: 3\n"), "line 2, column 1: the line is indented with a tab");
        assertRefused(write("two.yaml", "protocol: echo\n---\nprotocol: echo\n"), "only one value is allowed");
        assertRefused(write("twice.yaml", "protocol: echo\nnodes: 3\nnodes: 4\n"), "Duplicate field 'nodes'");
        assertRefused(folder, "must be a YAML file, but is a directory");
        Path binary = folder.resolve("binary.yaml");
        Files.write(binary, new byte[] {(byte) 0xff, (byte) 0xd8, 0, 1});
        assertRefused(binary, "must be UTF-8 text");
    }

    private static void assertRefused(Path scenario, String message) {
        Output output = execute("run", scenario.toString());
        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.err.lines()).singleElement().asString().contains(scenario.toString(), message);
        assertThat(output.out).isEmpty();
    }

    @Test
    void anOutputFolderThatIsAFileIsRefusedBeforeTheRun() throws IOException {
        Path file = write("taken", "");
        Output output = execute("run", "echo-test", "--out", file.toString());
        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.err.lines()).singleElement().asString().contains("must be a directory that can be created");
        assertThat(output.out).isEmpty();
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private static Output execute(String... args) {
        ByteArrayOutputStream out = new CapturedOutput();
        ByteArrayOutputStream err = new CapturedOutput();
        int exitCode = Verbose.execute(
                args,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Output(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private record Output(int exitCode, String out, String err) {}
}
