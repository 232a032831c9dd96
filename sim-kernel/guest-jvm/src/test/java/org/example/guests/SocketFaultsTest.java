package org.example.guests;

import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.DiskFate;
import dev.lockstep.host.Host;
import dev.lockstep.host.NodeFailures;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.node.SocketStack;
import dev.lockstep.threads.GuestProgram;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the peers of a node observe when it is killed, crashes, exits or has its connections reset. */
class SocketFaultsTest {
    private static final int PORT = 7000;
    private static final int BUFFER_BYTES = 1000;
    private static final long FOREVER = 1_000_000_000;

    private final List<String> said = new ArrayList<>();
    private final Simulation simulation = Simulation.builder()
            .seed(1)
            .nodeFailures(NodeFailures.CRASH)
            .timeLimit(Duration.ofMinutes(10))
            .observer((timeNanos, node, event) -> {
                if (event instanceof Script.Said line) {
                    said.add(timeNanos / 1_000_000_000 + "s " + line.text());
                }
            })
            .build();

    /** Accepts connections, and treats each in the given way. */
    static final class Server extends Script {
        private final String behaviour;

        Server(String behaviour) {
            this.behaviour = behaviour;
        }

        @Override
        void run() {
            fork("acceptor", behaviour.equals("select") ? this::select : this::accept);
        }

        private void accept() throws IOException {
            try (ServerSocket listener = new ServerSocket(PORT)) {
                while (true) {
                    Socket socket = listener.accept();
                    fork("handler", () -> serve(socket));
                }
            }
        }

        private void select() throws IOException {
            try (Selector selector = Selector.open();
                    ServerSocketChannel listener = ServerSocketChannel.open().bind(new InetSocketAddress(PORT));
                    SocketChannel channel = listener.accept()) {
                channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
                selector.select();
            }
        }

        private void serve(Socket socket) throws Exception {
            try (OutputStream buffered = new BufferedOutputStream(socket.getOutputStream())) {
                buffered.write(1); // never flushed
                socket.getOutputStream().write(new byte[behaviour.equals("fill") ? 2 * BUFFER_BYTES : 10]);
                switch (behaviour) {
                    case "exit" -> System.exit(1);
                    case "abort" -> services.abort(new IOException("fatal"));
                    case "read" -> say("server " + drain(socket));
                    default -> {}
                }
                Thread.sleep(FOREVER);
            }
        }
    }

    /** Runs the steps of a session with node 0. A number is a pause in seconds. */
    static final class Client extends Script {
        private final String steps;
        private Socket socket;

        Client(String steps) {
            this.steps = steps;
        }

        @Override
        void run() {
            fork("client", () -> {
                for (String step : steps.split(" ", -1)) {
                    try {
                        perform(step);
                    } catch (IOException e) {
                        say(step + ": " + e.getMessage());
                    }
                }
            });
        }

        private void perform(String step) throws Exception {
            switch (step) {
                case "connect" -> {
                    socket = new Socket();
                    socket.connect(new InetSocketAddress("node-0", PORT), 2000);
                    socket.setSoTimeout(20_000);
                }
                case "write" -> socket.getOutputStream().write(1);
                case "read" -> say("node " + services.id() + " " + drain(socket));
                default -> Thread.sleep(1000L * Integer.parseInt(step));
            }
        }
    }

    /** Reports whether its file has content, and then writes it without a sync. */
    static final class WritesFile extends Script {
        @Override
        void run() throws IOException {
            Path file = Path.of("/data");
            if (Files.exists(file)) {
                say("found '" + Files.readString(file) + "'");
                return;
            }
            try (FileChannel channel = FileChannel.open(Files.createFile(file), WRITE)) {
                channel.force(true);
            }
            Files.writeString(file, "unsynced");
        }
    }

    private static String drain(Socket socket) {
        int count = 0;
        try {
            while (socket.getInputStream().read() >= 0) {
                count++;
            }
            return "read " + count + ", then the end";
        } catch (IOException e) {
            return "read " + count + ", then " + e.getMessage();
        }
    }

    private void add(Class<? extends Script> script, Object... arguments) {
        GuestProgram program = GuestProgram.of(script, arguments).withHosts(3).withSocketBuffer(BUFFER_BYTES);
        simulation.addNode(context -> program.node());
    }

