package org.example.guests;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.DiskFate;
import dev.lockstep.host.Network;
import dev.lockstep.host.Transmission;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.node.CongestionControl;
import dev.lockstep.node.CongestionSettings;
import dev.lockstep.random.Draws;
import dev.lockstep.threads.GuestProgram;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.Locale;
import java.util.Random;
import java.util.function.Predicate;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** TCP between two nodes. Node 0 listens and node 1 connects. */
class TcpFaultsTest {
    private static final int PORT = 7000;
    private static final long DELAY_NANOS = MILLISECONDS.toNanos(1);
    private static final Network RELIABLE = cutIf(message -> false);

    enum Fault {
        NONE,
        LOSS,
        DUPLICATION,
        REORDERING,
        CORRUPTION,
        PARTITION,
        CUT_TO_SERVER,
        CUT_TO_CLIENT,
        PAUSE,
        ALL_RANDOM;

        void transmit(Transmission message) {
            long sent = message.sentNanos();
            boolean isCut = this == PARTITION || this == (message.to() == 0 ? CUT_TO_SERVER : CUT_TO_CLIENT);
            if (hits(LOSS, message) || (isCut && sent > 5 * DELAY_NANOS && sent < SECONDS.toNanos(20))) {
                return;
            }
            long arrival = sent + DELAY_NANOS * (hits(REORDERING, message) ? 30 : 1);
            if (hits(CORRUPTION, message)) {
                message.deliverDamaged(arrival);
            } else {
                message.deliver(arrival);
            }
            if (hits(DUPLICATION, message)) {
                message.deliver(arrival + DELAY_NANOS * Math.floorMod(message.draw(-1), 500));
            }
        }

        private boolean hits(Fault fault, Transmission message) {
            return (this == fault || this == ALL_RANDOM) && Math.floorMod(message.draw(fault.ordinal()), 8) == 0;
        }
    }

    /** A blocking server echoes the stream of a client that uses a selector. */
    static final class Echo extends Script {
        @Override
        void run() throws Exception {
            if (services.id() == 0) {
                try (Socket socket = new ServerSocket(PORT).accept()) {
                    socket.getInputStream().transferTo(socket.getOutputStream());
                }
                return;
            }
            byte[] bytes = new byte[20_000];
            new Random().nextBytes(bytes);
            ByteBuffer echoed = ByteBuffer.allocate(bytes.length + 1);
            exchange(ByteBuffer.wrap(bytes), echoed);
            say(Arrays.equals(bytes, Arrays.copyOf(echoed.array(), echoed.position())) ? "intact" : "changed");
        }

