package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.Faults;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.scenario.EchoProtocol;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.domains.Domain;

/** Classes of properties, most of which do not hold, for tests that run them one at a time. */
final class Broken {

    private Broken() {}

    /** The seed of jqwik is fixed: it is known to find the flaw. */
    @Domain(LockstepDomain.class)
    static class Forgetful {

        @Property(seed = "1", shrinking = ShrinkingMode.FULL)
        void noFaultsBreakSafety(
                @ForAll
                        @Simulated(
                                protocol = "raft-forgetful",
                                nodes = {3, 5})
                        Scenario scenario,
                @ForAll long seed) {
            Simulations.check(scenario, seed);
        }
    }

    /** The seed of jqwik is fixed: it is known to find the flaw. */
    @Domain(LockstepDomain.class)
    static class Hasty {

        @Property(seed = "2", shrinking = ShrinkingMode.FULL)
        void noFaultsBreakSafety(@ForAll @Simulated(protocol = "raft-hasty") Scenario scenario, @ForAll long seed) {
            Simulations.check(scenario, seed);
        }
    }

    /** Runs only the scenarios that have very many faults. */
    @Domain(LockstepDomain.class)
    static class ForgetfulAmongManyFaults {
        @Property(seed = "1", shrinking = ShrinkingMode.FULL)
        void noFaultsBreakSafety(@ForAll @Simulated(protocol = "raft-forgetful") Scenario scenario, @ForAll long seed) {
            if (scenario.faults().size() >= 200) {
                Simulations.check(scenario, seed);
            }
        }
    }

    /** Some runs list an optional part of a check as not run, and the others check it. */
    static class OptionalChecks {

        @Example
        void raft() {
            for (boolean checksQuorum : new boolean[] {false, true}) {
                Simulations.check(
                        Scenario.fromYaml(
                                "{protocol: raft, nodes: 3, clients: 1, duration: 3s, workload: {openLoop: {rate: 20}},"
                                        + " options: {elections: {checkQuorum: " + checksQuorum + "}}}"),
                        1);
            }
        }
    }

    /** Fails in every run, from the tenth answer on. */
    @Domain(LockstepDomain.class)
    static class Always {

        @Property(seed = "7")
        void tenAnswersAreTooMany(
                @ForAll @Simulated(protocol = "echo", orderings = LinkOrdering.IN_ORDER) Scenario scenario,
                @ForAll long seed) {
            Simulations.check(breakingAfter(10, scenario), seed);
        }
    }

    /** Fails in every run, and is not shrunk. */
    @Domain(LockstepDomain.class)
    static class Unshrunk {

        @Property(seed = "1", shrinking = ShrinkingMode.OFF)
        void oneEventIsTooFew(@ForAll @Simulated(protocol = "echo") Scenario scenario) {
            Simulations.check(scenario.toBuilder().eventLimit(1).build(), 1);
        }
    }

    /** Breaks one check under many faults, and another one under few. */
    @Domain(LockstepDomain.class)
    static class TwoFlaws {

        @Property(seed = "1", shrinking = ShrinkingMode.FULL)
        void manyFaultsBreakAnswersAndFewBreakProgress(
                @ForAll @Simulated(protocol = "echo", orderings = LinkOrdering.IN_ORDER) Scenario scenario,
                @ForAll long seed) {
            Scenario broken = scenario.faults().size() > 2
                    ? breakingAfter(10, scenario)
                    : scenario.toBuilder().eventLimit(1).build();
            Simulations.check(broken, seed);
        }
    }

    @Domain(LockstepDomain.class)
    static class Unregistered {

        @Property(seed = "1")
        void neverRuns(@ForAll @Simulated(protocol = "paxos") Scenario scenario) {
            Simulations.check(scenario, 1);
        }
    }

    @Domain(LockstepDomain.class)
    static class NoProtocol {

        @Property(seed = "1")
        void neverRuns(@ForAll Scenario scenario) {
            Simulations.check(scenario, 1);
        }
    }

    @Domain(LockstepDomain.class)
    static class TooShort {

        @Property(seed = "1")
        void neverRuns(@ForAll @Simulated(protocol = "echo", duration = "10s", recovery = "8s") Scenario scenario) {
            Simulations.check(scenario, 1);
        }
    }

    /** Uses nothing of Lockstep. */
    static class Foreign {

        @Property(seed = "1")
        void numbersAreSmall(@ForAll int number) {
            assertThat(number).isLessThan(1_000);
        }

        @Example
        void thisHolds() {}
    }

    /** Uses values of the domain, and fails for reasons of its own. */
    @Domain(LockstepDomain.class)
    static class OwnAssertion {

        @Property(seed = "1")
        void plansAreShort(@ForAll FaultPlan plan) {
            assertThat(plan.size()).isLessThan(3);
        }
    }

    /** All checks hold, and the property wants more of the result. */
    @Domain(LockstepDomain.class)
    static class OwnAssertionOfARun {

