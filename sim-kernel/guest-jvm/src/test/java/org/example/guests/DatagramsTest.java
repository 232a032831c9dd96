package org.example.guests;

import static java.net.StandardSocketOptions.IP_MULTICAST_IF;
import static java.net.StandardSocketOptions.IP_MULTICAST_LOOP;
import static java.net.StandardSocketOptions.IP_MULTICAST_TTL;
import static java.net.StandardSocketOptions.SO_BROADCAST;
import static java.net.StandardSocketOptions.SO_REUSEADDR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.host.DiskFate;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.threads.GuestProgram;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.MembershipKey;
import java.time.Duration;
import org.example.guests.programs.SocketCases;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** UDP between simulated nodes. {@link SocketComparisonTest} covers unicast within one node. */
class DatagramsTest {
    private static final int PORT = 7000;

    /** Node 0 sends one datagram. Nodes 0 and 1 are members of the group, and node 2 has only bound its port. */
    static final class Member extends Script {
        private final String target;
        private final String variant;

        Member(String target, String variant) {
            this.target = target;
            this.variant = variant;
        }

        @Override
        void run() throws Exception {
            DatagramChannel channel =
                    DatagramChannel.open().setOption(SO_REUSEADDR, true).bind(new InetSocketAddress(PORT));
            if (services.id() < 2) {
                join(channel);
            }
            listen(channel.socket());
            Thread.sleep(10);
            try {
                if (services.id() == 0) {
                    channel.send(ByteBuffer.allocate(1), new InetSocketAddress(target, PORT));
                }
            } catch (SocketException e) {
                say(e.getClass().getSimpleName());
            }
        }

        private void join(DatagramChannel channel) throws IOException {
            InetAddress group = InetAddress.getByName("239.1.1.1");
            NetworkInterface device = NetworkInterface.getByName(variant.equals("lo") ? "lo" : "eth0");
            MembershipKey key = variant.startsWith("node-")
                    ? channel.join(group, device, InetAddress.getByName(variant))
                    : channel.join(group, device);
            channel.setOption(IP_MULTICAST_IF, key.networkInterface());
            switch (variant) {
                case "no loop" -> channel.setOption(IP_MULTICAST_LOOP, false);
                case "no hops" -> channel.setOption(IP_MULTICAST_TTL, 0);
                case "broadcast" -> channel.setOption(SO_BROADCAST, true);
                case "left" -> channel.socket().leaveGroup(new InetSocketAddress(group, 0), null);
                case "blocked" -> key.block(InetAddress.getByName("node-0"));
                case "shared" -> {
                    MulticastSocket second = new MulticastSocket(new InetSocketAddress(group, PORT));
                    second.joinGroup(new InetSocketAddress(group, 0), null);
                    listen(second);
                }
                default -> {}
            }
        }

        private void listen(DatagramSocket socket) {
            fork("listener", () -> {
                while (true) {
                    SocketCases.receive(socket);
                    say(services.id());
                }
            });
        }
    }

    @ParameterizedTest
    @CsvSource({
        "node-1, shared, 1",
        "localhost, plain, 0",
        "239.1.1.1, plain, 0 1",
        "239.1.1.2, plain, ''",
        "239.1.1.1, shared, 0 0 1 1",
        "239.1.1.1, no loop, 1",
        "239.1.1.1, no hops, 0",
        "239.1.1.1, lo, 0",
        "239.1.1.1, left, ''",
        "239.1.1.1, blocked, ''",
        "239.1.1.1, node-0, 0 1",
        "239.1.1.1, node-2, ''",
        "255.255.255.255, broadcast, 0 1 2",
        "240.0.255.255, broadcast, 0 1 2",
        "255.255.255.255, plain, SocketException",
        "240.0.0.9, plain, NoRouteToHostException",
        "100::1, broadcast, NoRouteToHostException"
    })
    void aDatagramReachesTheSocketsThatAcceptIt(String target, String variant, String receivers) {
        Stage stage =
                new Stage(1, GuestProgram.of(Member.class, target, variant).withHosts(3), 3).run();

        assertThat(String.join(" ", stage.said.stream().sorted().toList())).isEqualTo(receivers);
    }

    @Test
    void multicastOverIpv6IsRejected() {
        assertThatThrownBy(() -> Stage.run(
                        1, GuestProgram.of(Member.class, "ff01::1", "plain").withHosts(1)))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContaining("IPv6 multicast");
    }

    static final class Probes extends Script {
        @Override
        void run() throws Exception {
            DatagramSocket socket = new DatagramSocket(PORT);
            Thread.sleep(2000);
            socket.connect(new InetSocketAddress("node-1", PORT));
            socket.setSoTimeout(1000);
            socket.send(new DatagramPacket(new byte[1], 1));
            try {
                say(SocketCases.receive(socket));
            } catch (IOException e) {
                say(e.getClass().getSimpleName());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"true, PortUnreachableException", "false, SocketTimeoutException"})
    void aKilledProcessIsUnreachableAndACrashedNodeIsSilent(boolean isKilled, String outcome) {
        Stage stage = new Stage(1, GuestProgram.of(Probes.class).withHosts(2), 2);
        stage.simulation.schedule(Duration.ofSeconds(1).toNanos(), host -> {
            if (isKilled) {
                host.kill(1);
            } else {
                host.crash(1, DiskFate.LOSE_UNSYNCED);
            }
        });

        assertThat(stage.run().said).containsExactly(outcome);
    }

    static final class Binds extends Script {
        private final String how;
        private final int port;

        Binds(String how, int port) {
            this.how = how;
            this.port = port;
        }

        @Override
        void run() throws Exception {
            SocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
            DatagramSocket socket = switch (how) {
                case "socket" -> new DatagramSocket(address);
                case "subclass" -> new MulticastSocket(address) {};
                case "constructor" ->
                    MulticastSocket.class.getConstructor(SocketAddress.class).newInstance(address);
                case "name" ->
                    (DatagramSocket) Class.forName("java.net.DatagramSocket")
                            .getConstructor(SocketAddress.class)
                            .newInstance(address);
                default -> DatagramChannel.open().bind(address).socket();
            };
            say(socket.getLocalPort() == port);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"socket", "subclass", "constructor", "name", "channel"})
    void aGuestDoesNotUseTheMachinesPorts(String how) throws IOException {
        try (DatagramSocket real = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            assertThat(Stage.run(Binds.class, how, real.getLocalPort()).said).containsExactly("true");
        }
    }

    static final class ReadsLate extends Script {
        @Override
        void run() throws Exception {
            DatagramSocket socket = new DatagramSocket(new InetSocketAddress("localhost", PORT));
            socket.setSoTimeout(1000);
            for (int length = 1; length <= 2; length++) {
                socket.send(new DatagramPacket(new byte[length], length, socket.getLocalSocketAddress()));
            }
            Thread.sleep(10);
            say(SocketCases.receive(socket).length() + " "
                    + SocketCases.receive(socket).length());
        }
    }

    @Test
    void smallTcpBuffersDropNoDatagrams() {
        assertThat(Stage.run(1, GuestProgram.of(ReadsLate.class).withSocketBuffer(512)).said)
                .containsExactly("1 2");
    }
}
