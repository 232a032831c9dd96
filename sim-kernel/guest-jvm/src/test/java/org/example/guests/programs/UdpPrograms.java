package org.example.guests.programs;

import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.MulticastSocket;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;

/** The cases for datagram sockets and their channels. */
public final class UdpPrograms extends SocketCases {
    public void aDatagramIsTruncatedToTheCapacityOfItsPacket() throws Exception {
        DatagramSocket sender = datagramSocket();
        DatagramSocket receiver = datagramSocket();
        DatagramPacket packet = new DatagramPacket(new byte[8], 2, 4);
        for (String text : List.of("a", "", "too long", "bc")) {
            sender.send(packetFor(receiver, text));
            receiver.receive(packet);
            see(() -> packet.getLength() + Arrays.toString(packet.getData()));
        }
        see(() -> packet.getSocketAddress().equals(sender.getLocalSocketAddress()));
        receiver.setSoTimeout(5);
        see(() -> receive(receiver));
    }

    public void aDatagramHasASizeLimit() throws Exception {
        DatagramSocket socket = datagramSocket();
        attempt(() -> socket.send(packetFor(socket, "x".repeat(65_508))));
        socket.send(packetFor(socket, "x".repeat(65_507)));
        see(() -> receive(socket).length());
    }

    public void aFullReceiveBufferDropsLaterDatagrams() throws Exception {
        DatagramSocket sender = datagramSocket();
        DatagramSocket receiver = datagramSocket();
        receiver.setReceiveBufferSize(4096);
        for (int i = 0; i < 3; i++) {
            sender.send(packetFor(receiver, i + "x".repeat(20_000)));
        }
        sender.send(packetFor(sender, "all have arrived"));
        see(() -> receive(sender) + receive(receiver).charAt(0));
        receiver.setSoTimeout(5);
        see(() -> receive(receiver).charAt(0));
    }

    public void aConnectedDatagramSocketHasOnePeer() throws Exception {
        DatagramSocket socket = datagramSocket();
        DatagramSocket peer = datagramSocket();
        DatagramSocket other = datagramSocket();
        attempt(() -> socket.send(new DatagramPacket(new byte[1], 1)));
        socket.connect(peer.getLocalSocketAddress());
        other.send(packetFor(socket, "other"));
        peer.send(packetFor(socket, "peer"));
        see(() -> receive(socket));
        attempt(() -> socket.send(packetFor(other, "")));
        socket.send(new DatagramPacket(new byte[] {'a'}, 1));
        see(() -> receive(peer));
        socket.disconnect();
        other.send(packetFor(socket, "again"));
        see(() -> receive(socket) + socket.getPort() + socket.isConnected());
    }

    public void onlyAConnectedSocketLearnsThatAPortIsUnreachable() throws Exception {
        DatagramSocket holder = datagramSocket();
        holder.connect(holder.getLocalSocketAddress());
        DatagramSocket socket = datagramSocket();
        socket.send(packetFor(holder, "lost"));
        socket.setSoTimeout(5);
        see(() -> receive(socket));
        DatagramChannel channel = open(DatagramChannel.open()).bind(FREE_PORT).connect(holder.getLocalSocketAddress());
        channel.write(ByteBuffer.allocate(1));
        see(() -> receive(channel.socket()));
        Selector selector = open(Selector.open());
        channel.configureBlocking(false).register(selector, OP_READ);
        channel.write(ByteBuffer.allocate(1));
        see(selector::select);
        see(() -> channel.write(ByteBuffer.allocate(1)));
        see(() -> channel.read(ByteBuffer.allocate(1)));
    }

    public void aDatagramChannelSelectsGathersAndScatters() throws Exception {
        DatagramChannel channel = open(DatagramChannel.open()).bind(FREE_PORT);
        SocketAddress self = channel.getLocalAddress();
        Selector selector = open(Selector.open());
        SelectionKey key = channel.configureBlocking(false).register(selector, OP_READ | OP_WRITE);
        see(() -> selector.selectNow() + " " + key.readyOps() + channel.receive(ByteBuffer.allocate(1)));
        see(() -> channel.read(ByteBuffer.allocate(1)));
        see(() -> receive(channel.socket()));
        key.interestOps(OP_READ);
        see(() -> channel.send(ByteBuffer.allocate(3), self));
        see(() -> selector.select() + " " + self.equals(channel.receive(ByteBuffer.allocateDirect(1))));
        see(() -> channel.connect(self).connect(self));
        channel.write(new ByteBuffer[] {UTF_8.encode("ab"), UTF_8.encode("cde")});
        selector.select();
        ByteBuffer[] parts = {ByteBuffer.allocate(1), ByteBuffer.allocate(3)};
        see(() -> channel.read(parts) + new String(parts[1].array(), UTF_8) + channel.read(parts[0].clear()));
    }

    public void aCloseOrAnInterruptEndsAReceive() throws Exception {
        DatagramSocket socket = datagramSocket();
        FutureTask<Object> waiting = inBackground(() -> receive(socket));
        socket.close();
        see(waiting::get);
        see(() -> socket.getLocalPort() + " " + socket.getLocalAddress() + socket.isBound() + socket.getChannel());
        see(socket::getBroadcast);
        DatagramChannel channel = open(DatagramChannel.open()).bind(FREE_PORT);
        Thread.currentThread().interrupt();
        see(() -> channel.receive(ByteBuffer.allocate(1)));
        see(() -> Thread.interrupted() + " " + channel.socket().isClosed());
    }

    public void datagramSocketsShareAPortOnlyIfAllReuseIt() throws Exception {
        DatagramSocket first = datagramSocket();
        attempt(() -> open(new MulticastSocket(first.getLocalSocketAddress())));
        first.setReuseAddress(true);
        attempt(() -> open(new DatagramSocket(first.getLocalSocketAddress())));
        MulticastSocket last = open(new MulticastSocket(first.getLocalSocketAddress()));
        first.send(packetFor(first, "for the last"));
        see(() -> receive(last) + last.getTimeToLive() + last.getBroadcast());
        attempt(() -> last.setTimeToLive(256));
        see(() -> last.getOption(StandardSocketOptions.IP_MULTICAST_IF));
        see(() -> last.getOption(StandardSocketOptions.TCP_NODELAY));
    }

    private DatagramSocket datagramSocket() throws IOException {
        return open(new DatagramSocket(FREE_PORT));
    }

    private static DatagramPacket packetFor(DatagramSocket receiver, String text) {
        return new DatagramPacket(text.getBytes(UTF_8), text.length(), receiver.getLocalSocketAddress());
    }
}
