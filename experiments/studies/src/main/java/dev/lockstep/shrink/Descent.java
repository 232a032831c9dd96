package dev.lockstep.shrink;

import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.shrink.CandidateRunner.Winner;
import dev.lockstep.store.Capsule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The way from a failing scenario to the simplest one, one accepted simplification after the other. */
final class Descent {

    private final ShrinkListener listener;
    private final ScenarioSimplifier simplifier;
    private Scenario scenario;
    private Capsule capsule;

    Descent(Scenario scenario, Capsule capsule, ShrinkListener listener) {
        this.scenario = scenario;
        this.capsule = capsule;
        this.listener = listener;
        this.simplifier = new ScenarioSimplifier(Frame.of(scenario));
    }

    /** The simplest scenario so far. */
    Scenario scenario() {
        return scenario;
    }

    /** What reproduces its run. */
    Capsule capsule() {
        return capsule;
    }

    void tried(int runs) {
        listener.tried(runs, Steps.count(scenario));
    }

    /** Tries every pass again and again, until none makes the scenario simpler. */
    void follow(CandidateRunner runner) {
        List<Function<Scenario, Stream<Scenario>>> passes = new ArrayList<>();
        passes.add(this::withoutWhatFollows);
        passes.add(Descent::withUsualChecks);
        passes.replaceAll(ScenarioSimplifier::withinFaultModel);
        passes.addAll(simplifier.passes());
        boolean isSimpler = true;
        while (isSimpler && !runner.isOver()) {
            isSimpler = false;
            for (Function<Scenario, Stream<Scenario>> pass : passes) {
                isSimpler |= exhaust(pass, runner);
            }
        }
    }

    /** Without checks that take long and that the failure is not about, all later runs are faster. */
    private static Stream<Scenario> withUsualChecks(Scenario from) {
        return Steps.built(from.toBuilder().checks(Checks.defaults())).stream();
    }

    /**
     * What a failure needs has begun before it: later steps go, and the run ends soon after it. How soon is tried from the
     * latest end on, as simpler runs may fail later.
     */
    private Stream<Scenario> withoutWhatFollows(Scenario from) {
        Duration violated = Duration.ofNanos(capsule.violation().timeNanos());
        Scenario fewer = Steps.until(violated, from);
        Duration soon = Duration.ofSeconds(violated.multipliedBy(5).dividedBy(4).toSeconds() + 2);
        return Stream.concat(
                soon.compareTo(from.duration()) < 0
                        ? Steps.built(fewer.toBuilder().duration(soon)).stream()
                        : Stream.empty(),
                Stream.of(fewer));
    }

    /**
     * Takes what a pass proposes, up to its last candidate. After a success it goes on at the same place: what was proposed
     * before has failed a moment ago.
     */
    private boolean exhaust(Function<Scenario, Stream<Scenario>> pass, CandidateRunner runner) {
        boolean isSimpler = false;
        Winner winner = runner.first(candidates(pass, 0));
        while (winner != null) {
            scenario = winner.candidate().scenario();
            capsule = winner.capsule();
            isSimpler = true;
            winner = runner.first(candidates(pass, winner.candidate().index()));
        }
        return isSimpler;
    }

    /** What a pass proposes from a place on, as far as it is simpler. */
    private Iterator<Candidate> candidates(Function<Scenario, Stream<Scenario>> pass, int from) {
        long[] distance = simplifier.distance(scenario);
        int[] index = {from};
        return pass.apply(scenario)
                .skip(from)
                .map(simpler -> new Candidate(index[0]++, simpler))
                .filter(candidate -> Arrays.compare(simplifier.distance(candidate.scenario()), distance) < 0)
                .iterator();
    }
}
