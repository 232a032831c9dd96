package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.checks.ViolatedCheck;
import dev.lockstep.shrink.LastingReplay;
import dev.lockstep.shrink.LastingReplay.Outcome;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.migration.UnrecordedCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** A saved failure passes after the fix, and fails until then. Another seed stands for an edit that changes the random values. */
@Tag("ci")
class PinnedFailureTest {

    private static final String NETWORK = "network: {topology: {mesh: {delay: {uniform: {min: 1ms, max: 20ms}}}}}";

    @TempDir
    private Path directory;

    public enum Flaw {
        NONE,
        UNDECIDED,
        /** The first two responses arrive in the wrong order. */
        ORDER,
        /** The first response is late. */
        DEADLINE,
        /** The wrong order is only reported at the end. */
        AT_END,
        EXCEPTION
    }

    enum Rule {
        OLDEST_FIRST
    }

    public record Settings(Flaw flaw) {}

    /** Throws under other names than its own. */
    static final class Responses implements Invariant {
        private final Flaw flaw;
        private long firstInvoked = -1;
        private long invokedNanos;
        private long responses;
        private boolean isReordered;

        Responses(Settings settings) {
            flaw = settings.flaw();
        }

        @Override
        public String name() {
            return "responses";
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            if (event instanceof ClientEvent.Invoked invoked && firstInvoked < 0) {
                firstInvoked = invoked.operationId();
                invokedNanos = timeNanos;
            } else if (event instanceof ClientEvent.Succeeded done && responses++ == 0) {
                isReordered = done.operationId() != firstInvoked;
                if (flaw == Flaw.ORDER && isReordered) {
                    throw new InvariantViolation("in-order", "reordered").rule("first");
                } else if (flaw == Flaw.EXCEPTION && isReordered) {
                    throw new IllegalStateException("reordered");
                } else if (flaw == Flaw.DEADLINE && timeNanos - invokedNanos > 20_000_000) {
                    throw new InvariantViolation("late-" + responses, "late");
                }
            }
        }

        @Override
        public void finish(long endNanos) {
            if (flaw == Flaw.AT_END && isReordered) {
                throw new InvariantViolation(
                        Rule.OLDEST_FIRST.name().toLowerCase(Locale.ROOT).replace('_', '-'), "reordered");
            }
        }

        @Override
        public Examined examined() {
            return Examined.of(responses, "responses");
        }

        @Override
        public List<Undecided> undecided() {
            return flaw == Flaw.UNDECIDED ? List.of(new Undecided(name(), "the run", 0, "it gave up")) : List.of();
        }
    }

    private static Scenario echo(Flaw flaw, int groups) {
        return Scenario.fromYaml("{protocol: echo, nodes: 6, duration: 100ms, clients: " + groups + ", groups: "
                + groups + ", " + NETWORK
                + ", workload: {closedLoop: {outstanding: " + 2 * groups * groups
                + ", thinkTime: 0s, start: 0s}}, checks: {custom: [{type: '"
                + Responses.class.getName() + "', settings: {flaw: " + flaw + "}}]}}");
    }

    /** Returns the violation of the first seed that has one. */
    private static Violation violation(Scenario scenario) {
        return LongStream.rangeClosed(1, 100)
                .mapToObj(seed -> Runner.prepare(scenario, seed).findViolation(ProgressListener.NONE))
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow();
    }

    /** Returns a capsule of this violation whose own seed passes. */
    private static Capsule pinned(Scenario scenario, Violation violation) {
        for (long seed = 1; seed <= 100; seed++) {
            Run run = Runner.prepare(scenario, seed);
            if (run.findViolation(ProgressListener.NONE).isEmpty()) {
                return Capsule.of(run, violation);
            }
        }
        throw new AssertionError("every seed fails");
    }

    /** Returns a capsule that another version of the check wrote. */
    private static Capsule beforeAnEdit(Capsule capsule) {
        return RecordCopy.with(capsule, "classes", Map.of(Responses.class.getName(), "before the fix"));
    }

    private static LastingReplay replay(Capsule capsule) {
        return LastingReplay.of(capsule, ProgressListener.NONE);
    }

    @ParameterizedTest
    @CsvSource({"ORDER, 1", "ORDER, 2", "EXCEPTION, 1"})
    void anotherSeedFindsASafetyViolationOrAnException(Flaw flaw, int groups) {
        Scenario broken = echo(flaw, groups);
        Violation violation = violation(broken);
        Capsule capsule = pinned(broken, violation);

        assertThatThrownBy(() -> Simulations.replay(capsule.write(directory)))
                .hasMessageContainingAll("violation of " + violation.invariant(), "with another seed");
    }

    @ParameterizedTest
    @CsvSource({"ORDER, 1, 200", "ORDER, 2, 200", "EXCEPTION, 1, 200", "DEADLINE, 1, 200", "AT_END, 1, 0"})
    void aViolationUnderAnotherNamePassesAfterTheFix(Flaw flaw, int groups, int seeds) {
        LastingReplay replay = replay(beforeAnEdit(pinned(echo(Flaw.NONE, groups), violation(echo(flaw, groups)))));

        assertThat(replay.outcome()).isEqualTo(Outcome.HELD);
        assertThat(replay.whyUndecided()).isNull();
        assertThat(replay.otherSeeds().tried()).isEqualTo(seeds);
    }

