package dev.lockstep.threads.net;

import static dev.lockstep.threads.scheduler.Incarnation.NEVER;
import static java.net.StandardSocketOptions.SO_KEEPALIVE;
import static java.net.StandardSocketOptions.SO_LINGER;
import static java.nio.channels.SelectionKey.OP_CONNECT;
import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;
import static java.util.concurrent.TimeUnit.SECONDS;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPCOUNT;

import dev.lockstep.node.CongestionWindow;
import dev.lockstep.threads.net.Segment.Flow;
import dev.lockstep.threads.net.Segment.Kind;
import dev.lockstep.threads.scheduler.Poll;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One end of a TCP connection. The limits are Linux's defaults, whose sysctl names the comments give. */
final class Connection extends Endpoint {
    static final String REFUSED = "Connection refused";
    static final int DUPLICATE_ACKS = 3; // tcp_reordering

    private static final int SYN_RETRIES = 6; // tcp_syn_retries
    private static final int SYN_ACK_RETRIES = 5; // tcp_synack_retries
    private static final int DATA_RETRIES = 15; // tcp_retries2
    private static final long ORPHAN_NANOS = SECONDS.toNanos(60); // tcp_fin_timeout
    private static final String RESET = "Connection reset";

    @Nullable
    InetSocketAddress remote;

    /** Whether the program has seen the handshake succeed. */
    boolean isConnected;

    private final Inbound in;
    private final Outbound out;
    private final RetransmissionTimer timer = new RetransmissionTimer();
    private State state = State.NEW;
    private Flow flow = new Flow(0, 0, 0, 0, 0, 0);
    private @Nullable Listener listener;
    private @Nullable String error;

    /** Null without congestion control, and on the loopback interface. */
    private @Nullable NewReno congestion;

    /** The handshake segment or probe to send in the next flush. */
    private @Nullable Kind pending;

    private long lastReceivedNanos;
    private int timeouts;
    private int duplicateAcks;
    private boolean wasEstablished;
    private boolean isInputShut;
    private boolean isScheduled;
    private boolean keepsAlive;

    /** The closing states of TCP are {@code ESTABLISHED} here; the two halves know which FINs have been exchanged. */
    private enum State {
        NEW,
        SYN_SENT,
        SYN_RECEIVED,
        ESTABLISHED,
        ENDED
    }

    Connection(Tcp tcp) {
        super(tcp, SocketSettings.ofConnection(tcp.settings.bufferBytes()));
        in = new Inbound(tcp.settings.bufferBytes());
        out = new Outbound(tcp.settings.bufferBytes());
    }

    /** Returns the end that a listener creates for a SYN. */
    static Connection passive(Listener listener, Segment syn) {
        Connection connection = new Connection(listener.tcp);
        connection.listener = listener;
        connection.flow = syn.flow.reversed(listener.tcp.add(connection));
        connection.local = Hosts.socketAddress(syn.flow.toAddress(), syn.flow.toPort());
        connection.remote = Hosts.socketAddress(syn.flow.fromAddress(), syn.flow.fromPort());
        connection.state = State.SYN_RECEIVED;
        connection.repeatHandshake();
        return connection;
    }

    // The program's calls. None of them waits.

    void connect(InetSocketAddress target) throws IOException {
        int to = Hosts.toInt(target.getAddress());
        to = to == Hosts.ANY ? Hosts.LOOPBACK : to;
        if (tcp.route(to) < 0) {
            throw new NoRouteToHostException("No route to host: " + target + " is not a simulated host");
        }
        if (local == null) {
            bind(null);
        }
        InetSocketAddress bound = Objects.requireNonNull(local);
        int from = Hosts.toInt(bound.getAddress());
        if (from == Hosts.ANY) {
            from = Hosts.isLoopback(to) ? Hosts.LOOPBACK : Hosts.addressOf(tcp.node);
        } else if (Hosts.isLoopback(from) && tcp.route(to) != tcp.node) {
            throw new SocketException("Invalid argument");
        }
        local = Hosts.socketAddress(from, bound.getPort());
        remote = target;
        flow = new Flow(from, bound.getPort(), tcp.add(this), to, target.getPort(), 0);
        state = State.SYN_SENT;
        repeatHandshake();
    }

    /** Reports the outcome of the handshake. Requires that {@code OP_CONNECT} is ready. */
    void finishConnect() throws ConnectException {
        if (!wasEstablished) {
            throw new ConnectException(error);
        }
        isConnected = true;
    }

