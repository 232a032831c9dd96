package dev.lockstep.threads.net;

import static java.net.StandardSocketOptions.IP_MULTICAST_LOOP;
import static java.net.StandardSocketOptions.IP_MULTICAST_TTL;

import com.google.common.net.InetAddresses;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Replaces {@link MulticastSocket}, including its deprecated methods. */
@Replaces(MulticastSocket.class)
public class GuestMulticastSocket extends GuestDatagramSocket {
    GuestMulticastSocket(GuestDatagramChannel channel, boolean isAdaptor) {
        super(channel, isAdaptor);
    }

    public GuestMulticastSocket() throws IOException {
        this(0);
    }

    public GuestMulticastSocket(int port) throws IOException {
        this(Hosts.socketAddress(Hosts.ANY, port));
    }

    public GuestMulticastSocket(@Nullable SocketAddress address) throws IOException {
        super(address, true);
    }

    public void joinGroup(InetAddress group) throws IOException {
        super.joinGroup(new InetSocketAddress(Objects.requireNonNull(group), 0), null);
    }

    public void leaveGroup(InetAddress group) throws IOException {
        super.leaveGroup(new InetSocketAddress(Objects.requireNonNull(group), 0), null);
    }

    public void send(DatagramPacket packet, byte hops) throws IOException {
        int before = getTimeToLive();
        setTTL(hops);
        try {
            super.send(packet);
        } finally {
            setTimeToLive(before);
        }
    }

    public void setTimeToLive(int hops) throws SocketException {
        open().options.set(IP_MULTICAST_TTL, hops);
    }

    public int getTimeToLive() throws SocketException {
        return open().options.get(IP_MULTICAST_TTL);
    }

    public void setTTL(byte hops) throws SocketException {
        setTimeToLive(Byte.toUnsignedInt(hops));
    }

    public byte getTTL() throws SocketException {
        return (byte) getTimeToLive();
    }

    public void setLoopbackMode(boolean isDisabled) throws SocketException {
        open().options.set(IP_MULTICAST_LOOP, !isDisabled);
    }

    public boolean getLoopbackMode() throws SocketException {
        return !open().options.get(IP_MULTICAST_LOOP);
    }

    public void setInterface(InetAddress address) throws SocketException {
        GuestNetworkInterface device = GuestNetworkInterface.getByInetAddress(address);
        if (device == null) {
            throw new SocketException("No network interface with address " + address.getHostAddress());
        }
        open().multicastInterface = device;
    }

    public InetAddress getInterface() throws SocketException {
        GuestNetworkInterface device = open().multicastInterface;
        return device == null
                ? InetAddresses.fromInteger(Hosts.ANY)
                : device.inetAddresses().findFirst().orElseThrow();
    }

    public void setNetworkInterface(@Nullable GuestNetworkInterface device) throws SocketException {
        if (device == null) {
            throw new IllegalArgumentException("Invalid value 'null'");
        }
        open().multicastInterface = device;
    }

    public GuestNetworkInterface getNetworkInterface() throws SocketException {
        return orDefault(null);
    }
}
