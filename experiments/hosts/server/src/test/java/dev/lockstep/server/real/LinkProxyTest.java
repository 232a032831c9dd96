package dev.lockstep.server.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.child.Subnet;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(value = OS.LINUX, disabledReason = "real processes need Linux")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class LinkProxyTest {
    private static final Subnet SUBNET = new Subnet(255 << 8);

    private final Semaphore blockedAttempts = new Semaphore(0);
    private volatile boolean isCut;

    @Test
    void aCutLinkStallsOneDirectionAndLosesNothing() throws Exception {
        try (LinkProxy proxy = proxy();
                ServerSocket server = listen();
                Socket caller = connect(proxy, server.getLocalPort());
                Socket callee = server.accept()) {
            assertThat(callee.getInetAddress()).isEqualTo(SUBNET.address(0));
            isCut = true;
            caller.getOutputStream().write(new byte[] {1, 2});
            caller.shutdownOutput();
            blockedAttempts.acquire(3);
            callee.getOutputStream().write(3);

            assertThat(caller.getInputStream().read()).isEqualTo(3);
            assertThat(callee.getInputStream().available()).isZero();
            isCut = false;
            assertThat(callee.getInputStream().readAllBytes()).containsExactly(1, 2);
        }
    }

    @Test
    void aResetIsForwardedAndAClosedPortRefuses() throws Exception {
        try (LinkProxy proxy = proxy();
                ServerSocket server = listen();
                Socket caller = connect(proxy, server.getLocalPort())) {
            try (server;
                    Socket callee = server.accept()) {
                callee.setSoLinger(true, 0);
            }

            assertThatThrownBy(() -> caller.getInputStream().read()).isInstanceOf(SocketException.class);
            assertThatThrownBy(() -> connect(proxy, server.getLocalPort())).isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void onlyAListenerOnAllAddressesOccupiesThePortOfANode(@TempDir Path tables) throws IOException {
        Files.writeString(tables.resolve("tcp"), """
                sl  local_address rem_address   st tx_queue
                 0: 00000000:1B58 00000000:0000 0A 00000000
                 1: 0100007F:1B59 00000000:0000 0A 00000000
                """);

        assertThat(new Listeners(tables).hasWildcard(7000)).isTrue();
        assertThat(new Listeners(tables).hasWildcard(7001)).isFalse();
    }

    private LinkProxy proxy() throws IOException {
        return new LinkProxy(
                SUBNET,
                (from, to, bytes) -> {
                    if (isCut && from == 0) {
                        blockedAttempts.release();
                        return OptionalLong.empty();
                    }
                    return OptionalLong.of(System.nanoTime());
                },
                failure -> {});
    }

    private static Socket connect(LinkProxy proxy, int port) throws IOException {
        InetSocketAddress entrance = proxy.entrance(new LinkProxy.Route(0, 1, port));
        return new Socket(entrance.getAddress(), entrance.getPort());
    }

    /** Listens with IPv4 only, as a child does. */
    private static ServerSocket listen() throws IOException {
        return ServerSocketChannel.open(StandardProtocolFamily.INET)
                .bind(new InetSocketAddress(SUBNET.address(1), 0))
                .socket();
    }
}
