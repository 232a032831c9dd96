package dev.lockstep.tcp;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.host.DropReason;
import dev.lockstep.library.Libraries;
import dev.lockstep.node.Message;
import dev.lockstep.realtime.MachineLimitException;
import dev.lockstep.realtime.Transport;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries serialized messages over loopback TCP sockets. Each communicating pair of nodes has one connection per
 * direction; large clusters share a fixed number of connections. A sender waits only if the sockets cannot
 * keep up, never for a slow receiver.
 */
public final class TcpTransport implements Transport {

    /** With more nodes, a connection per pair could exceed the open file limit. */
    private static final int MAX_PAIRWISE_NODES = 30;

    /**
     * With a connection for each of a thousand nodes, the coders would miss the CPU caches and every frame would need a
     * system call.
     */
    private static final int SHARED_LINKS = 16;

    private static final long SHUTDOWN_TIMEOUT_SECONDS = 5;

    private final Consumer<String> warnings;
    private final Handshake handshake = new Handshake();
    private final Map<Long, Link> links = new ConcurrentHashMap<>();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final LongAdder written = new LongAdder();
    private final LongAdder received = new LongAdder();
    private final Semaphore backlog = new Semaphore(Link.BACKLOG_BYTES, true);
    private int nodes;
    private @Nullable Receiver receiver;
    private @Nullable EventLoopGroup loops;
    private @Nullable SocketAddress address;

    /** The failure to accept a connection, if any. Without this, the sender would lose all its messages silently. */
    private volatile @Nullable Throwable acceptFailure;

    /**
     * Creates the transport for one run.
     *
     * @param warnings receives a one-line warning for each connection that is closed on error; called on I/O threads
     */
    public TcpTransport(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    @Override
    public void open(int nodes, Receiver receiver) {
        this.nodes = nodes;
        this.receiver = receiver;
        Libraries.TCP.require();
        @SuppressWarnings("deprecation") // Netty 4.1 lacks the replacement
        EventLoopGroup group =
                new NioEventLoopGroup(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), task -> {
                    Thread thread = new Thread(task, "lockstep-tcp-" + (threads.size() + 1));
                    threads.add(thread);
                    return thread;
                });
        loops = group;
        ServerBootstrap server = new ServerBootstrap()
                .group(group)
                .channel(NioServerSocketChannel.class)
                .handler(new ChannelInboundHandlerAdapter() {
                    @Override
                    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
                        acceptFailure = failure;
                    }
                })
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline()
                                .addLast(handshake.verifier(pipeline -> addFrames(pipeline, receiver), warnings));
                    }
                });
        address = succeeded(server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
                .localAddress();
        // connect eagerly, or hundreds of threads would block on these at the start of the run
        for (long link = 0; nodes > MAX_PAIRWISE_NODES && link < SHARED_LINKS; link++) {
            links.put(link, connect());
        }
    }

    private void addFrames(ChannelPipeline pipeline, Receiver receiver) {
        pipeline.addLast(new FrameHandler(receiver, received, warnings));
    }

    /** Returns the listening address. The transport must be open. */
    SocketAddress address() {
        if (address == null) {
            throw new IllegalStateException("the transport was not opened");
        }
        return address;
    }

    @Override
    public void carry(int from, int to, long atNanos, Message message) {
        Throwable failure = acceptFailure;
        if (failure != null) {
            throw noSocket(failure);
        }
        long pair = nodes <= MAX_PAIRWISE_NODES ? (long) from * nodes + to : from % SHARED_LINKS;
        Link link = links.computeIfAbsent(pair, unconnected -> connect());
        if (link.isOpen()) {
            written.add(link.send(
                    from, to, atNanos, message, Objects.requireNonNull(receiver).paddedBytes(message)));
        } else {
            Objects.requireNonNull(receiver).dropped(DropReason.LOSS);
        }
    }

    @Override
    public OptionalLong socketBytes() {
        return OptionalLong.of(written.sum());
    }

    @Override
    public OptionalLong receivedBytes() {
        return OptionalLong.of(received.sum());
    }

    @Override
    public OptionalLong connections() {
        return OptionalLong.of(links.values().stream().filter(Link::isOpen).count());
    }

    @Override
    public List<Thread> threads() {
        return threads;
    }

    @Override
    public void close() {
        if (loops != null) {
            loops.shutdownGracefully(0, SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .awaitUninterruptibly();
            threads.forEach(Uninterruptibles::joinUninterruptibly);
        }
    }

    @SuppressWarnings(
            "FutureReturnValueIgnored") // if the handshake is lost, the other end closes the connection and reports it
    private Link connect() {
        Channel channel = succeeded(new Bootstrap()
                .group(loops)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                // connections are one-way, so nothing is read here
                .handler(new ChannelInboundHandlerAdapter() {
                    @Override
                    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
                        context.close();
                        // after an I/O error, the run has ended, or the other end has reported why it closed
                        if (!(failure instanceof IOException)) {
                            Objects.requireNonNull(receiver).failed(failure);
                        }
                    }
                })
                .connect(address()));
        channel.writeAndFlush(handshake.toBuffer(), channel.voidPromise());
        return new Link(channel, backlog);
    }

    private static Channel succeeded(ChannelFuture opened) {
        if (!opened.awaitUninterruptibly().isSuccess()) {
            throw noSocket(opened.cause());
        }
        return opened.channel();
    }

    private static MachineLimitException noSocket(Throwable cause) {
        return new MachineLimitException(
                "cannot open a socket on the loopback interface: "
                        + Throwables.getRootCause(cause).getMessage(),
                cause);
    }

    @Override
    public String toString() {
        return "over TCP";
    }
}
