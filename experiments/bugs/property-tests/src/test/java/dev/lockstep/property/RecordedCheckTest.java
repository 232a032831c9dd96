package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Verdicts;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.checks.ViolatedCheck;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.FailureRate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** A capsule records which check failed, so a replay does not depend on the name of the violation. */
class RecordedCheckTest {

    @TempDir
    private Path directory;

    public enum Flaw {
        NONE,
        COMPUTED_NAME,
        NAME_OF_ANOTHER_CHECK,
        AT_END,
        EXCEPTION,
        UNDECIDED
    }

    public record Settings(Flaw flaw) {}

    /** Reports violations under names that neither its fields nor its code contain. */
    static final class Audit implements Invariant {
        private final Flaw flaw;
        private long responses;

        Audit(Settings settings) {
            flaw = settings.flaw();
        }

        @Override
        public String name() {
            return "audit";
        }

        @Override
        public boolean isDeferrable() {
            return true;
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            if (event instanceof ClientEvent.Succeeded && ++responses == 3) {
                switch (flaw) {
                    case COMPUTED_NAME -> throw new InvariantViolation(computedName(), "wrong");
                    case NAME_OF_ANOTHER_CHECK -> throw new InvariantViolation("answer-limit", "wrong");
                    case EXCEPTION -> throw new IllegalStateException("wrong");
                    default -> {}
                }
            }
        }

        @Override
        public void finish(long endNanos) {
            if (flaw == Flaw.AT_END) {
                throw new InvariantViolation(computedName(), "wrong");
            }
        }

        @Override
        public List<Undecided> undecided() {
            return flaw == Flaw.UNDECIDED ? List.of(new Undecided(computedName(), "the run", 0, "gave up")) : List.of();
        }

        @Override
        public Examined examined() {
            return Examined.of(responses, "responses");
        }

        private String computedName() {
            return "rule" + responses;
        }
    }

    private static Capsule failure(Flaw flaw, int groups, int threads) {
        Scenario scenario = Scenario.fromYaml("{protocol: echo, nodes: 6, duration: 3s, clients: " + groups
                + ", groups: " + groups + ", workload: {openLoop: {rate: 2000}}, options: {breakAfter: 1000000}"
                + ", checks: {undecided: FAIL, custom: [{type: '" + Audit.class.getName() + "', settings: {flaw: "
                + flaw + "}}]}}");
        Run run = Runner.prepare(scenario, 1).threads(threads);
        return Capsule.of(run, run.execute(ProgressListener.NONE));
    }

