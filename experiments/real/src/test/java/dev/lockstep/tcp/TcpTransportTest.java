package dev.lockstep.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.DiskModel;
import dev.lockstep.host.DropReason;
import dev.lockstep.machine.Traffic;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.realtime.RealTimeHost;
import dev.lockstep.realtime.Transport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class TcpTransportTest {

    private static final Duration LONG = Duration.ofMinutes(5);
    private static final int LETTERS = 2_000;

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

    @Test
    void aReceiverThatDoesNotReadFillsOnlyItsOwnWindowAndReopensItByReading() throws InterruptedException {
        BlockingQueue<Runnable> unread = new LinkedBlockingQueue<>();
        List<DropReason> drops = new ArrayList<>();
        Parcel quarter = new Parcel(new byte[(int) ReceiveWindows.WINDOW_BYTES / 4]);
        try (transport) {
            transport.open(2, new Transport.Receiver() {
                @Override
                public void receive(int from, int to, long atNanos, Message message) {
                    throw new AssertionError("no release");
                }

                @Override
                public void receive(int from, int to, long atNanos, Message message, Runnable release) {
                    unread.add(release);
                }

                @Override
                public void dropped(DropReason reason) {
                    drops.add(reason);
                }
            });
            for (int i = 0; i < 10; i++) {
                transport.carry(0, 1, 0, quarter);
            }
            assertThat(drops).hasSize(6).containsOnly(DropReason.QUEUE_FULL);

            unread.take().run();
            transport.carry(0, 1, 0, quarter);
            transport.carry(1, 0, 0, quarter);

            assertThat(drops).hasSize(6);
        }
    }

    @Test
    void messagesToAPausedNodeAreDroppedAndCounted() {
        Parcel quarter = new Parcel(new byte[(int) ReceiveWindows.WINDOW_BYTES / 4]);
        host.addReplica(
                context -> new Writer() {
                    @Override
                    public void receive(NodeContext context, int from, Message message) {
                        if (from == NodeContext.ENVIRONMENT) {
                            for (int i = 0; i < 10; i++) {
                                context.send(1, quarter);
                            }
                            context.send(0, message);
                        } else {
                            host.stop();
                        }
                    }
                },
                DiskModel.INSTANT);
        host.addReplica(context -> new Reader(), DiskModel.INSTANT);
        host.schedule(0, at -> {
            at.pause(1);
            at.input(0, new Letter(0));
        });

        host.run(LONG);

        assertThat(host.traffic().drops()).contains(new Traffic.Drops(DropReason.QUEUE_FULL, 6));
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
