package dev.lockstep.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.fault.FaultIntensity;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.DiskFate;
import dev.lockstep.sampling.PremiseSearch;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RandomAdministration;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Arrivals;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationMix;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

class CapsuleTest {

    @TempDir
    private Path folder;

    /** A quorum is up and connected, but the clients stop sending requests. */
    private static final Scenario DOOMED = Scenario.builder("neglectful-raft")
            .name("doomed")
            .set("options.victims", "ALL")
            .set("options.from", "36s")
            .nodes(3)
            .clients(2)
            .workload(new OpenLoop(Arrivals.POISSON, 50, Duration.ofSeconds(1), null, OperationMix.defaults()))
            .duration(DurationText.parse("1m"))
            .randomFaults(FaultIntensity.defaults())
            .faults(FaultPlan.of(
                    new NodeFault.Crash(NodeTarget.role("leader"), DurationText.parse("31s"), null, DiskFate.KEEP)))
            .checks(new Checks(true, Duration.ofSeconds(8), null, false))
            .build();

    @Test
    void aFailureOfRaftReplaysToTheSameEventAndFingerprint() {
        Capsule capsule = doomedCapsule();
        assertThat(capsule.violation().invariant()).isEqualTo("progress");
        Capsule read = Capsule.read(capsule.write(folder));
        assertThat(LockstepMapper.json().write(read))
                .isEqualTo(LockstepMapper.json().write(capsule));
        assertThat(read.replay(ProgressListener.NONE).differences()).isEmpty();
    }

    @Test
    void aCapsuleThatAnEditorHasLaidOutAnewIsTheSame() throws IOException {
        Capsule capsule = doomedCapsule();
        Path file = capsule.write(folder);
        ObjectMapper editor = new ObjectMapper();
        JsonNode tree = editor.readTree(Files.readString(file));
        ObjectNode turned = editor.createObjectNode();
        List<String> names = new ArrayList<>();
        tree.propertyNames().forEach(names::add);
        Collections.reverse(names);
        names.forEach(name -> turned.set(name, tree.get(name)));
        turned.put("seed", (double) capsule.seed());
        String text = editor.writerWithDefaultPrettyPrinter().writeValueAsString(turned);
        Files.writeString(
                file, "\ufeff" + text.replace("  ", "\t").replaceAll("\\R", "\r\n"), StandardCharsets.UTF_16LE);

        assertThat(Capsule.isCapsule(file)).isTrue();
        assertThat(LockstepMapper.json().write(Capsule.read(file)))
                .isEqualTo(LockstepMapper.json().write(capsule));
    }

    @Test
    void theFaultsOfACapsuleAreAimedAtIdsAndNotDrawnAgain() {
        Capsule capsule = doomedCapsule();
        assertThat(capsule.faults().size()).isGreaterThan(2);
        assertThat(capsule.faults().faults().get(0).targets())
                .allSatisfy(target -> assertThat(target.isRole()).isFalse());
        assertThat(capsule.resolvedScenario().randomFaults()).isNull();
    }

    @Test
    void theActionsOfACapsuleAreNamedAndNotDrawnAgain() {
        // once an action has removed a member, the crash would end the quorum, and no progress would be due
        Scenario administered = DOOMED.toBuilder()
                .faults(DOOMED.faults().without(0))
                .randomAdministration(RandomAdministration.defaults())
                .build();
        long seed = PremiseSearch.first(
                "the run fails after its last action",
                Long::valueOf,
                candidate -> failsAfterItsLastAction(administered, candidate));
        Run run = Runner.prepare(administered, seed);
        Capsule capsule = Capsule.of(run, run.execute(ProgressListener.NONE));

        Capsule read = Capsule.read(capsule.write(folder));

        assertThat(read.resolvedScenario().randomAdministration()).isNull();
        assertThat(read.resolvedScenario().administration())
                .hasSize(8)
                .isEqualTo(administered.withDrawnAdministration(seed).administration());
        assertThat(read.anchors())
                .as("of faults, and behind them of actions")
                .extracting(Anchor::fault)
                .contains(0, read.faults().size() + 7);
        assertThat(read.replay(ProgressListener.NONE).differences()).isEmpty();
    }

