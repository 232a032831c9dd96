package dev.lockstep.scenario.engine;

import dev.lockstep.byzantine.ForwardingContext;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.memory.NodeSizes;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.NodeWrapper;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Timer;
import dev.lockstep.realtime.ValueCopier;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Simulates the beginning of a scenario, where values take no memory. That shows how many bytes its replicas would hold on
 * real threads, and whether its nodes or checks depend on the identity of what they receive.
 */
final class PayloadPilot {

    static final int MAX_EVENTS = 1_000_000;

    /** Bounds the wall-clock time of a protocol whose callbacks are slow. */
    private static final long MAX_NANOS = Duration.ofSeconds(5).toNanos();

    private static final int EVENTS_PER_STEP = 256;
    private static final int SAMPLES = 20;
    private static final int SAMPLED_REPLICAS = 7;

    private final Scenario scenario;
    private final long endNanos;
    private final Ending ending;
    private int steps;
    private double peakBytes;

    private record Ending(long fingerprint, boolean hasFailed) {}

    private PayloadPilot(Scenario scenario) {
        this.scenario = scenario;
        endNanos = scenario.duration().toNanos();
        ending = simulate(UnaryOperator.identity(), this::runWithSamples);
    }

    /** Executes the pilot run. */
    static PayloadPilot of(Scenario scenario) {
        return new PayloadPilot(scenario);
    }

    /** Returns the most bytes of values that all replicas held at a sample. */
    double peakBytes() {
        return peakBytes;
    }

    /** Returns whether the run is the same if nodes and checks receive copies, as they would on real threads. */
    boolean repeatsWithCopies() {
        ValueCopier copier = new ValueCopier(value -> value.withPayload(null));
        return ending.equals(simulate(node -> new CopyingNode(node, copier, scenario.nodes()), simulation -> {
            int left = steps;
            while (left > 0 && step(simulation)) {
                left--;
            }
        }));
    }

    private Ending simulate(UnaryOperator<Node> decorator, Consumer<Simulation> driver) {
        SimulatedRun run = new SimulatedRun(scenario.resolve(1), List.of(), decorator);
        Simulation simulation = run.simulation();
        try (simulation) {
            return StaticsLock.execute(
                    scenario,
                    () -> run.watched(() -> {
                        driver.accept(simulation);
                        return new Ending(simulation.fingerprint(), false);
                    }));
        } catch (RuntimeException reportedByTheRunItself) {
            return new Ending(simulation.fingerprint(), true);
        }
    }

    /** Returns whether the run continues. A guest with threads has real bytes already, and is expensive to simulate. */
    private boolean step(Simulation simulation) {
        return !simulation.hooks().runSome(endNanos, EVENTS_PER_STEP)
                && !simulation.hooks().dependsOnJdk();
    }

    private void runWithSamples(Simulation simulation) {
        long startNanos = System.nanoTime();
        double nextSample = 1.0 / SAMPLES;
        boolean continues = true;
        while (continues) {
            steps++;
            continues =
                    step(simulation) && simulation.events() < MAX_EVENTS && System.nanoTime() - startNanos < MAX_NANOS;
            double done =
                    Math.max((double) simulation.events() / MAX_EVENTS, (double) simulation.nowNanos() / endNanos);
            if (!continues || done >= nextSample) {
                nextSample = done + 1.0 / SAMPLES;
                sample(simulation);
            }
        }
    }

    private void sample(Simulation simulation) {
        boolean hasBytesInStorage = !scenario.deployment().capabilities().releasesStoredValues();
        int sampled = Math.min(SAMPLED_REPLICAS, scenario.nodes());
        double bytes = 0;
        for (long i = 0; i < sampled; i++) {
            int id = (int) (i * scenario.nodes() / sampled);
            Node node = simulation.node(id);
            if (node != null) {
                bytes += NodeSizes.payloadBytes(
                        node, hasBytesInStorage ? simulation.hooks().storage(id) : null);
            }
        }
        peakBytes = Math.max(peakBytes, bytes * scenario.nodes() / sampled);
    }

    private static final class CopyingNode extends ForwardingContext implements NodeWrapper {
        private final Node node;
        private final ValueCopier copier;
        private final int replicas;

        CopyingNode(Node node, ValueCopier copier, int replicas) {
            this.replicas = replicas;
            this.node = node;
            this.copier = copier;
        }

        @Override
        public Node wrapped() {
            return node;
        }

        @Override
        public void start(NodeContext context) {
            use(context);
            node.start(this);
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            use(context);
            boolean isCopied = id() < replicas && from != id();
            node.receive(this, from, isCopied ? copier.copy(message) : message);
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {
            use(context);
            node.timeout(this, timer);
        }

        @Override
        public void emit(ProtocolEvent event) {
            super.emit(copier.copy(event));
        }
    }
}