    /** Requires that {@code OP_READ} is ready. As on Linux, data that arrived before a reset can still be read. */
    int read(ByteBuffer target) throws SocketException {
        if (isInputShut || in.available() == 0) {
            if (!isInputShut && !in.hasEnded()) {
                throw new SocketException(error);
            }
            tcp.scheduler.poll(Poll.END_OF_STREAM);
            return -1;
        }
        int count = tcp.portionOf(Math.min(in.available(), target.remaining()));
        if (in.read(target, count)) {
            schedule();
        }
        return count;
    }

    int write(ByteBuffer source) throws SocketException {
        if (error != null || out.isShut()) {
            throw new SocketException(error == null || in.hasEnded() ? "Broken pipe" : error);
        }
        int count = tcp.portionOf(Math.min(out.space(), source.remaining()));
        out.write(source, count);
        schedule();
        return count;
    }

    int available() {
        return isInputShut ? 0 : in.available();
    }

    void shutdownInput() {
        isInputShut = true;
        signal();
    }

    void shutdownOutput() {
        out.shut();
        schedule();
        signal();
    }

    /** Closes as the JDK does unless the linger time is 0: a FIN precedes the reset that unread data causes. */
    void shutdownAndClose() {
        if (isConnected && !isClosed() && options.get(SO_LINGER) != 0) {
            shutdownOutput();
        }
        close();
    }

    boolean isInputShut() {
        return isInputShut;
    }

    boolean isOutputShut() {
        return out.isShut();
    }

    <T> void setOption(SocketOption<T> option, @Nullable T value) {
        options.set(option, value);
        keepsAlive = options.get(SO_KEEPALIVE);
        schedule();
    }

    @Override
    int readyOps() {
        if (!isConnected) {
            return wasEstablished || error != null ? OP_CONNECT : 0;
        }
        boolean isReadable = in.available() > 0 || in.hasEnded() || isInputShut || error != null;
        boolean isWritable = out.space() > 0 || out.isShut() || error != null;
        return (isReadable ? OP_READ : 0) | (isWritable ? OP_WRITE : 0);
    }

    @Override
    void closed() {
        if (state == State.ESTABLISHED && in.available() == 0 && options.get(SO_LINGER) != 0) {
            shutdownOutput();
        } else {
            abort();
        }
    }

    // The stack's calls.

    int peer() {
        return tcp.route(flow.toAddress());
    }

    boolean accepts(Segment segment) {
        return state == State.SYN_SENT || segment.flow.fromId() == flow.toId();
    }

    void repeatHandshake() {
        pending = state == State.SYN_SENT ? Kind.SYN : Kind.SYN_ACK;
        schedule();
    }

    void receive(Segment segment, long nowNanos) {
        schedule();
        if (segment.kind == Kind.RESET) {
            receiveReset(segment);
            return;
        }
        if (state != State.ESTABLISHED && !establish(segment, nowNanos)) {
            return;
        }
        int readyBefore = readyOps();
        lastReceivedNanos = nowNanos;
        timeouts = 0;
        receiveAck(segment, nowNanos);
        if (segment.kind == Kind.DATA || segment.kind == Kind.FIN) {
            in.receive(segment, nowNanos);
        } else if (segment.kind != Kind.ACK) {
            in.requestAck();
        }
        if (isClosed() && in.available() > 0) {
            abort();
        } else if (in.hasEnded() && out.hasEnded()) {
            acknowledgeIfDue(nowNanos);
            end(null);
        } else if (readyOps() != readyBefore) {
            signal();
        }
    }

    /** A reset that has overtaken data is answered with an acknowledgement, which provokes another (RFC 5961). */
    private void receiveReset(Segment segment) {
        if (state == State.ESTABLISHED && segment.sequence > in.received()) {
            in.requestAck();
        } else {
            end(state == State.SYN_SENT ? REFUSED : RESET);
        }
    }

    private boolean establish(Segment segment, long nowNanos) {
        if (listener == null) {
            flow = segment.flow.reversed(flow.fromId());
        } else if (listener.isFull()) {
            return false;
        } else {
            listener.handshakeCompleted(this);
            listener = null;
        }
        state = State.ESTABLISHED;
        wasEstablished = true;
        if (tcp.congestion.hasWindow() && peer() != tcp.node) {
            congestion = new NewReno(new CongestionWindow(tcp.congestion), out);
            out.limitSegments(CongestionWindow.PACKET_BYTES);
            in.acknowledgeEvery(CongestionWindow.PACKET_BYTES);
        }
        pending = null;
        timer.acknowledged(0, nowNanos);
        signal();
        return true;
    }