    private static boolean failsAfterItsLastAction(Scenario scenario, long seed) {
        Duration last = scenario.withDrawnAdministration(seed)
                .administration()
                .getLast()
                .at();
        return Runner.run(scenario, seed).violations().stream()
                .anyMatch(violation -> violation.timeNanos() > last.toNanos());
    }

    @Test
    void aRunWhoseChecksHeldHasNoCapsule() {
        Run run = Runner.prepare(
                DOOMED.toBuilder()
                        .checks(Checks.none())
                        .duration(Duration.ofSeconds(45))
                        .build(),
                1);
        RunResult result = run.execute(ProgressListener.NONE);
        assertThatThrownBy(() -> Capsule.of(run, result)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aCapsuleThatIsCutOffAnywhereIsRefused() throws IOException {
        Path file = doomedCapsule().write(folder);
        String text = Files.readString(file).strip();
        for (int length = 0; length < text.length(); length += 1 + text.length() / 50) {
            Files.writeString(file, text.substring(0, length));
            assertRefused(file, "truncated or not valid JSON");
        }
    }

    @Test
    void aForeignFileIsRefused() throws IOException {
        Path file = folder.resolve("foreign.json");
        Files.writeString(file, "{\"format\": \"lockstep-run\"}");
        assertRefused(file, "must be a lockstep-capsule, but is a lockstep-run");
        Files.writeString(file, "{\"a\": 1}");
        assertRefused(file, "declares no format");
        Files.write(file, new byte[] {(byte) 0xff, (byte) 0xd8, 0, 1});
        assertRefused(file, "must be UTF-8 text");
    }

    @Test
    void aCapsuleOfANewerVersionIsRefused() throws IOException {
        Path file = doomedCapsule().write(folder);
        Files.writeString(file, Files.readString(file).replace("\"formatVersion\":2", "\"formatVersion\":3"));
        assertRefused(file, "has formatVersion=3");
        Files.writeString(file, Files.readString(file).replace("\"formatVersion\":3", "\"formatVersion\":0"));
        assertRefused(file, "formatVersion=0 must be at least 1");
    }

    @Test
    void aDamagedFieldIsNamed() throws IOException {
        Path file = doomedCapsule().write(folder);
        Files.writeString(file, Files.readString(file).replace("\"seed\":1", "\"seed\":\"one\""));
        assertRefused(file, "seed=one must be an integer");
    }

    @Test
    void writingLeavesNoTemporaryFile() throws IOException {
        doomedCapsule().write(folder);
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files.map(file -> file.getFileName().toString())).containsExactly("capsule-doomed-seed-1.json");
        }
    }

    private static void assertRefused(Path file, String reason) {
        assertThatThrownBy(() -> Capsule.read(file))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining(file.toString())
                .hasMessageContaining(reason);
    }

    private static Capsule doomedCapsule() {
        Run run = Runner.prepare(DOOMED, 1);
        return Capsule.of(run, run.execute(ProgressListener.NONE));
    }

    @Test
    void anotherFailureOfTheSameNameAndSeedGetsItsOwnFileOnce() {
        Capsule first = doomedCapsule();
        Run run = Runner.prepare(DOOMED.toBuilder().clients(1).build(), first.seed());
        Capsule second = Capsule.of(run, run.execute(ProgressListener.NONE));

        List<Path> files = Stream.of(first, second, first, second)
                .map(capsule -> capsule.write(folder))
                .toList();

        assertThat(files.get(0))
                .hasFileName("capsule-doomed-seed-" + first.seed() + ".json")
                .isEqualTo(files.get(2));
        assertThat(files.get(1)).isEqualTo(files.get(3));
        assertThat(Capsule.read(files.get(0)).fingerprint()).isEqualTo(first.fingerprint());
        assertThat(Capsule.read(files.get(1)).fingerprint()).isEqualTo(second.fingerprint());
        assertThat(folder.toFile().list()).hasSize(2);
    }

    @Test
    void aCapsuleKeepsAnUnrelatedFileOfItsName() throws IOException {
        Capsule capsule = doomedCapsule();
        Path notes = Files.writeString(Capsule.file(folder, "doomed", "", capsule.seed()), "my notes");

        assertThat(Capsule.read(capsule.write(folder)).fingerprint()).isEqualTo(capsule.fingerprint());
        assertThat(notes).hasContent("my notes");
    }
}
