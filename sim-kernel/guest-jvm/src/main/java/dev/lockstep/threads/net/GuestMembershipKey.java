package dev.lockstep.threads.net;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.channels.MembershipKey;
import java.nio.channels.MulticastChannel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The membership of a socket in a multicast group, on one interface and for one source or all. */
final class GuestMembershipKey extends MembershipKey {
    final GuestNetworkInterface device;

    private final GuestDatagramChannel channel;
    private final InetAddress group;
    private final @Nullable InetAddress source;
    private final List<InetAddress> blocked = new ArrayList<>();

    GuestMembershipKey(
            GuestDatagramChannel channel,
            InetAddress group,
            GuestNetworkInterface device,
            @Nullable InetAddress source) {
        this.channel = channel;
        this.group = group;
        this.device = device;
        this.source = source == null ? null : checkedSource(source);
    }

    boolean isFor(InetAddress otherGroup, GuestNetworkInterface otherDevice) {
        return group.equals(otherGroup) && device.isLoopback() == otherDevice.isLoopback();
    }

    boolean accepts(Datagram datagram) {
        InetAddress sender = datagram.sender().getAddress();
        return Hosts.toInt(group) == datagram.toAddress
                && device.isLoopback() == sender.isLoopbackAddress()
                && (source == null ? !blocked.contains(sender) : source.equals(sender));
    }

    @Override
    public boolean isValid() {
        return channel.endpoint.memberships.contains(this);
    }

    @Override
    public void drop() {
        channel.endpoint.memberships.remove(this);
    }

    @Override
    public MembershipKey block(InetAddress sender) {
        if (source != null || !isValid()) {
            throw new IllegalStateException(isValid() ? "key is source-specific" : "key is no longer valid");
        }
        if (!blocked.contains(checkedSource(sender))) {
            blocked.add(sender);
        }
        return this;
    }

    @Override
    public MembershipKey unblock(InetAddress sender) {
        if (!isValid() || !blocked.remove(sender)) {
            throw new IllegalStateException("not blocked");
        }
        return this;
    }

    @Override
    public MulticastChannel channel() {
        return channel;
    }

    @Override
    public InetAddress group() {
        return group;
    }

    @Override
    public NetworkInterface networkInterface() {
        throw DatagramChannels.notRedirected("MembershipKey.networkInterface");
    }

    @Override
    public @Nullable InetAddress sourceAddress() {
        return source;
    }

    @Override
    public String toString() {
        return "<" + group.getHostAddress() + "," + device.getName()
                + (source == null ? "" : "," + source.getHostAddress()) + ">";
    }

    private static InetAddress checkedSource(InetAddress source) {
        if (source.isAnyLocalAddress() || source.isMulticastAddress() || !(source instanceof Inet4Address)) {
            throw new IllegalArgumentException("Source address is not an IPv4 unicast address");
        }
        return source;
    }
}
