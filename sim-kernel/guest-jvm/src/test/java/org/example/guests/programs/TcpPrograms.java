package org.example.guests.programs;

import static java.nio.channels.SelectionKey.OP_ACCEPT;
import static java.nio.channels.SelectionKey.OP_CONNECT;
import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;
import jdk.net.ExtendedSocketOptions;

/** The cases for stream sockets, their channels and selectors. */
public final class TcpPrograms extends SocketCases {
    private record Sockets(Socket client, Socket server) {}

    private record Channels(SocketChannel client, SocketChannel server) {}

    public void bothEndsKnowTheirAddresses() throws Exception {
        Sockets pair = sockets();
        see(() -> pair.client.getLocalSocketAddress().equals(pair.server.getRemoteSocketAddress()));
        see(() -> pair.client.getPort() == pair.server.getLocalPort());
        see(() -> pair.server.getInetAddress().getHostAddress());
        pair.client.close();
        see(() -> List.of(pair.client.isConnected(), pair.client.isBound(), pair.client.isOutputShutdown()));
        see(() -> pair.client.getLocalAddress().isAnyLocalAddress());
    }

    public void anUnconnectedSocketHasNoStreams() throws Exception {
        Socket socket = open(new Socket());
        see(() -> socket + " " + socket.getPort() + " " + socket.getLocalPort() + " " + socket.getInetAddress());
        see(socket::getInputStream);
        attempt(socket::shutdownOutput);
        see(open(new ServerSocket())::accept);
        attempt(() -> socket.connect(InetSocketAddress.createUnresolved("absent.invalid", 1)));
    }

    public void aPortWithoutAListenerRefuses() throws Exception {
        SocketAddress address = boundWithoutListening();
        Socket socket = open(new Socket());
        attempt(() -> socket.connect(address));
        attempt(() -> socket.connect(address));
        SocketChannel channel = open(SocketChannel.open());
        see(() -> channel.connect(address));
        see(channel::isOpen);
    }

    public void aPortCanBeBoundOnlyOnce() throws Exception {
        ServerSocket first = listener();
        attempt(() -> open(new ServerSocket()).bind(first.getLocalSocketAddress()));
        attempt(() -> open(ServerSocketChannel.open()).bind(first.getLocalSocketAddress()));
        attempt(() -> open(new Socket()).bind(first.getLocalSocketAddress()));
        attempt(() -> first.bind(FREE_PORT));
        see(() -> open(ServerSocketChannel.open()).bind(FREE_PORT).bind(FREE_PORT));
    }

    public void aHalfClosedConnectionStillCarriesTheReply() throws Exception {
        Sockets pair = sockets();
        pair.client.getOutputStream().write("ping".getBytes(UTF_8));
        pair.client.shutdownOutput();
        see(() -> new String(pair.server.getInputStream().readAllBytes(), UTF_8));
        pair.server.getOutputStream().write("pong".getBytes(UTF_8));
        pair.server.close();
        see(() -> new String(pair.client.getInputStream().readAllBytes(), UTF_8));
        see(() -> pair.client.getInputStream().read());
        see(pair.client::getOutputStream);
    }

    public void timeoutsLeaveTheSocketUsable() throws Exception {
        Sockets pair = sockets();
        pair.server.setSoTimeout(5);
        see(() -> pair.server.getInputStream().read());
        pair.server.setSoTimeout(0);
        pair.client.getOutputStream().write(200);
        see(() -> pair.server.getInputStream().read());
        ServerSocket listener = listener();
        listener.setSoTimeout(5);
        see(listener::accept);
    }

    public void closingASocketWithUnreadDataEndsTheStreamBeforeTheReset() throws Exception {
        Sockets pair = sockets();
        pair.client.getOutputStream().write(new byte[2]);
        see(() -> pair.server.getInputStream().read());
        see(() -> pair.server.getInputStream().available());
        pair.server.close();
        see(() -> pair.client.getInputStream().read());
        attempt(() -> pair.client.getOutputStream().write(new byte[1 << 24]));
    }

    public void closingAChannelWithUnreadDataResets() throws Exception {
        Channels pair = channels();
        pair.client.write(ByteBuffer.allocate(2));
        see(() -> pair.server.read(ByteBuffer.allocate(1)));
        pair.server.close();
        see(() -> pair.client.read(ByteBuffer.allocate(1)));
    }

    public void closingARegisteredChannelWithUnreadDataEndsTheStream() throws Exception {
        Channels pair = channels();
        Selector selector = open(Selector.open());
        pair.server.configureBlocking(false).register(selector, OP_READ);
        pair.client.write(ByteBuffer.allocate(2));
        see(selector::select);
        pair.server.close();
        see(selector::selectNow);
        see(() -> pair.client.read(ByteBuffer.allocate(1)));
    }

    public void aLingerOfZeroResetsAfterTheData() throws Exception {
        Sockets pair = sockets();
        pair.client.getOutputStream().write(7);
        pair.client.setSoLinger(true, 0);
        pair.client.close();
        see(() -> pair.server.getInputStream().read());
        see(() -> pair.server.getInputStream().read());
    }