    private static Path edited(Path file, Consumer<ObjectNode> edit) throws IOException {
        ObjectNode tree = (ObjectNode) LockstepMapper.json().readTree(Files.readString(file));
        edit.accept(tree);
        return Files.writeString(file, tree.toString());
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({
        "COMPUTED_NAME, 1, 1",
        "COMPUTED_NAME, 1, 2",
        "COMPUTED_NAME, 2, 1",
        "COMPUTED_NAME, 2, 2",
        "NAME_OF_ANOTHER_CHECK, 1, 1",
        "AT_END, 1, 2",
        "AT_END, 2, 2",
        "EXCEPTION, 1, 2",
        "UNDECIDED, 1, 1",
        "UNDECIDED, 2, 1"
    })
    void aCapsulePassesAfterTheFixButNotWithoutItsCheck(Flaw flaw, int groups, int threads) throws IOException {
        Path file = failure(flaw, groups, threads).write(directory);
        assertThat(Capsule.read(file).check()).isEqualTo("audit");

        edited(file, tree -> ((ObjectNode) tree.at("/scenario/checks/custom/0/settings")).put("flaw", "NONE"));
        edited(file, tree -> tree.withObjectProperty("classes").put(Audit.class.getName(), "before the fix"));
        Verdicts.assertPassed(Simulations.replay(file));

        edited(file, tree -> ((ObjectNode) tree.at("/scenario/checks")).remove("custom"));
        assertThatThrownBy(() -> Simulations.replay(file)).hasMessageContaining("audit is no longer checked");
    }

    @Test
    void aCapsuleOfAnEarlierRevisionPassesOnlyIfTheUsersClassesHaveChanged() throws IOException {
        Path file =
                edited(failure(Flaw.COMPUTED_NAME, 1, 1).write(directory), RecordedCheckTest::hideInEarlierRevision);
        assertThatThrownBy(() -> Simulations.replay(file))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("UNDECIDED", "is unchanged");

        edited(file, tree -> tree.withObjectProperty("classes").put(Audit.class.getName(), "before the fix"));
        Verdicts.assertPassed(Simulations.replay(file));

        edited(file, tree -> tree.remove("classes"));
        assertThatThrownBy(() -> Simulations.replay(file)).hasMessageContainingAll("UNDECIDED", "may be unchanged");
    }

    @Test
    void anAssertionOfAnEarlierRevisionIsUndecidedUnlessItsRunRepeats() throws IOException {
        Path file = edited(failure(Flaw.COMPUTED_NAME, 1, 1).write(directory), tree -> {
            hideInEarlierRevision(tree);
            tree.withObjectProperty("violation").put("invariant", Capsule.ASSERTION);
        });
        assertThatThrownBy(() -> Simulations.replay(file)).hasMessageContainingAll("UNDECIDED", "is unchanged");

        String fingerprint =
                Runner.run(Capsule.read(file).resolvedScenario(), 1).fingerprint();
        edited(file, tree -> tree.put("fingerprint", fingerprint));
        assertThat(Simulations.replay(file).fingerprint()).isEqualTo(fingerprint);
    }

    /** Makes the failure disappear, although no class has changed. */
    private static void hideInEarlierRevision(ObjectNode capsule) {
        capsule.withObjectProperty("scenario").put("runtimeRevision", RuntimeRevision.LATEST - 1);
        ((ObjectNode) capsule.at("/scenario/checks/custom/0/settings")).put("flaw", "NONE");
    }

    @Test
    void aCapsuleOfVersionOneGainsItsCheckWhenATestSavesItAgain() throws IOException {
        Path old = edited(
                failure(Flaw.COMPUTED_NAME, 1, 1).write(directory),
                tree -> tree.put("formatVersion", 1).remove("check"));
        assertThat(Capsule.read(old).check()).isNull();
        // an interrupted sweep embeds its capsules in another file
        assertThat(Capsule.read("run=0", LockstepMapper.json().readTree(Files.readString(old)))
                        .check())
                .isNull();

        String saved = String.valueOf(catchThrowable(() -> Simulations.replay(old)))
                .lines()
                .filter(line -> line.startsWith("capsule  "))
                .findFirst()
                .orElseThrow()
                .substring("capsule  ".length());

        assertThat(Capsule.read(Path.of(saved)).check()).isEqualTo("audit");
    }

    @Test
    void theCheckAndTheRateAreTopLevelFieldsThatCopiesKeep() throws IOException {
        Capsule capsule = failure(Flaw.COMPUTED_NAME, 1, 1)
                .withRate(new FailureRate(2, 9))
                .withLog(null)
                .anchored(List.of());
        Path file = capsule.write(directory);

        assertThat(file).content().endsWith(",\"check\":\"audit\",\"rate\":{\"failed\":2,\"runs\":9}}\n");
        assertThat(Capsule.read(file).check()).isEqualTo("audit");
        assertThat(Capsule.read(file).rate()).isEqualTo(new FailureRate(2, 9));

        edited(file, tree -> tree.putArray("check"));
        assertThatThrownBy(() -> Capsule.read(file))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContainingAll("corrupted", "check");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "raft | nodes: 3 | log-matching |",
                "raft | nodes: 6, clients: 2, groups: 2 | reads-are-current |",
                "raft | checks: {invariants: false} | log-matching | raft-safety is no longer checked",
                "raft | nodes: 3 | observer-failed |",
                "pbft | nodes: 4 | agreement |",
                "pbft | nodes: 4 | removed-part | removed-part is no longer checked",
                "raft | nodes: 3 | witness-holds-no-data | witness-holds-no-data is no longer checked",
                "raft | nodes: 6, clients: 2, groups: 2 | sessions-last | sessions-last is no longer checked",
                "raft | options: {reads: {mode: LOCAL_STALE}}, checks: {linearizability: false} | reads-are-current | reads-are-current is not run"
            })
    void aCompositeCheckDoesNotPassForAPartThatItLacks(
            String protocol, String fields, String property, String problem) {
        Scenario scenario = Scenario.fromYaml(
                "{protocol: " + protocol + ", " + fields + ", duration: 2s, workload: {openLoop: {rate: 10}}}");
        RunResult result = Runner.run(scenario, 1);
        Violation violation = new Violation(property, "", 5, 5, 0);

        Optional<String> why =
                new ViolatedCheck(scenario, violation, List.of(protocol + "-safety"), result.checks()).whyUndecided();

        if (problem == null) {
            assertThat(why).isEmpty();
        } else {
            assertThat(why.orElseThrow()).startsWith(problem);
        }
    }
}
