package dev.lockstep.threads.net;

import com.google.common.base.Suppliers;
import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Privileged;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps the lookups that JDK code makes for a guest from the machine's name service, as when a deserialized URL is
 * compared. It wraps the JVM's resolver, which still serves all other threads.
 *
 * <p>It also turns off the JVM's cache of names, which would answer a guest with what another thread has looked up. The
 * names of the local host and of an address are unknown, which their callers expect.
 */
final class JdkLookupGuard implements InetAddressResolver {
    private static final Supplier<JdkLookupGuard> INSTALLED = Suppliers.memoize(JdkLookupGuard::create);

    private final InetAddressResolver previous;

    private JdkLookupGuard(InetAddressResolver previous) {
        this.previous = previous;
    }

    /** Wraps the JVM's resolver, on the first call. */
    static void install() {
        var _ = INSTALLED.get();
    }

    private static JdkLookupGuard create() {
        try {
            return wrapResolver();
        } catch (Throwable e) {
            throw new IllegalStateException("the resolver of this JDK cannot be guarded", e);
        }
    }

    private static JdkLookupGuard wrapResolver() throws Throwable {
        JdkLookupGuard guard = new JdkLookupGuard((InetAddressResolver) Privileged.LOOKUP
                .unreflect(InetAddress.class.getDeclaredMethod("resolver"))
                .invoke());
        Privileged.field(InetAddress.class, "resolver").setVolatile(guard);
        disableCache();
        return guard;
    }

    private static void disableCache() throws ClassNotFoundException {
        Class<?> policy = Class.forName("sun.net.InetAddressCachePolicy");
        Privileged.field(policy, "cachePolicy").setVolatile(0);
        Privileged.field(policy, "negativeCachePolicy").setVolatile(0);
        ((Map<?, ?>) Privileged.field(InetAddress.class, "cache").get()).clear();
    }

    @Override
    public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
        if (!GuestRuntime.isGuestThread()) {
            return previous.lookupByName(host, policy);
        }
        if (!isForLocalHost()) {
            throw Incarnation.current()
                    .reject("it looks up the name " + host + " on the machine through the JDK"
                            + " [remedy: give an IP address, or one from InetAddress.getByName]");
        }
        throw unknown();
    }

    @Override
    public String lookupByAddress(byte[] address) throws UnknownHostException {
        if (GuestRuntime.isGuestThread()) {
            throw unknown();
        }
        return previous.lookupByAddress(address);
    }

    private static UnknownHostException unknown() {
        return new UnknownHostException("a simulated node cannot use the machine's name service");
    }

    private static boolean isForLocalHost() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("getLocalHost")
                        && frame.getClassName().equals(InetAddress.class.getName())));
    }
}