        @Property(seed = "1", shrinking = ShrinkingMode.FULL)
        void plansOfRunsAreShort(
                @ForAll @Simulated(protocol = "echo", orderings = LinkOrdering.IN_ORDER) Scenario scenario,
                @ForAll long seed) {
            RunResult result = Simulations.check(scenario, seed);
            assertThat(result.faults()).hasSizeLessThan(3);
        }
    }

    /** Compares two runs that differ, and that are undecided with this seed. */
    @Domain(LockstepDomain.class)
    static class TwoRuns {

        @Property(tries = 1, seed = "4")
        void allSeedsGiveTheSame(
                @ForAll @Simulated(protocol = "echo", orderings = LinkOrdering.IN_ORDER) Scenario scenario) {
            String first = Simulations.check(scenario, 1).fingerprint();
            assertThat(Simulations.check(scenario, 2).fingerprint()).isEqualTo(first);
        }
    }

    /** Its only try is discarded. */
    @Domain(LockstepDomain.class)
    static class Discarded {

        @Property(tries = 1, seed = "4", edgeCases = EdgeCasesMode.MIXIN)
        void crashesAnUnknownNode(@ForAll @Simulated(protocol = "echo", kinds = FaultKind.CRASH) Scenario scenario) {
            Simulations.check(
                    scenario.toBuilder()
                            .fault(Faults.atStart().node(99).crash())
                            .build(),
                    1);
        }
    }

    /** Has more faults, runs, message lines and causes than the console has room for. */
    static class Verbose {

        @Property(tries = 1, seed = "1")
        void failsAtLength(@ForAll int number) {
            String faults = IntStream.rangeClosed(1, 50)
                    .mapToObj(millis -> "{pause: {node: 0, at: " + millis + "ms, lasts: 100us}}")
                    .collect(Collectors.joining(", "));
            Scenario scenario = Scenario.fromYaml("{protocol: echo, duration: 1010ms, faults: [" + faults + "]}");
            for (int seed = 1; seed <= 4; seed++) {
                Simulations.check(scenario, seed);
            }
            throw new IllegalStateException(
                    ("line " + number + "\n").repeat(100), new ArithmeticException("the root cause"));
        }
    }

    /** Every run is undecided, including those of the thread on which jqwik shrinks. */
    static class UndecidedWhileShrinking {

        @Property(seed = "1")
        void seedsAreSmall(@ForAll byte seed) {
            RunResult result = Simulations.check(
                    Scenario.fromYaml(
                            "{protocol: raft, nodes: 3, duration: 1010ms, faults: [{crash: {node: 0, at: 0s}}, {crash: {node: 1, at: 0s}}]}"),
                    seed);
            assertThat((int) seed).as(result.status().name()).isLessThan(3);
        }
    }

    /** Tells of a violation that is not there when the same run is made again. */
    @Domain(LockstepDomain.class)
    static class Unsteady {

        @Property(seed = "7")
        void dependsOnMoreThanScenarioAndSeed(
                @ForAll @Simulated(protocol = "echo", orderings = LinkOrdering.IN_ORDER) Scenario scenario,
                @ForAll long seed) {
            throw new ViolationError(scenario, seed, new Violation("mood", "bad today", 1, 0, -1));
        }
    }

    /** Holds, and looks at what is drawn. */
    @Domain(LockstepDomain.class)
    static class FixedAndCounted {

        @Property(tries = 20, seed = "1")
        void whatIsFixedIsNotDrawn(
                @ForAll
                        @Simulated(
                                protocol = "echo",
                                set = {"network.loss=0.25", "clients=2"})
                        Scenario scenario) {
            Simulations.count(scenario);
            assertThat(scenario.network().loss()).isEqualTo(0.25);
            assertThat(scenario.clients()).isEqualTo(2);
        }
    }

    /** Holds, but excludes Byzantine faults. */
    @Domain(LockstepDomain.class)
    static class OnlyCrashes {

        @Property(tries = 1, seed = "1")
        void holds(@ForAll @Simulated(protocol = "pbft", kinds = FaultKind.CRASH, duration = "4s") Scenario scenario) {
            Simulations.check(scenario, 1);
        }
    }

    /** Holds. */
    @Domain(LockstepDomain.class)
    static class Holds {

        /** Its clients never retry, so it survives only faults that lose no message. */
        @Property(tries = 20, seed = "7")
        void echoesEcho(
                @ForAll
                        @Simulated(
                                protocol = "echo",
                                orderings = LinkOrdering.IN_ORDER,
                                kinds = {FaultKind.PAUSE, FaultKind.SLOW})
                        Scenario scenario,
                @ForAll long seed) {
            Simulations.check(scenario, seed);
        }
    }

    private static Scenario breakingAfter(int answers, Scenario scenario) {
        return scenario.toBuilder()
                .options(new EchoProtocol.Options(answers, 0))
                .build();
    }
}
