package dev.lockstep.server;

import dev.lockstep.data.ClassPathEntries;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.node.Node;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.server.child.Frames;
import dev.lockstep.server.guest.ClientProcess;
import dev.lockstep.server.guest.ServerProcess;
import dev.lockstep.server.real.Launch;
import dev.lockstep.threads.GuestProgram;
import dev.lockstep.threads.JvmOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Turns the options of one server or client into a simulated or a real process. */
final class NodeLauncher {
    private final ServerOptions options;
    private final Cluster cluster;
    private final int node;
    private final Placeholders placeholders;

    /** Takes the options of the scenario or of an override, and applies those of the node's kind. */
    NodeLauncher(ServerOptions common, Cluster cluster, int node) {
        this.options = new Kinds(common).optionsOf(node);
        this.cluster = cluster;
        this.node = node;
        this.placeholders = Placeholders.of(options, node, cluster.replicas());
    }

    static List<Path> classPath(ServerOptions options) {
        return ClassPathEntries.resolve(
                "options.jars", Placeholders.of(options.variables()).expand("jars", options.jars()));
    }

    /** Rejects unknown placeholders and unsupported launch options, without reading any jar. */
    void expandAll() {
        var _ = Placeholders.of(options.variables()).expand("jars", options.jars());
        var _ = command();
        var _ = properties();
        var _ = options.jvmOptionsOf(node, cluster.replicas());
        options.environment(placeholders).forEach(JvmOptions::requireVariable);
        var _ = placeholders.expand("client.settings", options.client().settings());
    }

    Node simulated() {
        GuestProgram program = cluster.isClient(node)
                ? GuestProgram.of(ClientProcess.class, plan())
                : GuestProgram.of(ServerProcess.class, requiredCommand());
        try {
            program = program.withClassPath(classPath(options));
        } catch (InvalidInputException e) {
            throw new UnsupportedGuestException(String.valueOf(e.getMessage()));
        }
        return decorated(launched(program)
                .withHosts(cluster.size(), options.nodeKinds().nodeNames())
                .withPreemption(options.preemption())
                .withSocketBuffer(options.socketBufferBytes())
                .withShortTransfers(options.shortTransfers())
                .withDurableNewFiles(options.durableNewFiles())
                .node());
    }

    private GuestProgram launched(GuestProgram main) {
        GuestProgram program = main.withJvmOptions(options.jvmOptions(placeholders));
        for (Map.Entry<String, String> property : properties().entrySet()) {
            program = program.withProperty(property.getKey(), property.getValue());
        }
        for (Map.Entry<String, String> variable :
                options.environment(placeholders).entrySet()) {
            program = program.withEnvironmentVariable(variable.getKey(), variable.getValue());
        }
        Duration spinLimit = options.spinLimit();
        return spinLimit == null ? program : program.withSpinLimit(spinLimit);
    }

    Launch real() {
        List<String> jvmOptions =
                new ArrayList<>(options.jvmOptionsOf(node, cluster.replicas()).forRealProcess());
        properties().forEach((name, value) -> jvmOptions.add("-D" + name + "=" + value));
        Map<String, String> environment = options.environment(placeholders);
        if (cluster.isClient(node)) {
            ClientPlan plan = plan();
            return new Launch(classPath(options), jvmOptions, environment, plan.className(), Frames.of(plan));
        }
        ServerCommand command = requiredCommand();
        return new Launch(classPath(options), jvmOptions, environment, command.mainClass(), Frames.of(command));
    }

    /** Wraps a simulated or real process with the decorators that read its log. */
    Node decorated(Node process) {
        return LogEvents.around(new ExitReporter(process, cluster), options.log());
    }

    private Map<String, String> properties() {
        return placeholders.expand("properties", options.properties());
    }

    private ClientPlan plan() {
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

    private ServerCommand requiredCommand() {
        require("mainClass", options.mainClass(), "the class whose main method starts the server");
        return command();
    }

    private ServerCommand command() {
        return new ServerCommand(
                placeholders.owner(),
                placeholders.expand("mainClass", options.mainClass()),
                placeholders.expand("arguments", options.arguments()),
                placeholders.expand("files", options.files()),
                placeholders.expand("resources", options.resources()));
    }

    private static void require(String option, String value, String meaning) {
        if (value.isBlank()) {
            throw new UnsupportedGuestException("options." + option + " is missing: protocol server needs " + meaning
                    + "; see docs/reference/whole-servers.md");
        }
    }
}