    private void receiveAck(Segment segment, long nowNanos) {
        long before = out.acknowledged();
        if (out.acknowledge(segment)) {
            duplicateAcks = 0;
            timer.acknowledged(out.acknowledged(), nowNanos);
            if (congestion != null) {
                congestion.acknowledged(out.acknowledged() - before, nowNanos, timer.timeoutNanos());
            }
        } else if (!out.isInFlight()) {
            if (out.canSend()) {
                timer.reset(); // the window has opened
            }
        } else if (segment.kind == Kind.ACK && segment.acknowledged == out.acknowledged()) {
            if (congestion != null) {
                congestion.duplicateAcknowledged();
            } else if (++duplicateAcks == DUPLICATE_ACKS) {
                timer.discardMeasurement();
                out.rewind();
            }
        }
    }

    long deadlineNanos() {
        return state == State.ENDED
                ? NEVER
                : Math.min(Math.min(timer.deadlineNanos(), in.ackDueNanos()), idleDeadlineNanos());
    }

    /** Returns when a silent peer is probed or, if the program has closed the socket, abandoned. */
    private long idleDeadlineNanos() {
        if (state != State.ESTABLISHED || !out.isIdle()) {
            return NEVER;
        }
        if (isClosed() && out.hasEnded()) {
            return lastReceivedNanos + ORPHAN_NANOS;
        }
        return keepsAlive ? lastReceivedNanos + options.silenceBeforeProbeNanos(timeouts) : NEVER;
    }

    void expire(long nowNanos) {
        schedule();
        if (timer.deadlineNanos() <= nowNanos) {
            retransmit();
        } else if (idleDeadlineNanos() <= nowNanos) {
            pending = Kind.PROBE;
            countTimeout(isClosed() ? 0 : options.get(TCP_KEEPCOUNT));
        }
    }

    private void retransmit() {
        timer.backOff();
        if (state == State.ESTABLISHED) {
            pending = out.isInFlight() ? null : Kind.PROBE;
            if (congestion != null && out.isInFlight()) {
                congestion.timedOut();
            }
            out.rewind();
            countTimeout(DATA_RETRIES);
        } else {
            repeatHandshake();
            countTimeout(state == State.SYN_SENT ? SYN_RETRIES : SYN_ACK_RETRIES);
        }
    }

    private void countTimeout(int allowed) {
        if (++timeouts > allowed) {
            end("Connection timed out");
        }
    }

    void transmit(long nowNanos) {
        isScheduled = false;
        if (state == State.ENDED) {
            return;
        }
        if (congestion != null) {
            congestion.resume(nowNanos, timer.timeoutNanos());
            if (congestion.takeRepair()) {
                retransmitOldest();
            }
        }
        long highestBefore = out.highest();
        boolean isFresh = out.next() == highestBefore;
        sendData();
        if (congestion != null) {
            congestion.finishSending(nowNanos);
        }
        boolean isHandshake = state != State.ESTABLISHED;
        if (isHandshake ? pending != null && timeouts == 0 : isFresh && out.highest() > highestBefore) {
            timer.measure(out.highest(), nowNanos);
        }
        if (pending != null) {
            send(pending, out.highest(), Segment.NO_DATA);
            pending = null;
        }
        acknowledgeIfDue(nowNanos);
        if (isHandshake || !out.isIdle()) {
            timer.start(nowNanos);
        }
    }

    private void sendData() {
        while (state == State.ESTABLISHED && out.canSend() && (congestion == null || congestion.admits())) {
            sendSegment();
            if (congestion != null) {
                congestion.sent();
            }
        }
    }

    private void retransmitOldest() {
        timer.discardMeasurement();
        out.rewind();
        sendSegment();
        out.skipSent();
    }

    private void sendSegment() {
        long sequence = out.next();
        byte[] data = out.take();
        send(out.hasTakenFin() ? Kind.FIN : Kind.DATA, sequence, data);
    }

    private void acknowledgeIfDue(long nowNanos) {
        if (in.ackDueNanos() <= nowNanos) {
            send(Kind.ACK, out.highest(), Segment.NO_DATA);
        }
    }

    /** Resets the connection. Data that fits the window leaves first, as it would have if writes were not batched. */
    void abort() {
        if (state == State.ESTABLISHED || state == State.SYN_RECEIVED) {
            sendData();
            send(Kind.RESET, out.highest(), Segment.NO_DATA);
        }
        if (state != State.ENDED) {
            end(RESET);
        }
    }

    private void send(Kind kind, long sequence, byte[] data) {
        long waitNanos = congestion == null ? 0 : congestion.takeWaitNanos();
        tcp.send(new Segment(kind, flow, sequence, in.received(), in.announce(), data, waitNanos));
    }

    private void end(@Nullable String cause) {
        error = cause;
        state = State.ENDED;
        tcp.remove(flow.fromId());
        if (listener != null) {
            listener.handshakeFailed(this);
        }
        signal();
    }

    private void schedule() {
        if (!isScheduled && state != State.NEW) {
            isScheduled = true;
            tcp.schedule(this);
        }
    }
}