    public void writingToAClosedPeerEventuallyFails() throws Exception {
        Sockets pair = sockets();
        pair.server.close();
        see(() -> pair.client.getInputStream().read());
        attempt(() -> pair.client.getOutputStream().write(1));
        attempt(() -> pair.client.getOutputStream().write(new byte[1 << 24]));
    }

    public void closingAListenerResetsItsBacklog() throws Exception {
        ServerSocketChannel listener = open(ServerSocketChannel.open()).bind(FREE_PORT);
        Socket client = open(new Socket(LOOPBACK, listener.socket().getLocalPort()));
        try (Selector selector = Selector.open()) {
            listener.configureBlocking(false).register(selector, OP_ACCEPT);
            see(selector::select);
        }
        listener.close();
        see(() -> client.getInputStream().read());
    }

    public void closingWakesReadersAndAcceptors() throws Exception {
        Sockets pair = sockets();
        InputStream in = pair.server.getInputStream();
        FutureTask<Object> read = inBackground(in::read);
        pair.server.close();
        see(read::get);
        ServerSocket listener = listener();
        FutureTask<Object> accept = inBackground(listener::accept);
        listener.close();
        see(accept::get);
    }

    public void anInterruptClosesAChannelButNotASocket() throws Exception {
        Sockets sockets = sockets();
        Channels channels = channels();
        sockets.client.getOutputStream().write(5);
        Thread.currentThread().interrupt();
        see(() -> sockets.server.getInputStream().read());
        see(() -> channels.server.read(ByteBuffer.allocate(1)));
        see(Thread::interrupted);
        see(() -> channels.client.read(ByteBuffer.allocate(1)));
    }

    public void aStreamLargerThanTheBuffersArrivesIntact() throws Exception {
        Sockets pair = sockets();
        byte[] bytes = new byte[1 << 20];
        new Random(1).nextBytes(bytes);
        FutureTask<Object> read = inBackground(pair.server.getInputStream()::readAllBytes);
        pair.client.getOutputStream().write(bytes);
        pair.client.close();
        see(() -> Arrays.equals(bytes, (byte[]) read.get()));
    }

