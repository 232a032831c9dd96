package dev.lockstep.threads.net;

import dev.lockstep.threads.substitution.Replaces;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Replaces the calls that would query the machine's name service. */
public final class HostNames {
    private HostNames() {}

    @Replaces(InetAddress.class)
    public static InetAddress getLocalHost() throws UnknownHostException {
        return Hosts.lookUp(Hosts.localName());
    }

    @Replaces(InetAddress.class)
    public static InetAddress getByName(@Nullable String host) throws UnknownHostException {
        return Hosts.lookUp(host);
    }

    @Replaces(InetAddress.class)
    public static InetAddress[] getAllByName(@Nullable String host) throws UnknownHostException {
        return new InetAddress[] {getByName(host)};
    }

    @Replaces(InetAddress.class)
    public static String getHostName(InetAddress address) {
        return getHostName(new InetSocketAddress(address, 0));
    }

    @Replaces(InetAddress.class)
    public static String getCanonicalHostName(InetAddress address) {
        return getHostName(address);
    }

    @Replaces(InetSocketAddress.class)
    public static String getHostName(InetSocketAddress address) {
        return Hosts.nameOf(address);
    }

    @Replaces(InetSocketAddress.class)
    public static boolean isUnresolved(InetSocketAddress address) {
        return Hosts.isUnresolved(address);
    }

    @Replaces(InetSocketAddress.class)
    public static @Nullable InetAddress getAddress(InetSocketAddress address) {
        return Hosts.isUnresolved(address) ? null : address.getAddress();
    }

    /** Returns the address for {@code new InetSocketAddress(host, port)}, which is a placeholder for an unknown name. */
    public static InetAddress resolve(String host) throws UnknownHostException {
        try {
            return getByName(Objects.requireNonNull(host));
        } catch (UnknownHostException unknown) {
            return Hosts.placeholder(host);
        }
    }
}
