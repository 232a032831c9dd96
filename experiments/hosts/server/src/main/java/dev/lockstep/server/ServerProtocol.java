package dev.lockstep.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import dev.lockstep.check.Invariant;
import dev.lockstep.data.Comparators;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.NodeKinds;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.PermanentFault;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.QuorumRule;
import dev.lockstep.protocol.Roles;
import dev.lockstep.scenario.real.ProcessCluster;
import dev.lockstep.server.real.ChildProcesses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Runs a whole server, unmodified. Servers and clients are processes that have only sockets, files and a log. */
@Internal
public final class ServerProtocol
        implements Protocol<ServerOptions>, ExternalSystem<ServerOptions>, ProcessCluster.Source {
    private static final List<String> SERVICES = List.of("kafka", "zookeeper");

    private static final int HEARTBEATS_PER_TIMEOUT = 10;

    /** The fraction of the generated runs of an application that vary preemption and socket buffers. */
    private static final double UNUSUAL_RUNTIME = 0.1;

    @Override
    public String name() {
        return "server";
    }

    @Override
    public String description() {
        return "A JVM server from its jars, main class and configuration files, on simulated sockets";
    }

    @Override
    public ServerOptions defaultOptions() {
        return ServerOptions.DEFAULTS;
    }

    /** Reads no jars, so that a stored scenario can be shown on a machine that lacks them. */
    @Override
    public void validate(ServerOptions options, Cluster cluster) {
        OptionValidation.check(options, cluster);
    }

    static int servers(ServerOptions options, Cluster cluster) {
        return cluster.withKinds(options.nodeKinds()).servers();
    }

    /** Rejects the changes that no server would see. */
    @Override
    public void validateOverride(ServerOptions options, ServerOptions ofReplica) {
        OptionValidation.checkOverride(options, ofReplica);
    }

    @Override
    public List<String> notes(ServerOptions options, String overrides) {
        return OptionNotes.of(options, overrides);
    }

    @Override
    public Map<String, String> services() {
        Map<String, String> texts = new TreeMap<>();
        for (String name : SERVICES) {
            try {
                texts.put(
                        name,
                        Resources.toString(
                                Resources.getResource(ServerProtocol.class, "services/" + name + ".yaml"), UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return texts;
    }

    @Override
    public ServerOptions optionsOf(ServerOptions options, int replica) {
        return new Kinds(options).optionsOf(replica);
    }

    @Override
    public boolean stopsGracefully() {
        return true;
    }

    @Override
    public Node replica(ServerOptions options, Cluster cluster, NodeContext context) {
        return new NodeLauncher(options, cluster, context.id()).simulated();
    }

    @Override
    public Node client(ServerOptions options, Cluster cluster, NodeContext context) {
        return new NodeLauncher(options, cluster, context.id()).simulated();
    }

    @Override
    public ProcessCluster processes(ProcessCluster.Setup setup) {
        BiFunction<Integer, Record, NodeLauncher> launcher =
                (node, options) -> new NodeLauncher((ServerOptions) options, setup.cluster(), node);
        return new ChildProcesses(
                setup,
                launcher.andThen(NodeLauncher::real),
                (node, process) ->
                        launcher.apply(node, setup.options().apply(node).get(0)).decorated(process));
    }

    @Override
    public List<String> launchNotes(ServerOptions options, Cluster cluster) {
        return optionsOf(options, 0).jvmOptionsOf(0, cluster.replicas()).notes().stream()
                .map(note -> "options.jvmOptions: " + note)
                .toList();
    }

    @Override
    public List<String> classPathOf(ServerOptions options) {
        return NodeLauncher.classPath(options).stream().map(Path::toString).toList();
    }

    @Override
    public List<String> sometimesAssertions(ServerOptions options) {
        List<ServerOptions> kinds = new Kinds(options).ofEachKind();
        List<String> names = new ArrayList<>(
                SometimesScanner.namesIn(kinds.stream().flatMap(own -> NodeLauncher.classPath(own).stream())));
        kinds.forEach(
                own -> own.log().eventPatterns().keySet().forEach(event -> names.add(LogEvents.assertionOf(event))));
        return names;
    }

    @Override
    public List<Invariant> invariants(ServerOptions options, Cluster cluster) {
        Kinds kinds = new Kinds(options);
        Invariant forbidden = new ForbiddenLogLines(node -> kinds.logOf(node).forbidden(), cluster);
        Invariant finalReads = new FinalReadsCheck(
                cluster,
                options.finalReads(),
                Collections.max(timeouts(options)).multipliedBy(TIMEOUTS_TO_RECOVER),
                voters(options, cluster) - quorum(options, cluster));
        String leader = kinds.logOf(0).leader();
        return leader.isEmpty()
                ? List.of(forbidden, finalReads)
                : List.of(forbidden, finalReads, new LeaderLogged(leader, cluster));
    }

    @Override
    public List<Measure> measures(ServerOptions options, Cluster cluster) {
        return hasLogEvents(options) ? List.of(new LogEventCounts(new Kinds(options), cluster)) : List.of();
    }

    /** A real process does not wait until its log lines have been read. */
    @Override
    public boolean ordersEvents(ServerOptions options) {
        return !hasLogEvents(options);
    }

    private static boolean hasLogEvents(ServerOptions options) {
        return new Kinds(options)
                .ofEachKind().stream().anyMatch(own -> own.log().events() != null);
    }

    @Override
    public Roles roles(ServerOptions options, Cluster cluster) {
        Kinds kinds = new Kinds(options);
        return LoggedLeader.of(node -> kinds.logOf(node).leader(), cluster);
    }

    @Override
    public Set<OperationKind> operations() {
        return EnumSet.allOf(OperationKind.class);
    }

    @Override
    public Set<OperationKind> operationsWith(ServerOptions options) {
        try {
            return ClientOperations.of(
                    options.client().className(), NodeLauncher.classPath(new Kinds(options).optionsOf(-1)));
        } catch (InvalidInputException reportedWhenTheRunStarts) {
            return operations();
        }
    }

    @Override
    public boolean isLinearizable(ServerOptions options, Cluster cluster) {
        return true;
    }

    @Override
    public int quorum(ServerOptions options, Cluster cluster) {
        return options.quorum() == 0 ? voters(options, cluster) / 2 + 1 : options.quorum();
    }

    private static int voters(ServerOptions options, Cluster cluster) {
        return options.voters().isEmpty()
                ? servers(options, cluster)
                : options.voters().size();
    }

    @Override
    public @Nullable QuorumRule quorumRule(ServerOptions options, Cluster cluster) {
        if (!options.voters().isEmpty()) {
            return new FixedVoters(options.voters());
        }
        List<NodeKinds.Kind> kinds = options.nodeKinds().all();
        return kinds.size() > 1 ? FixedVoters.of(kinds.get(0)) : null;
    }

    /** A bound client is not served while its own server is down. */
    @Override
    public Set<PermanentFault> toleratedFaults(ServerOptions options, Cluster cluster) {
        boolean hasQuorums = quorum(options, cluster) > 1 || !options.voters().isEmpty();
        return hasQuorums && !options.client().bound()
                ? EnumSet.of(PermanentFault.CRASH)
                : EnumSet.noneOf(PermanentFault.class);
    }

    /** The server's own timeouts are unknown. Its failover fits into the client's, or that of its kind, so its heartbeats are much shorter. */
    @Override
    public List<Duration> timeouts(ServerOptions options) {
        Kinds kinds = new Kinds(options);
        Duration timeout = kinds.ids().names().stream()
                .map(name -> kinds.get(name).timeout())
                .filter(Objects::nonNull)
                .reduce(options.client().timeout(), Comparators::max);
        return List.of(timeout.dividedBy(HEARTBEATS_PER_TIMEOUT), timeout);
    }

    @Override
    public ServerOptions randomOptions(ServerOptions options, Cluster cluster, KeyedDraw draw) {
        // these settings mostly test the service, and make it much slower to simulate
        if (options.nodeKinds().all().size() > 1 && !draw.happens("unusual runtime", UNUSUAL_RUNTIME)) {
            return options;
        }
        return options.withRuntime(
                draw.oneOf("preemption", List.of(0, 0, 3, 30)),
                draw.oneOf("socket buffer", List.of(512, 8_192, ServerOptions.DEFAULTS.socketBufferBytes())),
                draw.oneOf("short transfers", List.of(0, 4)));
    }

    @Override
    public boolean clientsGiveUp(ServerOptions options, Cluster cluster) {
        return true;
    }

    @Override
    public int simulationCost() {
        return 20;
    }

    @Override
    public ServerOptions simplest(ServerOptions options) {
        return options.withRuntime(0, ServerOptions.DEFAULTS.socketBufferBytes(), 0);
    }

    @Override
    public Duration finalPhase(ServerOptions options) {
        return options.kinds() != null && options.client().className().isEmpty() ? Duration.ZERO : options.finalReads();
    }
}
