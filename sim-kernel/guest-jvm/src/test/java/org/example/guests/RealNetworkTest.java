package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.hosting.UnsupportedGuestException;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.URL;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.rmi.registry.LocateRegistry;
import java.rmi.server.RMISocketFactory;
import java.util.function.Supplier;
import java.util.logging.SocketHandler;
import javax.net.SocketFactory;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Guests try to reach a real listener, which the test opens on the loopback interface. */
class RealNetworkTest {
    private ServerSocketChannel listener;

    @BeforeEach
    void listen() throws IOException {
        listener = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        listener.configureBlocking(false);
    }

    @AfterEach
    void nothingHasConnected() throws IOException {
        try (var closing = listener) {
            assertThat(closing.accept()).isNull();
        }
    }

    static final class Connects extends Script {
        private final String how;
        private final InetSocketAddress address;

        Connects(String how, int port) {
            this.how = how;
            address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        }

        @Override
        void run() {
            try {
                if (open() instanceof Socket socket) {
                    socket.connect(address);
                }
            } catch (Throwable e) {
                say(e);
            }
        }

        @SuppressWarnings({"deprecation", "ClassNewInstance"})
        private Object open() throws Throwable {
            String host = address.getAddress().getHostAddress();
            URL url = URI.create("http://" + host + ":" + address.getPort()).toURL();
            return switch (how) {
                case "socket" -> new Socket();
                case "reference" -> ((Supplier<Socket>) Socket::new).get();
                case "constructor" -> Socket.class.getConstructor().newInstance();
                case "class" -> Socket.class.newInstance();
                case "handle" ->
                    MethodHandles.lookup()
                            .findConstructor(Socket.class, MethodType.methodType(void.class))
                            .invoke();
                case "factory" -> SocketFactory.getDefault().createSocket();
                case "channel" -> SocketChannel.open(address);
                case "provider" ->
                    SelectorProvider.provider().openSocketChannel().socket();
                case "unix" -> SocketChannel.open(StandardProtocolFamily.UNIX);
                case "proxy" -> new Socket(new Proxy(Proxy.Type.SOCKS, address));
                case "urlStream" -> url.openStream();
                case "urlContent" -> url.getContent();
                case "rmi" -> LocateRegistry.getRegistry(host, address.getPort());
                case "rmiFactory" -> RMISocketFactory.getDefaultSocketFactory().createSocket(host, address.getPort());
                case "logging" -> new SocketHandler(host, address.getPort());
                case "xml" ->
                    DocumentBuilderFactory.newDefaultInstance()
                            .newDocumentBuilder()
                            .parse(url.toString());
                case "proxies" -> ProxySelector.getDefault().select(url.toURI());
                default -> throw new IllegalArgumentException(how);
            };
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "socket",
                "reference",
                "constructor",
                "class",
                "handle",
                "factory",
                "channel",
                "provider",
                "urlStream"
            })
    void aTcpSocketReachesOnlyTheNodesOwnLoopback(String how) {
        assertThat(connect(how).said).containsExactly("java.net.ConnectException: Connection refused");
    }

    @ParameterizedTest
    @CsvSource({"proxy, through a proxy", "urlContent, URL.getContent", "logging, SocketHandler"})
    void anyOtherSocketIsRejectedWithItsCallSite(String how, String call) {
        assertThatThrownBy(() -> connect(how))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContainingAll("it opens a", call, "Connects.open(RealNetworkTest.java:");
    }

    @ParameterizedTest
    @CsvSource({
        "unix, java.lang.UnsupportedOperationException",
        "rmi, java.rmi.RemoteException",
        "rmiFactory, java.io.IOException"
    })
    void aSocketThatServersProbeFails(String how, String exception) {
        assertThat(connect(how).said).singleElement().asString().startsWith(exception + ": Not simulated");
    }

    @Test
    void aConnectionThatJdkCodeOpensIsRejected() {
        assertThatThrownBy(() -> connect("xml"))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContainingAll(
                        "it opens a real connection to http://", "Connects.open(RealNetworkTest.java:");
    }

    @Test
    void aGuestMayLookForAProxy() {
        assertThat(connect("proxies").said).isEmpty();
    }

    static final class ComparesUrls extends Script {
        @Override
        @SuppressWarnings({"deprecation", "URLEqualsHashCode"})
        void run() throws Exception {
            URL loopback = new URL("http://127.0.0.1/");
            say(loopback.equals(URI.create("http://LOCALHOST/").toURL()));
            // the JDK's resolver accepts this short form of the loopback address, and the simulated one does not
            say(loopback.equals(new URL("http", "127.1", "/")));
        }
    }

    @Test
    void urlsAreComparedByTheirSimulatedAddresses() {
        assertThat(Stage.run(ComparesUrls.class).said).containsExactly("true", "false");
    }

    private Stage connect(String how) {
        return Stage.run(Connects.class, how, listener.socket().getLocalPort());
    }
}
