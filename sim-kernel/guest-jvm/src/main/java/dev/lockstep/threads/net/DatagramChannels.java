package dev.lockstep.threads.net;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.MembershipKey;
import java.nio.channels.MulticastChannel;
import java.util.Objects;

/** Replaces the factories of {@link DatagramChannel}, and the methods whose signatures have a type that is replaced whole. */
public final class DatagramChannels {
    private DatagramChannels() {}

    @Replaces(DatagramChannel.class)
    public static DatagramChannel open() throws IOException {
        return Sockets.provider().openDatagramChannel();
    }

    @Replaces(DatagramChannel.class)
    public static DatagramChannel open(ProtocolFamily family) throws IOException {
        return Sockets.provider().openDatagramChannel(family);
    }

    @Replaces(DatagramChannel.class)
    public static GuestDatagramSocket socket(DatagramChannel channel) {
        return simulated(channel, GuestDatagramChannel.class).adaptor();
    }

    @Replaces(MulticastChannel.class)
    public static MembershipKey join(MulticastChannel channel, InetAddress group, GuestNetworkInterface device)
            throws IOException {
        return simulated(channel, GuestDatagramChannel.class).addMembership(group, device, null);
    }

    @Replaces(MulticastChannel.class)
    public static MembershipKey join(
            MulticastChannel channel, InetAddress group, GuestNetworkInterface device, InetAddress source)
            throws IOException {
        return simulated(channel, GuestDatagramChannel.class)
                .addMembership(group, device, Objects.requireNonNull(source));
    }

    @Replaces(MembershipKey.class)
    public static GuestNetworkInterface networkInterface(MembershipKey key) {
        return simulated(key, GuestMembershipKey.class).device;
    }

    /** Ends the run in the original of one of these methods. */
    static Error notRedirected(String method) {
        return Incarnation.current().reject("it calls " + method + " through reflection or the JDK");
    }

    private static <T> T simulated(Object receiver, Class<T> type) {
        if (receiver.getClass() != type) {
            throw Incarnation.current()
                    .reject("it implements its own datagram channel ("
                            + receiver.getClass().getName() + ")");
        }
        return type.cast(receiver);
    }
}
