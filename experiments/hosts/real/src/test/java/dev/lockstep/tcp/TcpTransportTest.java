package dev.lockstep.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.coding.CodingException;
import dev.lockstep.host.DiskModel;
import dev.lockstep.host.DropReason;
import dev.lockstep.machine.Traffic;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.realtime.PayloadMode;
import dev.lockstep.realtime.RealTimeHost;
import dev.lockstep.realtime.Transport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class TcpTransportTest {

    private static final Duration LONG = Duration.ofMinutes(5);
    private static final int LETTERS = 2_000;
    private static final Parcel QUARTER = new Parcel(new byte[4 << 20]);

    private final List<String> complaints = new CopyOnWriteArrayList<>();
    private final TcpTransport transport = new TcpTransport(complaints::add);
    private final RealTimeHost host =
            RealTimeHost.builder().transport(transport).networkThreads(1).build();

    private record Letter(int number) implements Message {

        @Override
        public int sizeBytes() {
            return Integer.BYTES;
        }
    }

    @SuppressWarnings("ArrayRecordComponent")
    private record Parcel(byte[] content) implements Message {
        @Override
        public int sizeBytes() {
            return content.length;
        }
    }

    private record Padded(int sizeBytes) implements Message {}

    private record Batch(Object content) implements Message {
        @Override
        public int sizeBytes() {
            return 1;
        }
    }

    /** The decoder calls the constructor without parameters. */
    private static final class Unbuildable {
        @SuppressWarnings("UnusedMethod")
        Unbuildable() {
            throw new UnsupportedOperationException("needs an id");
        }

        Unbuildable(int unusedId) {}
    }

    /** Sends numbers to the other node when it is told to. */
    private static class Writer implements Node {

        @Override
        public void start(NodeContext context) {}

        @Override
        public void receive(NodeContext context, int from, Message message) {
            for (int i = 0; i < LETTERS; i++) {
                context.send(1, new Letter(i));
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }

    /** Ends the run when it has got all numbers, in their order. */
    private final class Reader extends Writer {

        private int next;

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (!message.equals(new Letter(next++))) {
                throw new IllegalStateException(message + " is not number " + (next - 1));
            }
            if (next == LETTERS) {
                host.stop();
            }
        }
    }

    private void play() {
        host.addReplica(context -> new Writer(), DiskModel.INSTANT);
        host.addReplica(context -> new Reader(), DiskModel.INSTANT);
        host.run(LONG);
    }

    @Test
    void messagesOfOneLinkComeInOrderAndNoThreadIsLeft() {
        host.schedule(0, at -> at.input(0, new Letter(0)));
        play();

        assertThat(complaints).isEmpty();
        assertThat(transport.threads()).isNotEmpty().noneMatch(Thread::isAlive);
    }

    /** Returns a host on which node 0 sends the messages to node 1. */
    private static RealTimeHost send(List<Message> messages, boolean isPaused, List<Message> received) {
        RealTimeHost host = RealTimeHost.builder()
                .transport(new TcpTransport(complaint -> {}))
                .payloads(PayloadMode.SHARED)
                .build();
        for (int node = 0; node < 2; node++) {
            host.addReplica(
                    context -> new Writer() {
                        @Override
                        public void receive(NodeContext context, int from, Message message) {
                            if (from == NodeContext.ENVIRONMENT) {
                                messages.forEach(each -> context.send(1, each));
                            } else {
                                received.add(message);
                            }
                        }
                    },
                    DiskModel.INSTANT);
        }
        host.schedule(0, at -> {
            if (isPaused) {
                at.pause(1);
            }
            at.input(0, new Letter(0));
        });
        return host;
    }

    /** Runs until the condition holds. */
    private static void runUntil(RealTimeHost host, BooleanSupplier condition) {
        stopWhen(host, 0, condition);
        host.run(LONG);
    }

    private static void stopWhen(RealTimeHost host, long atNanos, BooleanSupplier condition) {
        host.schedule(atNanos, at -> {
            if (condition.getAsBoolean()) {
                host.stop();
            } else {
                stopWhen(host, at.nowNanos() + 1_000_000, condition);
            }
        });
    }

    @Tag("ci")
    @Test
    void aPausedNodeBuffersOneWindowAndTheRestIsDroppedAndCounted() {
        RealTimeHost host = send(Collections.nCopies(10, QUARTER), true, new ArrayList<>());

        runUntil(host, () -> host.lateness().deliveries() == 10 && host.windowDrops() >= 6);

        assertThat(host.windowDrops()).isEqualTo(6);
        assertThat(host.traffic().drops()).contains(new Traffic.Drops(DropReason.QUEUE_FULL, 6));
    }

    @Tag("ci")
    @Test
    void messagesOnTheModeledLinkOccupyNoWindow() throws InterruptedException {
        BlockingQueue<Long> arrivals = new LinkedBlockingQueue<>();
        List<DropReason> drops = new ArrayList<>();
        try (transport) {
            transport.open(2, new Transport.Receiver() {
                @Override
                public void receive(int from, int to, long atNanos, Message message) {
                    arrivals.add(atNanos);
                }

                @Override
                public void dropped(DropReason reason) {
                    drops.add(reason);
                }
            });
            // also more than the senders' backlog
            for (long i = 0; i < 20; i++) {
                transport.carry(0, 1, LONG.toNanos() + i, QUARTER);
            }
            assertThat(drops).isEmpty();
            for (long i = 0; i < 20; i++) {
                assertThat(arrivals.take()).isEqualTo(LONG.toNanos() + i);
            }
        }
    }

    @Tag("full")
    @Test
    void paddingIsNeitherBufferedNorDropped() {
        List<Message> sent =
                List.of(new Padded(0), new Padded(300), new Padded(1 << 30), new Padded(100), new Padded(1 << 30));
        List<Message> received = new CopyOnWriteArrayList<>();
        RealTimeHost host = send(sent, false, received);

        runUntil(host, () -> received.size() == sent.size() || host.windowDrops() > 0);

        assertThat(received).isEqualTo(sent);
        assertThat(ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class))
                .allMatch(pool -> pool.getMemoryUsed() < 1 << 29);
    }

    @Tag("ci")
    @Test
    void aMessageThatCannotBeDecodedEndsTheRun() {
        RealTimeHost host = send(List.of(new Letter(0), new Batch(new Unbuildable(1))), false, new ArrayList<>());

        assertThatThrownBy(() -> host.run(LONG))
                .isInstanceOf(CodingException.class)
                .hasMessageContainingAll(Batch.class.getName(), Unbuildable.class.getName());
    }

    @Test
    void aMessageThatCannotBeEncodedEndsTheRun() {
        RealTimeHost host = send(List.of(new Batch(Thread.currentThread())), false, new ArrayList<>());

        assertThatThrownBy(() -> host.run(LONG))
                .isInstanceOf(CodingException.class)
                .hasMessageContaining(Batch.class.getName());
    }

    @Tag("ci")
    @Test
    void bytesFromElsewhereCloseTheirConnectionAndHurtNobody() {
        host.schedule(0, at -> {
            InetSocketAddress address = (InetSocketAddress) transport.address();
            try (Socket stranger = new Socket(address.getAddress(), address.getPort())) {
                stranger.getOutputStream().write("LOCKSTEP, let me in".getBytes(StandardCharsets.US_ASCII));
                assertThat(stranger.getInputStream().read()).isEqualTo(-1);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            at.input(0, new Letter(0));
        });
        play();

        assertThat(complaints).singleElement().asString().startsWith("closed a connection from /127.0.0.1:");
    }
}
