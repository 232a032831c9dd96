package dev.lockstep.threads.net;

import com.google.common.net.InetAddresses;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces {@link NetworkInterface}, which is final and has no public constructor. A host has the interfaces
 * {@code eth0} and {@code lo}; any other node has none.
 */
@Replaces(NetworkInterface.class)
@SuppressWarnings("JdkObsolete") // the JDK's signatures
public final class GuestNetworkInterface {
    private final int address;

    private GuestNetworkInterface(int address) {
        this.address = address;
    }

    public static Stream<GuestNetworkInterface> networkInterfaces() {
        int node = Incarnation.current().node();
        return node >= 0 && node < Hosts.count()
                ? Stream.of(Hosts.addressOf(node), Hosts.LOOPBACK).map(GuestNetworkInterface::new)
                : Stream.empty();
    }

    public static Enumeration<GuestNetworkInterface> getNetworkInterfaces() {
        return Collections.enumeration(networkInterfaces().toList());
    }

    public static @Nullable GuestNetworkInterface getByName(String name) {
        return find(candidate -> name.equals(candidate.getName()));
    }

    public static @Nullable GuestNetworkInterface getByIndex(int index) {
        return find(candidate -> candidate.getIndex() == index);
    }

    public static @Nullable GuestNetworkInterface getByInetAddress(InetAddress address) {
        return find(candidate -> candidate.inetAddresses().anyMatch(address::equals));
    }

    private static @Nullable GuestNetworkInterface find(Predicate<GuestNetworkInterface> condition) {
        return networkInterfaces().filter(condition).findFirst().orElse(null);
    }

    public String getName() {
        return isLoopback() ? "lo" : "eth0";
    }

    public String getDisplayName() {
        return getName();
    }

    public int getIndex() {
        return isLoopback() ? 1 : 2;
    }

    public int getMTU() {
        return isLoopback() ? 65_536 : 1500;
    }

    public boolean isLoopback() {
        return Hosts.isLoopback(address);
    }

    public boolean isUp() {
        return true;
    }

    public boolean isVirtual() {
        return false;
    }

    public boolean isPointToPoint() {
        return false;
    }

    public boolean supportsMulticast() {
        return !isLoopback();
    }

    public byte @Nullable [] getHardwareAddress() {
        return isLoopback() ? null : new byte[] {2, 0, 0, 1, (byte) (address >> 8), (byte) address};
    }

    public Stream<InetAddress> inetAddresses() {
        return Stream.of(InetAddresses.fromInteger(address));
    }

    public Enumeration<InetAddress> getInetAddresses() {
        return Collections.enumeration(inetAddresses().toList());
    }

    public List<Address> getInterfaceAddresses() {
        return List.of(new Address(address));
    }

    public @Nullable GuestNetworkInterface getParent() {
        return null;
    }

    public Stream<GuestNetworkInterface> subInterfaces() {
        return Stream.empty();
    }

    public Enumeration<GuestNetworkInterface> getSubInterfaces() {
        return Collections.emptyEnumeration();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GuestNetworkInterface that && address == that.address;
    }

    @Override
    public int hashCode() {
        return address;
    }

    @Override
    public String toString() {
        return "name:" + getName() + " (" + getName() + ")";
    }

    /** Replaces {@link InterfaceAddress}. */
    @Replaces(InterfaceAddress.class)
    public record Address(int value) {
        public InetAddress getAddress() {
            return InetAddresses.fromInteger(value);
        }

        public @Nullable InetAddress getBroadcast() {
            return Hosts.isLoopback(value) ? null : InetAddresses.fromInteger(value | 0xffff);
        }

        public short getNetworkPrefixLength() {
            return (short) (Hosts.isLoopback(value) ? 8 : 16);
        }
    }
}
