package dev.lockstep.cluster;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.pbft.PromiseEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.Value;
import dev.lockstep.raft.Claim;
import dev.lockstep.raft.LogEndRecovered;
import dev.lockstep.testing.Effect;
import dev.lockstep.testing.RecordingContext;
import dev.lockstep.testing.RecordingStorage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Replicas {@code n0, n1, ...} and one {@code client}, driven by the commands of a {@link GoldenTrace}. Messages arrive and timers fire
 * only on command. Disk syncs complete at once, and the protocol's invariants see every event.
 *
 * <pre>
 * put KEY VALUE, get KEY   the client invokes an operation
 * timeout NODE TIMER       all clocks advance to the timer's deadline, and only that timer fires
 * deliver                  delivers the messages in flight: one network hop
 * stabilize                delivers until no message is in flight
 * drop REGEX               until heal, drops messages whose line in the trace contains a match
 * isolate NODE             until heal, drops messages between the node and other replicas
 * heal
 * crash NODE, restart NODE
 * state                    prints the state of every replica
 * quiet COMMAND            executes a command without output
 * </pre>
 */
public abstract class TraceCluster<O extends Record> {

    private static final int MAX_HOPS = 100;

    private record Envelope(int from, int to, Message message) {}

    private final Protocol<O> protocol;
    private final O options;
    private final Cluster cluster;
    private final List<Invariant> invariants;
    private final Set<String> hiddenEvents;
    private final int client;
    private final RecordingContext[] contexts;

    /** Null for a node that is down. */
    private final Node[] nodes;

    private final List<Envelope> inFlight = new ArrayList<>();
    private final List<Pattern> dropRules = new ArrayList<>();
    private final List<String> output = new ArrayList<>();
    private final TraceFormat format = new TraceFormat();
    private long nowNanos;
    private long operations;

    /** Starts the replicas. Events whose class name is in {@code hiddenEvents} are checked but not printed. */
    protected TraceCluster(Protocol<O> protocol, O options, int replicas, Set<String> hiddenEvents) {
        this.protocol = protocol;
        this.options = options;
        this.hiddenEvents = hiddenEvents;
        cluster = new Cluster(replicas, 1);
        protocol.validate(options, cluster);
        invariants = protocol.invariants(options, cluster);
        client = replicas;
        contexts = new RecordingContext[replicas + 1];
        nodes = new Node[replicas + 1];
        for (int id = 0; id < client; id++) {
            start(id, new RecordingStorage());
        }
        contexts[client] = new RecordingContext(client);
    }

    /** The protocol's timer of this name. */
    protected abstract Timer timer(String name);

    /** The state of a replica in one line. */
    protected abstract String state(Node replica);

    /** The client's input for a protocol-specific command. */
    protected Message clientInput(String command, List<String> arguments) {
        throw new IllegalArgumentException("command=" + command + " must be one of those listed in TraceCluster");
    }

    /** Executes a command and returns its output. */
    final List<String> execute(List<String> words) {
        output.clear();
        List<String> arguments = words.subList(1, words.size());
        switch (words.get(0)) {
            case "put" -> invoke(new KeyValueOperation.Put(arguments.get(0), Value.of(arguments.get(1))));
            case "get" -> invoke(new KeyValueOperation.Get(arguments.get(0)));
            case "timeout" -> fire(id(arguments.get(0)), timer(arguments.get(1)));
            case "deliver" -> deliver();
            case "stabilize" -> stabilize();
            case "drop" -> dropRules.add(Pattern.compile(String.join(" ", arguments)));
            case "isolate" -> isolate(name(id(arguments.get(0))));
            case "heal" -> dropRules.clear();
            case "crash" -> nodes[id(arguments.get(0))] = null;
            case "restart" -> restart(id(arguments.get(0)));
            case "state" -> printState();
            case "quiet" -> {
                execute(arguments);
                output.clear();
            }
            default -> input(clientInput(words.get(0), arguments));
        }
        return List.copyOf(output);
    }