    public void threadsShareABufferedStreamWhileItBlocks() throws Exception {
        Sockets pair = sockets();
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(pair.client.getOutputStream()));
        Callable<Object> writer = () -> {
            out.write(new byte[1 << 20], 0, 1 << 20);
            out.flush();
            return "written";
        };
        List<FutureTask<Object>> writes = List.of(inBackground(writer), inBackground(writer));
        see(() -> pair.server.getInputStream().readNBytes(1 << 21).length);
        writes.forEach(write -> see(write::get));
    }

    public void aFullBufferMakesAChannelUnwritableUntilThePeerReads() throws Exception {
        Channels pair = channels();
        Selector selector = open(Selector.open());
        pair.client.configureBlocking(false).register(selector, OP_WRITE);
        int total = 0;
        for (int count = 1; count > 0; total += count) {
            count = pair.client.write(ByteBuffer.allocate(1 << 16));
        }
        int expected = total;
        see(() -> pair.server.socket().getInputStream().readNBytes(expected).length == expected);
        see(selector::select);
    }

    public void aSelectorReportsAcceptConnectAndRead() throws Exception {
        Selector selector = open(SelectorProvider.provider().openSelector());
        ServerSocketChannel listener = open(ServerSocketChannel.open()).bind(FREE_PORT);
        SelectionKey accepting = listener.configureBlocking(false).register(selector, OP_ACCEPT);
        see(listener::accept);
        SocketChannel client = open(SocketChannel.open());
        client.configureBlocking(false);
        client.connect(listener.getLocalAddress());
        see(() -> selector.select() + " " + accepting.readyOps());
        SocketChannel server = open(listener.accept());
        see(() -> server.isBlocking() + " " + client.finishConnect());
        selector.selectedKeys().clear();
        SelectionKey reading = client.register(selector, OP_READ, "attached");
        see(() -> selector.selectNow() + " " + client.read(ByteBuffer.allocate(1)));
        server.write(ByteBuffer.allocate(3));
        see(() -> selector.select() + " " + reading.readyOps() + " " + reading.attachment());
        see(() -> selector.select() + " " + selector.selectedKeys().size());
        see(() -> selector.select(key -> see(key::readyOps)));
        see(() -> client.read(ByteBuffer.allocate(9)));
    }

    public void aRefusedNonBlockingConnectFailsInFinishConnect() throws Exception {
        Selector selector = open(Selector.open());
        SocketChannel client = open(SocketChannel.open());
        SelectionKey key = client.configureBlocking(false).register(selector, OP_CONNECT);
        attempt(() -> {
            client.connect(boundWithoutListening());
            selector.select();
            client.finishConnect();
        });
        see(key::isValid);
    }

    public void aCancelledKeyLeavesAtTheNextSelection() throws Exception {
        Selector selector = open(Selector.open());
        SocketChannel channel = channels().client;
        see(() -> channel.register(selector, OP_READ));
        SelectionKey key = channel.configureBlocking(false).register(selector, OP_WRITE);
        see(() -> key.interestOps(OP_ACCEPT));
        see(() -> channel.configureBlocking(true));
        key.cancel();
        see(key::readyOps);
        see(() -> channel.register(selector, OP_READ));
        see(() -> selector.keys().size() + " " + selector.selectNow() + " "
                + selector.keys().size());
        see(channel::isRegistered);
        selector.close();
        see(selector::selectNow);
    }

    public void aSelectionEndsAtAWakeupAnInterruptOrItsTimeout() throws Exception {
        Selector selector = open(Selector.open());
        see(() -> selector.wakeup().select());
        see(() -> selector.select(5));
        FutureTask<Object> selection = inBackground(selector::select);
        selector.wakeup();
        see(selection::get);
        Thread.currentThread().interrupt();
        see(() -> selector.select() + " " + Thread.interrupted());
    }

    public void channelsScatterAndGather() throws Exception {
        Channels pair = channels();
        ByteBuffer[] sources = {UTF_8.encode("abc"), ByteBuffer.allocate(0), UTF_8.encode("de")};
        see(() -> pair.client.write(sources));
        pair.client.shutdownOutput();
        ByteBuffer[] targets = {ByteBuffer.allocateDirect(2), ByteBuffer.allocate(8)};
        see(() -> pair.server.read(targets) + " "
                + UTF_8.decode(targets[1].duplicate().flip()));
        see(() -> pair.server.read(targets));
        see(() -> pair.client.write(UTF_8.encode("f")));
    }

    public void aChannelRejectsCallsInTheWrongState() throws Exception {
        SocketChannel channel = open(SocketChannel.open());
        see(() -> channel.read(ByteBuffer.allocate(1)));
        see(channel::finishConnect);
        see(() -> channel.connect(InetSocketAddress.createUnresolved("absent.invalid", 1)));
        see(open(ServerSocketChannel.open())::accept);
        SocketChannel connected = channels().client;
        see(() -> connected.connect(connected.getRemoteAddress()));
        connected.configureBlocking(false);
        see(() -> connected.socket().getInputStream().read());
        connected.socket().close();
        see(connected::getLocalAddress);
        see(connected::isConnected);
    }

    public void aChannelAndItsAdaptorShareTheirOptions() throws Exception {
        SocketChannel channel = channels().client;
        Socket socket = channel.socket();
        see(() -> List.of(socket.getTcpNoDelay(), socket.getKeepAlive(), socket.getSoLinger(), socket.getSoTimeout()));
        socket.setTcpNoDelay(true);
        channel.setOption(StandardSocketOptions.SO_LINGER, 3);
        see(() -> channel.getOption(StandardSocketOptions.TCP_NODELAY) + " " + socket.getSoLinger());
        see(() -> channel.getOption(StandardSocketOptions.SO_BROADCAST));
        see(() -> channel.setOption(StandardSocketOptions.SO_SNDBUF, -1));
        attempt(() -> socket.setReceiveBufferSize(0));
        socket.setSoTimeout(5);
        see(() -> socket.getInputStream().read());
        socket.close();
        see(socket::getTcpNoDelay);
    }

    public void keepAliveCanBeTuned() throws Exception {
        SocketChannel channel = channels().client;
        channel.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 30).setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 2);
        see(() -> channel.socket().getOption(ExtendedSocketOptions.TCP_KEEPIDLE));
        see(() -> channel.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPINTERVAL));
    }

    public void factoriesAndSubclassesCreateWorkingSockets() throws Exception {
        ServerSocket plain = open(ServerSocketFactory.getDefault().createServerSocket(0, 5, LOOPBACK));
        open(SocketFactory.getDefault().createSocket(LOOPBACK, plain.getLocalPort()))
                .getOutputStream()
                .write(1);
        see(() -> open(plain.accept()).getInputStream().read());
        ServerSocket custom = open(new ServerSocket(0, 5, LOOPBACK) {
            @Override
            public Socket accept() throws IOException {
                Socket socket = new Socket() {};
                implAccept(socket);
                return socket;
            }
        });
        open(new Socket(LOOPBACK, custom.getLocalPort())).getOutputStream().write(2);
        see(() -> open(custom.accept()).getInputStream().read());
    }

    private ServerSocket listener() throws IOException {
        return open(new ServerSocket(0, 5, LOOPBACK));
    }

    private SocketAddress boundWithoutListening() throws IOException {
        Socket holder = open(new Socket());
        holder.bind(FREE_PORT);
        return holder.getLocalSocketAddress();
    }

    private Sockets sockets() throws IOException {
        ServerSocket listener = listener();
        return new Sockets(open(new Socket(LOOPBACK, listener.getLocalPort())), open(listener.accept()));
    }

    private Channels channels() throws IOException {
        ServerSocketChannel listener = open(ServerSocketChannel.open()).bind(FREE_PORT);
        return new Channels(open(SocketChannel.open(listener.getLocalAddress())), open(listener.accept()));
    }
}
