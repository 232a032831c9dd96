package dev.lockstep.server.real;

import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.realtime.ProcessMeter;
import dev.lockstep.scenario.real.ProcessCluster;
import dev.lockstep.server.child.Frame;
import dev.lockstep.server.child.Subnet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The JVMs of one run. */
public final class ChildProcesses implements ProcessCluster {
    private final Setup setup;
    private final BiFunction<Integer, Node, Node> decorator;
    private final List<Map<Record, Launch>> launches = new ArrayList<>();
    private final List<ProcessMeter> meters = new ArrayList<>();
    private final Map<Integer, Child> children = new ConcurrentHashMap<>();
    private @Nullable Reaper reaper;
    private volatile Child.@Nullable Surroundings run;

    /**
     * Resolves the jars of every start, so that no download or mistake interrupts the run. Starts nothing.
     *
     * @param launcher returns how a node is started with some options of the protocol
     * @param decorator wraps the node with an id
     */
    public ChildProcesses(
            Setup setup, BiFunction<Integer, Record, Launch> launcher, BiFunction<Integer, Node, Node> decorator) {
        if (!System.getProperty("os.name").equals("Linux")) {
            throw new IllegalArgumentException(
                    "real processes require Linux, where each node can have a loopback address");
        } else if (setup.cluster().size() > Subnet.MAX_NODES) {
            throw new IllegalArgumentException(
                    "nodes + clients=" + setup.cluster().size() + " must be at most " + Subnet.MAX_NODES
                            + " on real processes, because each is a JVM");
        }
        this.setup = setup;
        this.decorator = decorator;
        for (int node = 0; node < setup.cluster().size(); node++) {
            Map<Record, Launch> byOptions = new HashMap<>();
            for (Record options : setup.options().apply(node)) {
                Launch launch = launcher.apply(node, options);
                var _ = Installation.userOptions(launch, setup.jvmOptions());
                byOptions.put(options, launch);
            }
            launches.add(byOptions);
            meters.add(new ProcessMeter());
        }
    }

    @Override
    public void start(Links links, Publisher publisher, BooleanSupplier isStopped) {
        // random, so that concurrent runs can use the same ports; 127.0.x.y belongs to the system
        Subnet subnet = new Subnet(ThreadLocalRandom.current().nextInt(1 << 8, 255 << 8));
        try {
            Path temporary = Files.createTempDirectory("lockstep-real-");
            reaper = new Reaper(temporary);
            run = new Child.Surroundings(
                    new Installation(temporary, subnet, setup),
                    reaper,
                    new LinkProxy(subnet, links, failure -> children.values().forEach(child -> child.fail(failure))),
                    setup,
                    publisher);
        } catch (IOException e) {
            throw new UnsupportedGuestException("cannot prepare the real processes: " + e);
        }
        // an application starts with the run, because it needs no request to begin its work
        IntStream.range(0, launches.size())
                .filter(node ->
                        node < setup.cluster().servers() || setup.cluster().isClient(node))
                .forEach(node -> launch(node, setup.options().apply(node).get(0)));
        new StartUp(new TreeMap<>(children), setup.cluster()).await(isStopped);
    }

    @Override
    public Node node(NodeContext context, Record options, Consumer<Message> inbox) {
        Child child = context.hostServices().isRestart() || !children.containsKey(context.id())
                ? launch(context.id(), options)
                : child(context.id());
        return decorator.apply(context.id(), new ChildNode(child, () -> inbox.accept(new ChildNode.Output())));
    }

    private Child launch(int node, Record options) {
        try {
            Launch launch = Objects.requireNonNull(launches.get(node).get(options));
            Child child = new Child(node, launch, Objects.requireNonNull(run), meters.get(node));
            children.put(node, child);
            return child;
        } catch (IOException e) {
            throw new UnsupportedGuestException(
                    "cannot start the process of " + setup.cluster().nameOf(node, "node") + ": " + e);
        }
    }

    private Child child(int node) {
        return Objects.requireNonNull(children.get(node));
    }

    @Override
    public void setPaused(int node, boolean isPaused) {
        child(node).signal(isPaused ? "STOP" : "CONT");
    }

    @Override
    public void probeHeap(int node) {
        child(node).send(Frame.of(Frame.Kind.PROBE_HEAP));
    }

    @Override
    public List<ProcessMeter> meters() {
        return meters;
    }

    @Override
    public int connections() {
        return Objects.requireNonNull(run).proxy().connections();
    }

    @Override
    public void close() {
        try {
            children.values().forEach(Child::kill);
        } finally {
            Optional.ofNullable(run).ifPresent(started -> started.proxy().close());
            Optional.ofNullable(reaper).ifPresent(Reaper::close);
        }
    }
}
