package dev.lockstep.scenario.engine;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.measure.recording.CostListener;
import dev.lockstep.measure.recording.RecordedRequest;
import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.memory.FieldSize;
import dev.lockstep.memory.NodeSizes;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeFactory;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.scenario.Plan;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The main class of a {@link CostJvm}. It reads a request from each line of its input, and prints a line for each reply. */
final class MeteredRun implements RunRecorder {
    private final CostListener costs;
    private final NavigableSet<Long> heapTimesNanos;
    private final SimulatedRun run;
    private final Simulation simulation;
    private final int replicas;
    private long endNanos;

    private MeteredRun(Plan plan, List<Long> heapTimesNanos, CostListener costs) {
        this.costs = costs;
        this.heapTimesNanos = new TreeSet<>(heapTimesNanos);
        this.replicas = plan.cluster().replicas();
        RunComponents components = new RunComponents(plan, Duration.ZERO);
        components.meter();
        WiredSimulation wired = WiredSimulation.of(components, List.of(), node -> node, this::metered);
        this.simulation = wired.simulation();
        this.run = new SimulatedRun(wired);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        PrintStream replies = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        // the run in the other JVM prints the same
        System.setOut(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        BlockingQueue<String> requests = new LinkedBlockingQueue<>();
        Thread.ofPlatform().daemon().start(() -> readUntilClosed(requests));
        for (String line = requests.take();
                line != null;
                line = requests.poll(CostJvm.IDLE.toSeconds(), TimeUnit.SECONDS)) {
            CostJvm.Reply reply = replyTo(LockstepMapper.json().read(line, CostJvm.Request.class));
            replies.println(CostJvm.REPLY + LockstepMapper.json().write(reply));
        }
        Runtime.getRuntime().halt(0);
    }

    /** The input closes when the other JVM ends, however that happens. */
    private static void readUntilClosed(BlockingQueue<String> requests) {
        try {
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                    .lines()
                    .forEach(requests::add);
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    /** The first execution loads classes and links call sites, which allocates in the callbacks that happen to need them. */
    private static CostJvm.Reply replyTo(CostJvm.Request request) throws IOException {
        CostJvm.currentProperties().keySet().forEach(System::clearProperty);
        request.properties().forEach(System::setProperty);
        try {
            Scenario scenario = ScenarioTree.of(request.scenario()).bind();
            var _ = execute(scenario, request, List.of());
            return execute(scenario, request, request.heapTimesNanos());
        } catch (IllegalArgumentException e) {
            return new CostJvm.Reply(0, "", String.valueOf(e.getMessage()));
        }
    }

    private static CostJvm.Reply execute(Scenario scenario, CostJvm.Request request, List<Long> heapTimesNanos)
            throws IOException {
        try (CostLog.Writer log = new CostLog.Writer(Path.of(request.file()))) {
            MeteredRun metered = new MeteredRun(scenario.resolve(request.seed()), heapTimesNanos, log);
            metered.run.omitCalmPhase();
            metered.run.record(metered);
            RunResult result = metered.run.execute(ProgressListener.NONE);
            return new CostJvm.Reply(metered.endNanos, result.fingerprint(), null);
        }
    }

    private NodeFactory metered(int node, NodeFactory factory) {
        return node >= replicas ? factory : context -> new MeteredNode(factory, context, this::allocated);
    }

    private void allocated(int replica, String kind, long bytes) {
        if (bytes > 0) {
            costs.allocated(simulation.nowNanos(), replica, kind, bytes);
        }
    }

    @Override
    public long nextSampleNanos() {
        return heapTimesNanos.isEmpty() ? Long.MAX_VALUE : heapTimesNanos.getFirst();
    }

    @Override
    public void sample(long nowNanos) {
        if (heapTimesNanos.remove(nowNanos)) {
            measureHeaps(nowNanos);
        }
    }

    @Override
    public void end(long actualEndNanos, long windowFromNanos) {
        endNanos = actualEndNanos;
        if (!heapTimesNanos.isEmpty()) {
            measureHeaps(endNanos);
        }
    }

    private void measureHeaps(long nowNanos) {
        for (int replica = 0; replica < replicas; replica++) {
            Node node = simulation.node(replica);
            if (node != null) {
                Optional<FieldSize> size = new NodeSizes().of(node, null);
                costs.retained(
                        nowNanos,
                        replica,
                        size.map(FieldSize::totalBytes).orElse(CostListener.UNKNOWN),
                        size.flatMap(FieldSize::unread).isEmpty());
            }
        }
    }

    @Override
    public boolean needsEvents() {
        return false;
    }

    @Override
    public boolean needsMessages() {
        return false;
    }

    @Override
    public void begin(Start start) {}

    @Override
    public void request(RecordedRequest request) {}

    @Override
    public void event(long timeNanos, int node, ProtocolEvent event) {}

    @Override
    public void sent(long timeNanos, int node, int to, Message message) {}
}
