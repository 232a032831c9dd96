package dev.lockstep.page;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.replication.ClientMessage.Request;
import dev.lockstep.replication.Command;
import dev.lockstep.replication.GroupAction;
import dev.lockstep.replication.LogApplier;
import dev.lockstep.replication.ReplicationProtocol;
import dev.lockstep.scenario.FastCluster;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.story.Recording;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A replicated log whose leader, node 0, never syncs. After a power failure it uses a slot again. */
public final class ForgetfulLog extends ReplicationProtocol<ForgetfulLog.Options> {

    /** Is in every heartbeat and in every node. */
    static final String MARKUP = "</script><img src=x onerror=alert(1)>{data}";

    /** How the state of a replica resists being read. */
    public enum Ballast {
        NONE,
        /** Cyclic, incompressible, and rewritten by every event. */
        HUGE,
        /** Formatting it changes the node's messages. */
        FRAGILE
    }

    public record Options(Ballast ballast) {}

    record Store(long slot, Command command) implements RecordMessage {}

    record Heartbeat(String note, int count) implements RecordMessage {}

    private enum Timers implements Timer {
        HEARTBEAT
    }

    /** Makes the protocol available to the tests of a class. */
    public static final class Registration implements BeforeAllCallback, AfterAllCallback {

        private final ClassLoader original = Thread.currentThread().getContextClassLoader();

        @Override
        public void beforeAll(ExtensionContext context) {
            URL[] services = {ForgetfulLog.class.getResource("forgetful/")};
            Thread.currentThread().setContextClassLoader(new URLClassLoader(services, original));
        }

        @Override
        public void afterAll(ExtensionContext context) {
            Thread.currentThread().setContextClassLoader(original);
        }
    }

    /** Returns a scenario in which node 1 applies two commands at slot 0, the second one at the given time. */
    public static Scenario scenario(Ballast ballast, int seconds) {
        return FastCluster.scenario("""
            protocol: forgetful
            nodes: 3
            clients: 1
            options: {ballast: %s}
            workload:
              script:
                - {at: 105ms, client: 0, kind: PUT, value: first}
                - {at: %ss, client: 0, kind: PUT, value: second}
            faults:
              - crash: {node: 0, at: 500ms, restartAfter: 105ms, disk: LOSE_UNSYNCED}
            duration: 2h
            """.replaceFirst("%s", ballast.name()).replace("%s", Integer.toString(seconds)));
    }

    static Recording record(Ballast ballast, int seconds) {
        return Recording.of(scenario(ballast, seconds), 1, null, Recording.USUAL_EVENTS, ProgressListener.NONE);
    }

    @Override
    public String name() {
        return "forgetful";
    }

    @Override
    public Options defaultOptions() {
        return new Options(Ballast.NONE);
    }

    @Override
    protected Duration electionTimeout(Options options) {
        return Duration.ofSeconds(1);
    }

    @Override
    protected List<IntFunction<GroupAction>> supportedActions() {
        return List.of();
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return new Replica(options.ballast());
    }

    private record Fragile(AtomicInteger count) {
        @Override
        public String toString() {
            return "read " + count.incrementAndGet();
        }
    }

    private static final class Replica implements Node {

        private final Ballast ballast;
        private final LogApplier applier = new LogApplier();
        private final TreeMap<Long, Command> log = new TreeMap<>();
        private final Map<String, Object> extras = new TreeMap<>();
        private final AtomicInteger count = new AtomicInteger();
        private long nextSlot;

        Replica(Ballast ballast) {
            this.ballast = ballast;
            extras.put(MARKUP, ballast == Ballast.FRAGILE ? new Fragile(count) : MARKUP);
        }

        @Override
        public void start(NodeContext context) {
            nextSlot = context.storage().endPosition();
            if (context.id() == 0) {
                timeout(context, Timers.HEARTBEAT);
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {
            sendToFollowers(context, new Heartbeat(MARKUP, count.get()));
            context.setTimer(timer, Duration.ofMillis(10));
            if (ballast == Ballast.HUGE) {
                SplittableRandom random = new SplittableRandom(context.clockNanos());
                extras.put("cycle", this);
                extras.put(
                        "noise",
                        Stream.generate(() -> new String(
                                        random.ints(300, 0x4e00, 0x9000).toArray(), 0, 300))
                                .limit(150)
                                .toList());
            }
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (message instanceof Request request && context.id() != 0) {
                context.send(from, request.rejected(0, "not the leader"));
            } else if (message instanceof Request request) {
                Store store = new Store(nextSlot++, new Command(from, request));
                context.storage().append(store, store.sizeBytes());
                sendToFollowers(context, store);
            } else if (message instanceof Store store) {
                log.put(store.slot(), store.command());
                applier.apply(context, store.slot(), log.get(store.slot()), context.id() == 1);
            }
        }

        private static void sendToFollowers(NodeContext context, Message message) {
            context.send(1, message);
            context.send(2, message);
        }
    }
}