    @ParameterizedTest
    @CsvSource({"ORDER", "EXCEPTION"})
    void anUndecidedOrRemovedCheckFailsTheTest(Flaw flaw) {
        Capsule capsule = pinned(echo(Flaw.UNDECIDED, 1), violation(echo(flaw, 1)));
        assertThatThrownBy(() -> Simulations.replay(capsule.write(directory)))
                .hasMessageStartingWith("UNDECIDED: ")
                .hasMessageContaining("responses is undecided");

        ((ObjectNode) capsule.scenario().path("checks")).remove("custom");
        assertThatThrownBy(() -> Simulations.replay(capsule.write(directory)))
                .hasMessageContaining("is no longer checked");
    }

    @ParameterizedTest
    @CsvSource({"DEADLINE", "AT_END"})
    void aUsersDeadlineDoesNotFailThroughOtherSeeds(Flaw flaw) {
        Scenario tight = echo(flaw, 1);

        assertThat(replay(pinned(tight, violation(tight))).outcome()).isEqualTo(Outcome.HELD);
    }

    @ParameterizedTest
    @CsvSource({"DEADLINE, HELD", "ORDER, SEED"})
    void aProtocolsOwnInvariantFailsThroughOtherSeedsUnlessItIsADeadline(Flaw flaw, Outcome expected) {
        Scenario scenario = Scenario.fromYaml("{protocol: echo-checked, options: {flaw: " + flaw
                + "}, nodes: 6, duration: 100ms, clients: 1, " + NETWORK
                + ", workload: {closedLoop: {outstanding: 2, thinkTime: 0s, start: 0s}}}");

        assertThat(replay(pinned(scenario, violation(scenario))).outcome()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"progress", "recovery", "event-limit", Capsule.ASSERTION})
    void aDeadlineOrAnAssertionGetsNoOtherSeeds(String check) {
        Capsule capsule = pinned(echo(Flaw.NONE, 1), new Violation(check, "late", 5, 5, 0));

        assertThat(replay(capsule).otherSeeds().text()).startsWith("tried no other seeds");
    }

    @ParameterizedTest
    @CsvSource({
        "'faults: [crash: {node: 1, at: 1s}]', true",
        "'faults: []', true",
        "'faultModel: {except: [crash]}', false",
        "'options: {suspicionMultiplier: 1000}', false"
    })
    void aCheckWithNothingToExamineMustPassInALongerRun(String fields, boolean passes) {
        Scenario scenario = Scenario.fromYaml("{protocol: swim, nodes: 4, duration: 2s, " + fields + "}");

        LastingReplay replay = replay(pinned(scenario, new Violation("suspicion-timeout", "early", 5, 5, 0)));

        assertThat(replay.whyUndecided() == null).as(replay.whyUndecided()).isEqualTo(passes);
    }

    /** All commits precede the end of the fault, so no term is established without further operations. */
    @ParameterizedTest
    @ValueSource(strings = {"", "{at: 500ms, client: 0, kind: PUT, key: x, value: a}"})
    void theLongerRunHasALoadIfShrinkingRemovedIt(String script) {
        Scenario scenario = Scenario.fromYaml("""
                protocol: raft
                options: {initialState: {term: 1, leader: 0}}
                workload: {script: [%s]}
                faults: [pause: {node: 1, at: 1s, lasts: 100ms}]
                checks: {synchronousHop: 30ms, linearizability: false}
                duration: 8s
                """.formatted(script));
        assertThat(Runner.run(scenario, 1).checks())
                .anyMatch(check -> check.name().equals("stability") && check.status() == CheckStatus.NOT_RUN);

        LastingReplay replay = replay(pinned(scenario, new Violation("stability", "needless election", 5, 5, 0)));

        assertThat(replay.outcome()).isEqualTo(LastingReplay.Outcome.HELD);
        assertThat(replay.whyUndecided()).isNull();
    }

    @Test
    void theSeedsEndWithTheBudgetOfEvents() {
        Scenario scenario = Scenario.fromYaml("{protocol: echo, duration: 2s, workload: {openLoop: {rate: 3000}}}");
        Capsule capsule = pinned(scenario, new Violation("answer-limit", "", 5, 5, 0));

        int tried = replay(capsule).otherSeeds().tried();

        long[] events = LongStream.rangeClosed(0, tried)
                .map(i -> Runner.run(scenario, capsule.seed() + i).events())
                .toArray();
        assertThat(LongStream.of(events).sum()).isBetween(100_000L, 99_999 + events[tried]);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "protocol: raft | log-matching |",
                "protocol: raft, nodes: 6, clients: 2, groups: 2 | election-safety |",
                "protocol: raft-hasty | commit-rule |",
                "protocol: pbft, nodes: 4 | agreement |",
                "protocol: raft, checks: {invariants: false} | log-matching | is no longer checked",
                "protocol: raft | witness-holds-no-data | is no longer checked",
                "protocol: raft | agreement | is no longer checked",
                "protocol: raft, options: {reads: {mode: LOCAL_STALE}}, checks: {linearizability: false} | reads-are-current | is not run"
            })
    void aPropertyOfAnOldCapsuleHasTheVerdictOfTheCheckThatIncludesIt(String fields, String property, String problem) {
        Scenario scenario = Scenario.fromYaml("{" + fields + ", duration: 2s, workload: {openLoop: {rate: 10}}}");
        RunResult result = Runner.run(scenario, 1);
        Violation violation = new Violation(property, "", 5, 5, 0);

        List<String> checks = UnrecordedCheck.guess(scenario, violation, result.checks());
        Optional<String> why = new ViolatedCheck(scenario, violation, checks, result.checks()).whyUndecided();

        if (problem == null) {
            assertThat(why).isEmpty();
        } else {
            assertThat(why.orElseThrow()).startsWith(property + " " + problem);
        }
    }
}