        private static void exchange(ByteBuffer out, ByteBuffer in) throws IOException {
            try (Selector selector = Selector.open();
                    SocketChannel channel = SocketChannel.open(new InetSocketAddress("node-0", PORT))) {
                SelectionKey key = channel.configureBlocking(false)
                        .register(selector, SelectionKey.OP_READ | SelectionKey.OP_WRITE);
                while (channel.read(in) >= 0) {
                    if (out.hasRemaining() && channel.write(out) > 0 && !out.hasRemaining()) {
                        channel.shutdownOutput();
                        key.interestOps(SelectionKey.OP_READ);
                    }
                    selector.select();
                    selector.selectedKeys().clear();
                }
            }
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @EnumSource
    void aStreamArrivesIntact(Fault fault) {
        GuestProgram program = GuestProgram.of(Echo.class).withHosts(2);
        for (int seed = 1; seed <= 12; seed++) {
            GuestProgram varied =
                    program.withSocketBuffer(seed % 3 == 0 ? 65_536 : 512).withShortTransfers(seed % 2 * 2);
            Stage stage = stage(seed, varied, fault::transmit);
            if (fault == Fault.PAUSE) {
                stage.simulation.runUntil(3 * DELAY_NANOS);
                stage.simulation.pause(seed % 2);
                stage.simulation.runUntil(SECONDS.toNanos(20));
                stage.simulation.resume(seed % 2);
            }
            assertThat(stage.run().said).as("seed %d", seed).containsExactly("intact");
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PAUSE")
    void aStreamArrivesIntactWithACongestionWindow(Fault fault) {
        for (int seed = 1; seed <= 6; seed++) {
            GuestProgram program = GuestProgram.of(Echo.class)
                    .withHosts(2)
                    .withSocketBuffer(seed % 3 == 0 ? 2_000 : 65_536)
                    .withShortTransfers(seed % 2 * 2);
            assertThat(stage(seed, program, withCubic(fault::transmit)).run().said)
                    .as("seed %d", seed)
                    .containsExactly("intact");
        }
    }

    /** The client sends 40 MB, and the server reports the bytes per second after a warm-up of 10 MB. */
    static final class Bulk extends Script {
        @Override
        void run() throws Exception {
            try (Socket socket = services.id() == 0 ? new ServerSocket(PORT).accept() : new Socket("node-0", PORT)) {
                if (services.id() == 0) {
                    socket.getInputStream().skipNBytes(10_000_000);
                    long startNanos = System.nanoTime();
                    long bytes = socket.getInputStream().transferTo(OutputStream.nullOutputStream());
                    say(SECONDS.toNanos(bytes) / (System.nanoTime() - startNanos));
                } else {
                    socket.getOutputStream().write(new byte[40_000_000]);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvFileSource(
            files = "../../network-models/src/test/resources/dev/lockstep/network/linux-tcp-second.csv",
            numLinesToSkip = 1)
    @Tag("validation")
    void throughputUnderLossIsCloseToThatOfLinux(int rttMillis, double loss, double linuxRate) {
        Network lossy = message -> {
            if (!Draws.happens(message.draw(0), loss)) {
                message.deliver(message.sentNanos() + MILLISECONDS.toNanos(rttMillis) / 2);
            }
        };
        double rate = Double.parseDouble(stage(1, GuestProgram.of(Bulk.class).withHosts(2), withCubic(lossy))
                .run()
                .said
                .get(0));
        System.out.printf(Locale.ROOT, "| %d | %s | %.2f |%n", rttMillis, loss, rate / linuxRate);
        assertThat(rate / linuxRate).isBetween(1 / 1.5, 1.5);
    }

    private static Network withCubic(Network network) {
        return new Network() {
            @Override
            public void transmit(Transmission message) {
                network.transmit(message);
            }

            @Override
            public CongestionSettings congestion() {
                return new CongestionSettings(CongestionControl.CUBIC, Long.MAX_VALUE, false);
            }
        };
    }

    /** The server accepts connections and ignores them. The client reports how its action ends, and in which second. */
    static final class Client extends Script {
        private final String action;

        Client(String action) {
            this.action = action;
        }

        @Override
        void run() throws Exception {
            if (services.id() == 0) {
                new ServerSocket(PORT, 1, InetAddress.getByName(action.equals("loopback") ? "localhost" : "node-0"));
                return;
            }
            long startNanos = System.nanoTime();
            try {
                act();
            } catch (IOException e) {
                say(e.getClass().getSimpleName() + ": " + e.getMessage() + " at "
                        + (System.nanoTime() - startNanos) / 1_000_000_000 + "s");
            }
        }

        private void act() throws Exception {
            switch (action) {
                case "connect", "loopback" -> connect();
                case "otherPort" -> new Socket("node-0", PORT + 1).close();
                case "unknownName" -> new Socket("node-2", PORT).close();
                case "unknownAddress" -> new Socket("240.0.0.3", PORT).close();
                case "portInUse" -> new ServerSocket(new ServerSocket(0).getLocalPort()).close();
                case "foreignAddress" -> new ServerSocket(PORT, 1, InetAddress.getByName("node-0")).close();
                case "impatient" -> new Socket().connect(new InetSocketAddress("node-0", PORT), 3_000);
                case "backlog" -> {
                    connect();
                    connect();
                    Thread.sleep(10);
                    connect();
                }
                case "read" -> connect().getInputStream().read();
                case "write" -> {
                    Socket socket = connect();
                    Thread.sleep(5_000);
                    socket.getOutputStream().write(1);
                    socket.getInputStream().read();
                }
                default -> keptAlive().getInputStream().read();
            }
        }

        private Socket keptAlive() throws IOException {
            Socket socket = connect().setOption(StandardSocketOptions.SO_KEEPALIVE, true);
            return socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 10)
                    .setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 2)
                    .setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 3);
        }

        private static Socket connect() throws IOException {
            return new Socket("node-0", PORT);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "otherPort, ConnectException: Connection refused at 0s",
        "loopback, ConnectException: Connection refused at 0s",
        "unknownName, UnknownHostException: node-2: the simulated hosts are node-0 to node-1 at 0s",
        "unknownAddress, NoRouteToHostException: No route to host: /240.0.0.3:7000 is not a simulated host at 0s",
        "portInUse, BindException: Address already in use at 0s",
        "foreignAddress, BindException: Cannot assign requested address at 0s",
        "backlog, ConnectException: Connection timed out at 127s"
    })
    void aMistakeGetsTheExceptionThatLinuxCauses(String action, String outcome) {
        assertThat(client(action, RELIABLE).run().said).containsExactly(outcome);
    }

    @ParameterizedTest
    @CsvSource({
        "connect, ConnectException: Connection timed out at 127s",
        "impatient, SocketTimeoutException: Connect timed out at 3s"
    })
    void connectingTimesOutIfRepliesAreLost(String action, String outcome) {
        assertThat(client(action, cutIf(message -> message.from() == 0)).run().said)
                .containsExactly(outcome);
    }

    @ParameterizedTest
    @CsvSource({
        "write, false, SocketException: Connection timed out at 931s",
        "write, true, SocketException: Connection reset at 5s",
        "keepAlive, false, SocketException: Connection timed out at 16s",
        "keepAlive, true, SocketException: Connection reset at 10s"
    })
    void aHalfOpenConnectionFailsOnceItSends(String action, boolean restarts, String outcome) {
        assertThat(afterPowerFailure(action, restarts).said).containsExactly(outcome);
    }

    @Test
    void aHalfOpenConnectionThatOnlyReadsWaitsForever() {
        assertThat(afterPowerFailure("read", true).said).isEmpty();
    }

    @Test
    void keepAliveLeavesAHealthyConnectionOpen() {
        Stage stage = client("keepAlive", RELIABLE);
        stage.simulation.runUntil(SECONDS.toNanos(100));
        stage.simulation.close();
        assertThat(stage.said).isEmpty();
    }

    @Test
    void aNodeWithoutAnAddressIsSilent() {
        Stage stage = new Stage(Simulation.builder().seed(1), GuestProgram.of(Client.class, "loopback"), 1);
        stage.simulation.addNode(context ->
                GuestProgram.of(Client.class, "impatient").withHosts(2).node());
        assertThat(stage.run().said).containsExactly("SocketTimeoutException: Connect timed out at 3s");
    }

    private static Stage afterPowerFailure(String action, boolean restarts) {
        Stage stage = client(action, RELIABLE);
        stage.simulation.runUntil(SECONDS.toNanos(1));
        stage.simulation.crash(0, DiskFate.KEEP);
        if (restarts) {
            stage.simulation.restart(0);
        }
        return stage.run();
    }

    private static Stage client(String action, Network network) {
        return stage(1, GuestProgram.of(Client.class, action).withHosts(2), network);
    }

    private static Stage stage(long seed, GuestProgram program, Network network) {
        return new Stage(Simulation.builder().seed(seed).network(network), program, 2);
    }

    private static Network cutIf(Predicate<Transmission> isCut) {
        return message -> {
            if (!isCut.test(message)) {
                message.deliver(message.sentNanos() + DELAY_NANOS);
            }
        };
    }

    static final class ConnectsToItself extends Script {
        @Override
        void run() throws Exception {
            try (ServerSocket listener = new ServerSocket(0)) {
                long startNanos = System.nanoTime();
                new Socket("localhost", listener.getLocalPort()).close();
                say((System.nanoTime() - startNanos) / 1000);
            }
        }
    }

    @Test
    void loopbackHasALatency() {
        assertThat(Stage.run(ConnectsToItself.class).said).containsExactly("200");
    }
}
