package dev.lockstep.threads.net;

import com.google.common.net.InetAddresses;
import com.google.common.primitives.Ints;
import dev.lockstep.threads.scheduler.Incarnation;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The names and addresses of the simulated network. {@code node-N} has the address 240.0.0.0 + N + 1, in a reserved
 * block that no real network routes. Inside this package, an IPv4 address is an {@code int}.
 */
public final class Hosts {
    static final int ANY = 0;
    static final int LOOPBACK = 0x7f000001;
    static final int UNROUTABLE = -1;

    private static final String PREFIX = "node-";
    private static final Pattern NODE_NAME = Pattern.compile(PREFIX + "(0|[1-9]\\d{0,4})");
    private static final int FIRST_NODE = 0xf0000001;

    /** The block of unknown names in a program without hosts, whose addresses serve only as identifiers. */
    private static final int IDENTIFIERS = 240;

    /** The block of unknown names in a program with hosts, to which such addresses appear unresolved. */
    private static final int UNRESOLVED = 241;

    private Hosts() {}

    /** Returns the name of the calling guest's node. */
    public static String localName() {
        return nameOf(Incarnation.current().node());
    }

    private static String nameOf(int node) {
        List<String> names = settings().names();
        return node < names.size() ? names.get(node) : PREFIX + node;
    }

    /** Resolves literals, {@code localhost}, the node's own name and the names of the program's hosts. */
    public static InetAddress lookUp(@Nullable String host) throws UnknownHostException {
        if (host == null || host.isEmpty() || host.equals("localhost")) {
            return named("localhost", LOOPBACK);
        }
        int hosts = count();
        int byName = settings().names().indexOf(host);
        if (byName >= 0) {
            return named(host, addressOf(byName));
        }
        if (NODE_NAME.matcher(host).matches()) {
            int node = Integer.parseInt(host.substring(PREFIX.length()));
            if (node < hosts) {
                return named(host, addressOf(node));
            }
        }
        if (host.equals(localName())) {
            return named(host, LOOPBACK);
        }
        if (!InetAddresses.isInetAddress(host)) {
            throw unknown(host);
        }
        return InetAddresses.forString(host);
    }

    /** Returns the address that represents an unknown name in an {@link InetSocketAddress}. */
    public static InetAddress placeholder(String host) throws UnknownHostException {
        return named(host, placeholderIn(count() == 0 ? IDENTIFIERS : UNRESOLVED, host));
    }

    /** Returns whether the guest sees the address as unresolved. */
    public static boolean isUnresolved(InetSocketAddress address) {
        return address.isUnresolved() || isPlaceholder(address, UNRESOLVED);
    }

    /** Returns the name that the address was created with, else the name of its node, else its literal. */
    public static String nameOf(InetSocketAddress address) {
        String name = address.getHostString();
        int node = address.isUnresolved() ? -1 : nodeOf(toInt(address.getAddress()), count());
        return node >= 0 && InetAddresses.isInetAddress(name) ? nameOf(node) : name;
    }

    /** Returns whether the address has a name that no host has. */
    static boolean isUnknown(InetSocketAddress address) {
        return isUnresolved(address) || isPlaceholder(address, IDENTIFIERS);
    }

    static UnknownHostException unknown(String host) {
        int hosts = count();
        List<String> names = settings().names();
        // guests log and send this message, so it is part of the runs of programs without hosts
        return new UnknownHostException(
                hosts == 0
                        ? host + ": simulated nodes have no name service"
                        : host + ": the simulated hosts are "
                                + (names.isEmpty()
                                        ? PREFIX + "0 to " + PREFIX + (hosts - 1)
                                        : String.join(", ", names)));
    }

    static int count() {
        return settings().hosts();
    }

    private static TcpSettings settings() {
        return Incarnation.current().service(TcpSettings.class, () -> TcpSettings.DEFAULT);
    }

    static int addressOf(int node) {
        return FIRST_NODE + node;
    }

    /** Returns the node that has the address, or -1. */
    static int nodeOf(int address, int hosts) {
        int node = address - FIRST_NODE;
        return node >= 0 && node < hosts ? node : -1;
    }

    static boolean isLoopback(int address) {
        return address >>> 24 == LOOPBACK >>> 24;
    }

    static boolean isMulticast(int address) {
        return address >>> 28 == 0xe;
    }

    /** Returns true for 255.255.255.255 and for the broadcast address of {@code eth0}. */
    static boolean isBroadcast(int address) {
        return address == 0xffffffff || address == (FIRST_NODE | 0xffff);
    }

    /** IPv6's wildcard and loopback addresses are aliases of IPv4's. */
    static int toInt(InetAddress address) {
        if (address instanceof Inet4Address) {
            return Ints.fromByteArray(address.getAddress());
        }
        return address.isAnyLocalAddress() ? ANY : address.isLoopbackAddress() ? LOOPBACK : UNROUTABLE;
    }

    static InetSocketAddress socketAddress(int address, int port) {
        return new InetSocketAddress(InetAddresses.fromInteger(address), port);
    }

    private static boolean isPlaceholder(InetSocketAddress address, int block) {
        int value = toInt(address.getAddress());
        return value >>> 24 == block && value == placeholderIn(block, address.getHostString());
    }

    private static int placeholderIn(int block, String host) {
        return (block << 24) | (host.hashCode() & 0xffffff);
    }

    private static InetAddress named(String host, int address) throws UnknownHostException {
        return InetAddress.getByAddress(host, Ints.toByteArray(address));
    }
}
