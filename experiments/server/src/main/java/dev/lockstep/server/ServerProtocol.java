package dev.lockstep.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Comparators;
import com.google.common.io.Resources;
import dev.lockstep.check.Invariant;
import dev.lockstep.data.ClassPathEntries;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Suggestions;
import dev.lockstep.hosting.UnsupportedGuestException;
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
import dev.lockstep.scenario.ProcessCluster;
import dev.lockstep.server.child.Frames;
import dev.lockstep.server.guest.ClientProcess;
import dev.lockstep.server.guest.ServerProcess;
import dev.lockstep.server.real.ChildProcesses;
import dev.lockstep.server.real.Launch;
import dev.lockstep.threads.GuestProgram;
import dev.lockstep.threads.JvmOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Runs a whole server, unmodified. Servers and clients are processes that have only sockets, files and a log. */
@Internal
public final class ServerProtocol
        implements Protocol<ServerOptions>, ExternalSystem<ServerOptions>, ProcessCluster.Source {
    private static final List<String> RESERVED = List.of("id", "id+1", "host", "servers");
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
        Kinds kinds = new Kinds(options);
        if (!kinds.ids().isEmpty() && kinds.ids().nodes() != cluster.replicas()) {
            throw new IllegalArgumentException(
                    "kinds have " + kinds.ids().nodes() + " nodes in total, but the scenario has " + cluster.replicas()
                            + " in each group; omit the field nodes");
        }
        int servers = servers(options, cluster);
        if (!options.voters().isEmpty()) {
            new FixedVoters(options.voters()).validate(options.quorum(), new Cluster(servers, 0));
        } else if (options.quorum() > servers) {
            throw new IllegalArgumentException("quorum=" + options.quorum() + " must be at most nodes=" + servers);
        }
        if (kinds.ids().isEmpty()) {
            validateLaunch(options, 0, cluster);
        } else if (cluster.clients() > 0) {
            validateLaunch(kinds.optionsOf(cluster.replicas()), cluster.replicas(), cluster);
        }
        for (NodeKinds.Kind kind : kinds.ids().all()) {
            try {
                ServerOptions own = kinds.optionsOf(kind.first());
                if (own.mainClass().isBlank()) {
                    List<String> others = kinds.ids().names().stream()
                            .filter(name -> !name.equals(kind.name()))
                            .toList();
                    throw new IllegalArgumentException(
                            "mainClass is missing, must be given unless the kind includes a service"
                                    + Suggestions.didYouMean(kind.name(), others));
                }
                validateLaunch(own, kind.first(), cluster);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("kinds." + kind.name() + ": " + e.getMessage(), e);
            }
        }
    }

    private static int servers(ServerOptions options, Cluster cluster) {
        return cluster.withKinds(options.nodeKinds()).servers();
    }

    private static void validateLaunch(ServerOptions options, int node, Cluster cluster) {
        for (String name : options.variables().keySet()) {
            if (RESERVED.contains(name) || name.startsWith("each.")) {
                throw new IllegalArgumentException("variables." + name + " must not redefine a built-in placeholder");
            }
        }
        Placeholders placeholders = Placeholders.of(options, node, cluster.replicas());
        var unusedJars = Placeholders.of(options.variables()).expand("jars", options.jars());
        var unusedCommand = command(options, placeholders);
        var unusedProperties = placeholders.expand("properties", options.properties());
        var unusedJvmOptions = options.jvmOptionsOf(node, cluster.replicas());
        options.environment(placeholders).forEach(JvmOptions::requireVariable);
        var unusedSettings =
                placeholders.expand("client.settings", options.client().settings());
    }

    /** Rejects the changes that no server would see. */
    @Override
    public void validateOverride(ServerOptions options, ServerOptions ofReplica) {
        requireSame("client", options.client(), ofReplica.client());
        requireSame("log", options.log(), ofReplica.log());
        requireSame("quorum", options.quorum(), ofReplica.quorum());
        requireSame("kinds", String.valueOf(options.kinds()), String.valueOf(ofReplica.kinds()));
        requireSame("service", String.valueOf(options.service()), String.valueOf(ofReplica.service()));
        requireSame("voters", options.voters(), ofReplica.voters());
        requireSame("finalReads", options.finalReads(), ofReplica.finalReads());
        String templates = OptionNotes.templatesOfServers(ofReplica);
        ofReplica.variables().forEach((name, value) -> {
            if (!value.equals(options.variables().get(name)) && !templates.contains("${" + name + "}")) {
                throw new IllegalArgumentException(
                        "options.variables." + name + "=" + value
                                + " must be used in jars, mainClass, arguments, jvmOptions, environment, properties, files or resources");
            }
        });
    }

    @Override
    public List<String> notes(ServerOptions options, String overrides) {
        return OptionNotes.of(options, overrides);
    }

    private static void requireSame(String option, Object ofScenario, Object ofReplica) {
        if (!ofScenario.equals(ofReplica)) {
            throw new IllegalArgumentException(
                    "options." + option + " must not be overridden: it applies to the whole run, not to one server");
        }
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
    public Node replica(ServerOptions common, Cluster cluster, NodeContext context) {
        ServerOptions options = optionsOf(common, context.id());
        requireMainClass(options);
        Placeholders placeholders = Placeholders.of(options, context.id(), cluster.replicas());
        return node(
                GuestProgram.of(ServerProcess.class, command(options, placeholders)), options, cluster, placeholders);
    }

    @Override
    public Node client(ServerOptions common, Cluster cluster, NodeContext context) {
        ServerOptions options = optionsOf(common, context.id());
        Placeholders placeholders = Placeholders.of(options, context.id(), cluster.replicas());
        ClientPlan plan = plan(options, context.id(), placeholders);
        return node(GuestProgram.of(ClientProcess.class, plan), options, cluster, placeholders);
    }

    @Override
    public ProcessCluster processes(ProcessCluster.Setup setup) {
        return new ChildProcesses(
                setup,
                (node, options) -> launch(optionsOf((ServerOptions) options, node), setup.cluster(), node),
                (node, process) -> decorated(
                        process,
                        optionsOf((ServerOptions) setup.options().apply(node).get(0), node),
                        setup.cluster()));
    }

    private static Launch launch(ServerOptions options, Cluster cluster, int node) {
        Placeholders placeholders = Placeholders.of(options, node, cluster.replicas());
        List<String> jvmOptions =
                new ArrayList<>(options.jvmOptionsOf(node, cluster.replicas()).forRealProcess());
        placeholders
                .expand("properties", options.properties())
                .forEach((name, value) -> jvmOptions.add("-D" + name + "=" + value));
        Map<String, String> environment = options.environment(placeholders);
        if (cluster.isClient(node)) {
            ClientPlan plan = plan(options, node, placeholders);
            return new Launch(classPath(options), jvmOptions, environment, plan.className(), Frames.of(plan));
        }
        requireMainClass(options);
        ServerCommand command = command(options, placeholders);
        return new Launch(classPath(options), jvmOptions, environment, command.mainClass(), Frames.of(command));
    }

    private static ClientPlan plan(ServerOptions options, int node, Placeholders placeholders) {
        ServerOptions.Client client = options.client();
        require("client.className", client.className(), "a class that implements " + ServerClient.class.getName());
        List<String> servers = placeholders.hosts();
        ClientConfig config = new ClientConfig(
                node,
                client.bound() ? List.of(servers.get(node % servers.size())) : servers,
                client.timeout(),
                placeholders.expand("client.settings", client.settings()));
        return new ClientPlan(
                client.className(),
                config,
                client.connections(),
                servers,
                options.finalReads(),
                placeholders.expand("resources", options.resources()));
    }

    private static void requireMainClass(ServerOptions options) {
        require("mainClass", options.mainClass(), "the class whose main method starts the server");
    }

    private static void require(String option, String value, String meaning) {
        if (value.isBlank()) {
            throw new UnsupportedGuestException("options." + option + " is missing: protocol server needs " + meaning
                    + "; see docs/whole-servers.md");
        }
    }

    private static ServerCommand command(ServerOptions options, Placeholders placeholders) {
        return new ServerCommand(
                placeholders.owner(),
                placeholders.expand("mainClass", options.mainClass()),
                placeholders.expand("arguments", options.arguments()),
                placeholders.expand("files", options.files()),
                placeholders.expand("resources", options.resources()));
    }

    private static Node node(GuestProgram main, ServerOptions options, Cluster cluster, Placeholders placeholders) {
        GuestProgram program;
        try {
            program = main.withClassPath(classPath(options));
        } catch (InvalidInputException e) {
            throw new UnsupportedGuestException(String.valueOf(e.getMessage()));
        }
        return decorated(
                launched(program, options, placeholders)
                        .withHosts(cluster.size(), options.nodeKinds().nodeNames())
                        .withPreemption(options.preemption())
                        .withSocketBuffer(options.socketBufferBytes())
                        .withShortTransfers(options.shortTransfers())
                        .withDurableNewFiles(options.durableNewFiles())
                        .node(),
                options,
                cluster);
    }

    private static Node decorated(Node process, ServerOptions options, Cluster cluster) {
        return LogEvents.around(new ExitReporter(process, cluster), options.log());
    }

    private static GuestProgram launched(GuestProgram main, ServerOptions options, Placeholders placeholders) {
        GuestProgram program = main.withJvmOptions(options.jvmOptions(placeholders));
        for (Map.Entry<String, String> property :
                placeholders.expand("properties", options.properties()).entrySet()) {
            program = program.withProperty(property.getKey(), property.getValue());
        }
        for (Map.Entry<String, String> variable :
                options.environment(placeholders).entrySet()) {
            program = program.withEnvironmentVariable(variable.getKey(), variable.getValue());
        }
        Duration spinLimit = options.spinLimit();
        return spinLimit == null ? program : program.withSpinLimit(spinLimit);
    }

    @Override
    public List<String> launchNotes(ServerOptions options, Cluster cluster) {
        return optionsOf(options, 0).jvmOptionsOf(0, cluster.replicas()).notes().stream()
                .map(note -> "options.jvmOptions: " + note)
                .toList();
    }

    @Override
    public List<String> classPathOf(ServerOptions options) {
        return classPath(options).stream().map(Path::toString).toList();
    }

    @Override
    public List<String> sometimesAssertions(ServerOptions options) {
        List<ServerOptions> kinds = new Kinds(options).ofEachKind();
        List<String> names =
                new ArrayList<>(SometimesScanner.namesIn(kinds.stream().flatMap(own -> classPath(own).stream())));
        kinds.forEach(
                own -> own.log().eventPatterns().keySet().forEach(event -> names.add(LogEvents.assertionOf(event))));
        return names;
    }

    private static List<Path> classPath(ServerOptions options) {
        return ClassPathEntries.resolve(
                "options.jars", Placeholders.of(options.variables()).expand("jars", options.jars()));
    }

    @Override
    public List<Invariant> invariants(ServerOptions options, Cluster cluster) {
        Kinds kinds = new Kinds(options);
        Invariant forbidden = new ForbiddenLogLines(node -> kinds.logOf(node).forbidden(), cluster);
        Invariant finalReads =
                new FinalReadsCheck(cluster, options.finalReads(), voters(options, cluster) - quorum(options, cluster));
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
            return ClientOperations.of(options.client().className(), classPath(new Kinds(options).optionsOf(-1)));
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
