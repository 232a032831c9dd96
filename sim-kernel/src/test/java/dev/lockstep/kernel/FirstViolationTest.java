package dev.lockstep.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.byzantine.Compromises;
import dev.lockstep.byzantine.RoundSchedule;
import dev.lockstep.check.FailedCode;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.Host;
import dev.lockstep.host.NodeFailures;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.kernel.Probe.Noted;
import dev.lockstep.kernel.Probe.Text;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.NodeFactory;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.TimeUnits;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The first violation or failure ends the run, however the code under test handles it. */
class FirstViolationTest {

    private static final Invariant NOTHING_BAD = new Invariant() {
        @Override
        public String name() {
            return "nothing-bad";
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            if (event instanceof Noted noted && noted.what().startsWith("bad")) {
                throw violation(noted.what());
            }
        }
    };

    private final List<String> told = new ArrayList<>();

    /** A node's reaction to a message. */
    private interface Reaction {

        void react(NodeContext context) throws Exception;
    }

    private static NodeFactory reacting(Reaction reaction) {
        return context -> new Probe() {
            @Override
            public void receive(NodeContext context, int from, Message message) {
                sneakily(() -> reaction.react(context));
            }
        };
    }

    private interface Risky {

        void run() throws Exception;
    }

    private static void sneakily(Risky risky) {
        try {
            risky.run();
        } catch (Exception e) {
            FirstViolationTest.<RuntimeException>sneak(e);
        }
    }

    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void sneak(Throwable thrown) throws T {
        throw (T) thrown;
    }

    private SimulationBuilder builder() {
        return Simulation.builder().seed(3).invariant(NOTHING_BAD).observer((time, node, event) -> {
            if (event instanceof NodeLifecycle) {
                told.add(time + " " + event);
            }
        });
    }

    private static InvariantViolation violationOf(SimulationBuilder builder, NodeFactory node) {
        Simulation simulation = builder.build();
        simulation.addNode(node);
        simulation.schedule(7, host -> host.input(0, Text.of("go")));
        simulation.schedule(8, host -> host.input(0, Text.of("again")));
        return catchThrowableOfType(simulation::run, InvariantViolation.class);
    }

    private static void assertBad(InvariantViolation violation) {
        assertThat(violation).isNotNull();
        assertThat(violation.invariant()).isEqualTo("nothing-bad");
        assertThat(violation.detail()).isEqualTo("bad 1");
        assertThat(violation.timeNanos()).isEqualTo(7);
        assertThat(violation.event()).isEqualTo(3);
        assertThat(violation.node()).isZero();
    }

    @Test
    void aNodeCannotSwallowAViolation() {
        assertBad(violationOf(builder(), reacting(context -> {
            try {
                context.emit(new Noted("bad 1"));
            } catch (Throwable swallowed) {
                context.emit(new Noted("bad 2"));
            }
        })));
    }

    @Test
    void aNodeCannotPutItsOwnExceptionInThePlaceOfAViolation() {
        for (NodeFailures failures : NodeFailures.values()) {
            assertBad(violationOf(builder().nodeFailures(failures), reacting(context -> {
                try {
                    context.emit(new Noted("bad 1"));
                } catch (RuntimeException wrapped) {
                    throw new IllegalStateException("cannot emit", wrapped);
                }
            })));
        }
        assertThat(told).noneMatch(event -> event.contains("Failed"));
    }

    @Test
    void aNodeThatTriesUntilNothingIsThrownDoesNotHoldUpTheRun() {
        assertBad(violationOf(builder(), reacting(context -> {
            for (boolean done = false; !done; ) {
                try {
                    context.emit(new Noted("bad 1"));
                    done = true;
                } catch (Throwable again) {
                    done = false;
                }
            }
        })));
    }

    @Test
    void aNodeThatMayBecomeByzantineCannotSwallowAViolationEither() {
        NodeFactory swallowing = reacting(context -> {
            try {
                context.emit(new Noted("bad 1"));
            } catch (Throwable swallowed) {
                context.emit(new Noted("fine"));
            }
        });

        assertBad(violationOf(
                builder(),
                new Compromises(
                                new Cluster(1, 0),
                                new Behaviours(List.of()),
                                new RoundSchedule(0, TimeUnits.ONE_SECOND_NANOS, TimeUnits.ONE_SECOND_NANOS))
                        .over(swallowing)));
    }

    @Test
    void anActionCannotSwallowAViolationThatItPublishedOrLedTo() {
        Simulation publishing = builder().build();
        publishing.schedule(1, host -> swallow(() -> host.publish(-1, new Noted("bad 1"))));
        publishing.schedule(2, host -> told.add("went on"));
        Simulation asking = builder().build();
        asking.addNode(reacting(context -> context.emit(new Noted("bad 1"))));
        asking.schedule(1, host -> swallow(() -> host.input(0, Text.of("go"))));
        asking.schedule(2, host -> told.add("went on"));

        assertThatThrownBy(publishing::run).hasMessageContaining("nothing-bad: bad 1 (seed 3, event 1,");
        assertThatThrownBy(asking::run).hasMessageContaining("nothing-bad: bad 1 (seed 3, event 3,");
        assertThat(told).doesNotContain("went on");
    }

