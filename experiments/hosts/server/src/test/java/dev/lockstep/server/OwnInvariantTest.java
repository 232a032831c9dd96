package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.check.Invariant;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.StepType;
import dev.lockstep.explore.generate.ClusterGenerator;
import dev.lockstep.explore.generate.SwarmStrategy;
import dev.lockstep.fault.Trigger;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.story.Recording;
import dev.lockstep.story.Story;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Finding and explaining the violations of an application's own invariant. */
@Tag("ci")
final class OwnInvariantTest {

    public static final class CatchesUp implements Invariant {
        private int published;
        private int applied;

        @Override
        public String name() {
            return "catches-up";
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            if (event instanceof ApplicationEvent named) {
                int version =
                        Integer.parseInt(Objects.requireNonNull(named.fields().get("version")));
                published = named.name().equals("published") ? version : published;
                applied = named.name().equals("applied") ? version : applied;
            }
        }

        @Override
        public void finish(long endNanos) {
            if (applied < published - 3) {
                throw violation("a version is missed")
                        .key(String.valueOf(applied + 1))
                        .nodes(1);
            }
        }
    }

    public static final class PublishesOnce implements Invariant {
        private int count;

        @Override
        public String name() {
            return "publishes-once";
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            if (event instanceof ApplicationEvent named && named.name().equals("published") && ++count > 1) {
                throw violation("there is a second version");
            }
        }
    }

    private static Scenario scenario(Class<? extends Invariant> invariant, String... assignments) {
        return ScenarioTree.parse("""
                protocol: server
                options:
                  mainClass: org.example.application.Watches
                  variables: {mode: buggy}
                  kinds: {publisher: {arguments: [publish], timeout: 2s}, subscriber: {arguments: ['${mode}']}}
                checks: {custom: ['%s']}
                duration: 30s
                """.formatted(invariant.getName()))
                .with(List.of(assignments))
                .bind();
    }

    private static String explanation(Scenario scenario) {
        return Recording.of(scenario, 1, null, 1_000, ProgressListener.NONE)
                .story(Story.USUAL_SENTENCES)
                .text();
    }

    private static Stream<Scenario> generated(String... assignments) {
        SortedMap<StepType, Integer> steps = new TreeMap<>(StepType.ORDER);
        steps.put(new StepType(TriggerPoint.EMIT, "published", true), 30);
        steps.put(new StepType(TriggerPoint.EMIT, "applied", true), 30);
        SwarmStrategy swarm =
                new SwarmStrategy(new ClusterGenerator(scenario(CatchesUp.class, assignments), Pins.NONE), false);
        return LongStream.rangeClosed(1, 60)
                .mapToObj(seed -> swarm.draft(seed, steps).builder().get().scenario());
    }

    @Test
    void theExplanationShowsThePreviousEventAlthoughItSharesNoValue() {
        assertThat(explanation(scenario(PublishesOnce.class)))
                .contains("emits published version=1", "emits published version=2");
    }

    @Tag("full")
    @Test
    void aViolationInFinishShowsOldEventsAmongManyFaults() {
        assertThat(explanation(scenario(CatchesUp.class, """
                faults=[trigger: {when: EMIT, type: published, nth: 3, inject: [pause: {node: peer, lasts: 1m}]},
                  pause: {node: publisher, at: 5s, lasts: 1ms, every: 1s, times: 20}]""")))
                .contains(
                        "emits applied version=2\n",
                        "emits published version=3\n",
                        "subscriber-0 freezes",
                        "catches-up is violated");
    }

    @Test
    @Tag("full")
    void generatedTriggersFindALostWatch() {
        String model = "faultModel={faults: [resetConnection], nodes: [subscriber]}";

        assertThat(generated(model)
                        .map(run -> Runner.run(run, 1))
                        .flatMap(run -> run.violations().stream())
                        .findFirst())
                .hasValueSatisfying(
                        violation -> assertThat(violation.invariant()).isEqualTo("catches-up"));
        assertThat(generated(model, "options.variables.mode=fixed")
                        .map(run -> Runner.run(run, 1).status()))
                .containsOnly(CheckStatus.PASSED);
    }

    @Tag("full")
    @Test
    void generatedTriggersAlsoHitOtherNodes() {
        Stream<String> victims = generated()
                .flatMap(run -> run.faults().faults().stream())
                .flatMap(fault -> fault instanceof Trigger trigger ? trigger.inject().stream() : Stream.empty())
                .map(fault -> fault.targets().get(0))
                .map(target -> target.isRole() ? target.toString() : String.valueOf(target.id()));

        assertThat(victims).contains("self", "peer", "0", "1");
    }

    @Test
    void aRunThatEndsDuringALongBusyRetryIsUndecided() {
        Scenario spinning = scenario(CatchesUp.class, "options.variables.mode=spin", "duration=2s");

        assertThat(Runner.run(spinning, 1).undecided().toString()).contains("still spinning in", "Watches.main");
    }
}