    private void session(String server, String client) {
        add(Server.class, server);
        add(Client.class, "1 connect " + client);
    }

    private void at(int seconds, Consumer<Host> action) {
        simulation.schedule(Duration.ofSeconds(seconds).toNanos(), action::accept);
    }

    private List<String> run() {
        try (simulation) {
            var unused = simulation.run();
        }
        return said;
    }

    @Test
    void aKillDeliversWhatIsStillInTheSendBufferAndThenCloses() {
        session("fill", "4 read");
        at(2, host -> host.kill(0));

        assertThat(run()).containsExactly("5s node 1 read 2000, then the end");
    }

    @Test
    void aKillClosesAChannelOnWhichASelectorWaits() {
        session("select", "read");
        at(2, host -> host.kill(0));

        assertThat(run()).containsExactly("2s node 1 read 0, then the end");
    }

    @Test
    void aKillResetsAConnectionWithUnreadData() {
        session("idle", "write read");
        at(2, host -> host.kill(0));

        assertThat(run()).containsExactly("2s node 1 read 10, then Connection reset");
    }

    @Test
    void aWriteToAKilledNodeProvokesAReset() {
        session("idle", "2 write 1 write");
        at(2, host -> host.kill(0));

        assertThat(run()).containsExactly("4s write: Broken pipe");
    }

    @Test
    void aKilledNodeRefusesConnectionsUntilItRestarts() {
        session("idle", "2 connect 2 connect read");
        at(2, host -> host.kill(0));
        at(4, host -> host.restart(0));

        assertThat(run()).containsExactly("3s connect: Connection refused", "25s node 1 read 10, then Read timed out");
    }

    @Test
    void aCrashLeavesConnectionsHalfOpenUntilTheRestartedNodeResetsThem() {
        session("idle", "read 10 write read");
        at(2, host -> host.crash(0, DiskFate.KEEP));
        at(4, host -> host.restart(0));

        assertThat(run())
                .containsExactly("21s node 1 read 10, then Read timed out", "31s node 1 read 0, then Connection reset");
    }

    @Test
    void aCrashSilencesTheMachineOfAKilledNode() {
        session("idle", "3 connect");
        at(2, host -> host.kill(0));
        at(3, host -> host.crash(0, DiskFate.KEEP));

        assertThat(run()).containsExactly("6s connect: Connect timed out");
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit", "abort"})
    void aProcessThatEndsItselfDeliversItsLastWriteAndCloses(String how) {
        session(how, "read connect");

        assertThat(run()).containsExactly("1s node 1 read 10, then the end", "1s connect: Connection refused");
    }

    @Test
    void aResetFailsBothEndsOfTheChosenConnectionOnly() {
        session("read", "read write");
        add(Client.class, "1 connect read");
        at(2, host -> assertThat(host.resetConnections(0, 1)).isTrue());

        assertThat(run())
                .containsExactly(
                        "2s server read 0, then Connection reset",
                        "2s node 1 read 10, then Connection reset",
                        "2s write: Connection reset",
                        "21s node 2 read 10, then Read timed out");
    }

    @Test
    void aResetWithAllPeersLeavesTheListenerOpen() {
        session("idle", "read connect read");
        at(
                2,
                host -> assertThat(host.resetConnections(0, SocketStack.ALL_PEERS))
                        .isTrue());

        assertThat(run())
                .containsExactly("2s node 1 read 10, then Connection reset", "22s node 1 read 10, then Read timed out");
    }

    @Test
    void aResetWithoutAConnectionHasNoEffect() {
        session("idle", "read");
        add(Client.class, "1");
        at(2, host -> assertThat(host.resetConnections(0, 2)).isFalse());

        assertThat(run()).containsExactly("21s node 1 read 10, then Read timed out");
    }

    @Test
    void unsyncedFileDataSurvivesAKillButNotALaterPowerFailure() {
        add(WritesFile.class);
        at(1, host -> host.kill(0));
        at(2, host -> host.restart(0));
        at(3, host -> host.crash(0, DiskFate.LOSE_UNSYNCED));
        at(4, host -> host.restart(0));

        assertThat(run()).containsExactly("2s found 'unsynced'", "4s found ''");
    }
}