    private static void swallow(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException swallowed) {
            assertThat(swallowed).isInstanceOf(InvariantViolation.class);
        }
    }

    @Test
    void whatANodeThrowsIsAViolationThatNamesNodeAndPlace() {
        for (Throwable thrown : List.of(
                new IllegalStateException("no\nleader"),
                new AssertionError("never"),
                new NoClassDefFoundError("org/acme/Gone"),
                new java.io.IOException("of another language"))) {
            InvariantViolation violation =
                    violationOf(builder().nodeFailures(NodeFailures.VIOLATION), reacting(context -> sneak(thrown)));

            assertThat(violation.invariant()).isEqualTo(FailedCode.NODE);
            assertThat(violation.detail())
                    .startsWith(
                            "node 0, receiving Text, threw " + thrown.getClass().getName())
                    .doesNotContain("\n");
            assertThat(violation.event()).isEqualTo(3);
            assertThat(violation).hasCause(thrown);
        }
    }

    @Test
    void aNodeThatCallsItselfWithoutEndIsAViolation() {
        InvariantViolation violation =
                violationOf(builder().nodeFailures(NodeFailures.VIOLATION), reacting(FirstViolationTest::recurse));

        assertThat(violation.detail()).isEqualTo("node 0, receiving Text, threw java.lang.StackOverflowError");
    }

    @SuppressWarnings("InfiniteRecursion")
    private static void recurse(NodeContext context) {
        recurse(context);
    }

    @Test
    void withoutAPolicyTheExceptionOfANodeComesOutAsItIs() {
        Simulation simulation = builder().build();
        simulation.addNode(context -> {
            throw new UnsupportedOperationException("mine");
        });

        assertThatThrownBy(simulation::run)
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessage("mine");
    }

    @Test
    void aNodeThatFailsCanCountAsOneThatCrashes() {
        Simulation simulation = builder().nodeFailures(NodeFailures.CRASH).build();
        simulation.addNode(reacting(context -> {
            context.send(1, Text.of("lost"));
            throw new IllegalStateException("poison");
        }));
        simulation.addNode(reacting(context -> told.add("received")));
        simulation.schedule(7, host -> host.input(0, Text.of("go")));
        simulation.schedule(8, host -> told.add("up " + host.isUp(0)));
        simulation.schedule(9, (Host host) -> host.restart(0));

        assertThat(simulation.run()).isEqualTo(StopReason.IDLE);
        assertThat(told).hasSize(6).contains("up false", "7 Crashed[fate=KEEP]", "9 Started[restart=true]");
        assertThat(told.get(2)).startsWith("7 Failed[detail=node 0, receiving Text, threw java.lang.Ill");
    }

    @Test
    void aFailedNodeStartsAgainAfterTheTimeThatWasSet() {
        Simulation simulation = builder()
                .nodeFailures(NodeFailures.CRASH)
                .restartFailedAfter(Duration.ofNanos(100))
                .timeLimit(Duration.ofNanos(250))
                .build();
        simulation.addNode(context -> {
            throw new IllegalStateException("cannot start");
        });

        assertThat(simulation.run()).isEqualTo(StopReason.TIME_LIMIT);
        assertThat(told)
                .filteredOn(event -> event.contains("Started"))
                .containsExactly("0 Started[restart=false]", "100 Started[restart=true]", "200 Started[restart=true]");
    }

    @Test
    void aCheckThatThrowsSomethingElseIsAViolationAndAToolThatThrowsIsNot() {
        Invariant broken = new Invariant() {
            @Override
            public String name() {
                return "broken-check";
            }

            @Override
            public void observe(long timeNanos, int node, ProtocolEvent event) {}

            @Override
            public void finish(long endNanos) {
                throw new AssertionError("oops");
            }
        };
        Simulation checked = Simulation.builder().invariant(broken).build();
        Simulation measured =
                Simulation.builder().observerUnderTest(this::failing).build();
        Simulation watched = Simulation.builder().observer(this::failing).build();
        measured.addNode(context -> new Probe());
        watched.addNode(context -> new Probe());

        assertThatThrownBy(checked::run)
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("observer-failed: the check broken-check threw java.lang.AssertionError: oops");
        assertThatThrownBy(measured::run)
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("threw java.lang.IllegalStateException: of mine");
        assertThatThrownBy(watched::run)
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("of mine");
    }

    private void failing(long timeNanos, int node, ProtocolEvent event) {
        throw new IllegalStateException("of mine");
    }
}