    /** The id of the node that a trace calls by this name. */
    protected final int id(String name) {
        for (int id = 0; id <= client; id++) {
            if (name(id).equals(name)) {
                return id;
            }
        }
        throw new IllegalArgumentException("node=" + name + " must be client, or n0 to n" + (client - 1));
    }

    private String name(int id) {
        return id == client ? "client" : "n" + id;
    }

    private void start(int id, RecordingStorage storage) {
        RecordingContext context = new RecordingContext(id, storage);
        context.advance(Duration.ofNanos(nowNanos));
        contexts[id] = context;
        nodes[id] =
                id == client ? protocol.client(options, cluster, context) : protocol.replica(options, cluster, context);
        nodes[id].start(context);
        applyEffects(id);
    }

    private void isolate(String node) {
        dropRules.add(Pattern.compile("^(" + node + " -> n\\d+|n\\d+ -> " + node + ") "));
    }

    private void restart(int id) {
        start(id, contexts[id].storage().afterLosingUnsynced());
    }

    private void invoke(KeyValueOperation operation) {
        input(new Invoke(operations++, operation));
    }

    /** The client starts on first use, so that traces without operations have none of its messages. */
    private void input(Message message) {
        if (nodes[client] == null) {
            restart(client);
        }
        receive(NodeContext.ENVIRONMENT, client, message);
    }

    private void fire(int id, Timer timer) {
        long waitNanos = Math.max(0, contexts[id].remainingNanos(timer));
        nowNanos += waitNanos;
        for (RecordingContext context : contexts) {
            context.advance(Duration.ofNanos(waitNanos));
        }
        contexts[id].expire(timer);
        nodes[id].timeout(contexts[id], timer);
        applyEffects(id);
    }

    private void stabilize() {
        for (int hop = 0; !inFlight.isEmpty(); hop++) {
            if (hop == MAX_HOPS) {
                throw new AssertionError("messages still in flight after " + MAX_HOPS + " hops: " + inFlight);
            }
            deliver();
        }
    }

    private void deliver() {
        List<Envelope> hop = List.copyOf(inFlight);
        inFlight.clear();
        for (Envelope envelope : hop) {
            String line = name(envelope.from) + " -> " + name(envelope.to) + " " + format.line(envelope.message);
            if (nodes[envelope.to] == null
                    || dropRules.stream().anyMatch(rule -> rule.matcher(line).find())) {
                output.add(line.replaceFirst("->", "-x"));
            } else {
                output.add(line);
                receive(envelope.from, envelope.to, envelope.message);
            }
        }
    }

    private void receive(int from, int to, Message message) {
        nodes[to].receive(contexts[to], from, message);
        applyEffects(to);
    }

    /** Prints and checks a callback's events, queues its messages, and completes what stays within the node. */
    private void applyEffects(int id) {
        RecordingContext context = contexts[id];
        List<Envelope> local = new ArrayList<>();
        for (Effect effect : context.effects()) {
            if (effect instanceof Effect.Sent sent) {
                (sent.to() == id ? local : inFlight).add(new Envelope(id, sent.to(), sent.message()));
            } else if (effect instanceof Effect.Emitted emitted) {
                if (!isForPromiseChecks(emitted.event())
                        && !hiddenEvents.contains(emitted.event().getClass().getSimpleName())) {
                    output.add("    " + name(id) + ": " + format.line(emitted.event()));
                }
                invariants.forEach(invariant -> invariant.observe(nowNanos, id, emitted.event()));
            }
        }
        context.clearEffects();
        local.forEach(envelope -> receive(id, id, envelope.message));
        while (context.storage().pendingSyncs() > 0) {
            receive(id, id, context.storage().completeSync());
        }
    }

    private void printState() {
        for (int id = 0; id < client; id++) {
            output.add(name(id) + " " + (nodes[id] == null ? "down" : state(nodes[id])));
        }
    }

    private static boolean isForPromiseChecks(Object event) {
        return event instanceof PromiseEvent || event instanceof LogEndRecovered || event instanceof Claim;
    }
}
