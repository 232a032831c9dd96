package dev.lockstep.threads.net;

import dev.lockstep.node.CongestionSettings;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.SocketStack;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Scheduler;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * The TCP stack of one boot of a node. Guest threads change only buffers and flags. The host sends the resulting
 * segments in {@link #flush}, so that the writes of one callback leave together. It also drives the node's {@link Udp}.
 */
public final class Tcp implements SocketStack {
    final int node;
    final TcpSettings settings;
    final CongestionSettings congestion;
    final Scheduler scheduler;
    final Ports ports;
    final Udp udp;
    final Loopback loopback;

    private final SplittableRandom random;
    private final Map<Long, Connection> connections = new LinkedHashMap<>();
    private final List<Connection> active = new ArrayList<>();
    private final List<Segment> outbox = new ArrayList<>();

    /** At most the earliest deadline of any connection. */
    private long deadlineNanos = Incarnation.NEVER;

    private boolean isUsed;

    /** The input with which the host resets the connections with a peer, or with {@link #ALL_PEERS}. */
    public record ResetConnections(int peer) implements Message {
        @Override
        public int sizeBytes() {
            return 0;
        }
    }

    /** Creates the stack of an incarnation, and makes it available to the incarnation's threads. */
    public static Tcp install(Incarnation incarnation, TcpSettings settings, CongestionSettings congestion, long seed) {
        JdkConnectionGuard.install();
        Tcp tcp = new Tcp(incarnation, settings, congestion, seed);
        incarnation.provide(Tcp.class, tcp);
        incarnation.provide(TcpSettings.class, settings);
        if (incarnation.node() < settings.names().size()) {
            incarnation.rename(settings.names().get(incarnation.node()));
        }
        return tcp;
    }

    private Tcp(Incarnation incarnation, TcpSettings settings, CongestionSettings congestion, long seed) {
        this.settings = settings;
        this.congestion = congestion;
        node = incarnation.node();
        scheduler = incarnation.scheduler();
        random = new SplittableRandom(seed);
        int portSeed = random.nextInt(Integer.MAX_VALUE);
        ports = new Ports(portSeed);
        loopback = new Loopback();
        udp = new Udp(this, new Ports(portSeed / 2));
    }

    /** Returns the stack of the calling guest thread, which is about to create a socket. */
    static Tcp current() {
        Incarnation incarnation = Incarnation.current();
        StreamLock.enable(incarnation);
        Tcp tcp = incarnation.service(Tcp.class);
        tcp.isUsed = true;
        return tcp;
    }

    /** Handles a segment. The caller must then run the guest's threads and call {@link #flush}. */
    public void receive(Segment segment, long nowNanos) {
        Segment.Flow flow = segment.flow;
        if (segment.kind == Segment.Kind.SYN) {
            Listener listener = ports.listenerAt(flow.toAddress(), flow.toPort());
            if (listener != null) {
                listener.receiveSyn(segment);
                return;
            }
        }
        Connection connection = connections.get(flow.toId());
        if (connection != null && connection.accepts(segment)) {
            connection.receive(segment, nowNanos);
        } else if (segment.kind != Segment.Kind.RESET) {
            send(segment.rejection());
        }
    }

    /** Handles a datagram. The caller must then run the guest's threads and call {@link #flush}. */
    public void receive(Datagram datagram) {
        udp.receive(datagram);
    }

    /** Handles the timers that are due. The caller must then run the guest's threads and call {@link #flush}. */
    public void expire(long nowNanos) {
        deadlineNanos = Incarnation.NEVER;
        for (Connection connection : List.copyOf(connections.values())) {
            if (connection.deadlineNanos() <= nowNanos) {
                connection.expire(nowNanos);
            } else {
                deadlineNanos = Math.min(deadlineNanos, connection.deadlineNanos());
            }
        }
    }

    /**
     * Sends the segments that are due.
     *
     * @return the monotonic time at which to call {@link #expire}, or {@link Incarnation#NEVER}
     */
    public long flush(NodeContext context, long nowNanos) {
        for (int i = 0; i < active.size(); i++) {
            Connection connection = active.get(i);
            connection.transmit(nowNanos);
            deadlineNanos = Math.min(deadlineNanos, connection.deadlineNanos());
        }
        active.clear();
        for (int i = 0; i < outbox.size(); i++) {
            loopback.send(context, route(outbox.get(i).flow.toAddress()), outbox.get(i));
        }
        outbox.clear();
        udp.flush(context);
        return Math.min(deadlineNanos, loopback.deliver(context));
    }

    /** Resets connections at both ends. The caller must then run the guest's threads and call {@link #flush}. */
    public void reset(ResetConnections request) {
        connectionsWith(request.peer).forEach(Connection::abort);
    }

    @Override
    public boolean isUsed() {
        return isUsed;
    }

    @Override
    public @Nullable Message resetRequest(int peer) {
        return connectionsWith(peer).isEmpty() ? null : new ResetConnections(peer);
    }

    /** As on Linux, a connection with unread data is reset; any other delivers what was written, then a FIN. */
    @Override
    public void closeAll() {
        ports.owners().forEach(Endpoint::close);
        udp.ports.owners().forEach(Endpoint::close);
        List.copyOf(connections.values()).forEach(Connection::close);
    }

    @Override
    public long runDetached(NodeContext context, @Nullable Message arrived) {
        long nowNanos = context.monotonicNanos();
        if (arrived instanceof Segment segment) {
            receive(segment, nowNanos);
        } else if (arrived instanceof Datagram datagram) {
            receive(datagram);
        }
        if (deadlineNanos <= nowNanos) {
            expire(nowNanos);
        }
        long dueNanos = flush(context, nowNanos);
        return dueNanos == Incarnation.NEVER ? NEVER : dueNanos - nowNanos;
    }

    private List<Connection> connectionsWith(int peer) {
        return connections.values().stream()
                .filter(connection -> peer == ALL_PEERS ? connection.peer() != node : connection.peer() == peer)
                .toList();
    }

    /** Returns the node that receives what is sent to an address, or -1 if there is no route. */
    int route(int address) {
        if (Hosts.isLoopback(address)) {
            return node;
        }
        return node < settings.hosts() ? Hosts.nodeOf(address, settings.hosts()) : -1;
    }

    /** Returns how many bytes a read or write transfers, given how many it could. */
    int portionOf(int possible) {
        boolean isShort = possible > 1 && settings.shortOneIn() > 0 && random.nextInt(settings.shortOneIn()) == 0;
        return isShort ? 1 + random.nextInt(possible - 1) : possible;
    }

    /** Registers a connection, and returns its id, which is never 0. */
    long add(Connection connection) {
        long id = random.nextLong() | 1;
        connections.put(id, connection);
        return id;
    }

    void remove(long id) {
        connections.remove(id);
    }

    /** Lets a connection transmit in the next {@link #flush}. */
    void schedule(Connection connection) {
        active.add(connection);
    }

    void send(Segment segment) {
        // a node without an address cannot reply
        if (route(segment.flow.toAddress()) >= 0) {
            outbox.add(segment);
        }
    }
}
