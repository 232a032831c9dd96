package dev.lockstep.threads.net;

import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.Incarnation;
import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rejects the connections that JDK code opens for a guest, as when an XML parser fetches a schema. That code is not
 * rewritten, but it asks the JVM's proxy selector before it connects a {@code Socket} or a URL. All other threads get the
 * answers of the previous selector.
 */
final class JdkConnectionGuard extends ProxySelector {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final List<Proxy> DIRECT = List.of(Proxy.NO_PROXY);

    private final @Nullable ProxySelector previous;

    private JdkConnectionGuard(@Nullable ProxySelector previous) {
        this.previous = previous;
    }

    /** Wraps the JVM's selector, unless that is already a guard, and its resolver. */
    static synchronized void install() {
        JdkLookupGuard.install();
        ProxySelector current = getDefault();
        if (!(current instanceof JdkConnectionGuard)) {
            setDefault(new JdkConnectionGuard(current));
        }
    }

    @Override
    public List<Proxy> select(URI uri) {
        if (!GuestRuntime.isGuestThread()) {
            return previous == null ? DIRECT : previous.select(uri);
        }
        if (STACK.getCallerClass().getClassLoader() == null) {
            throw Incarnation.current()
                    .reject("it opens a real connection to " + uri + " through the JDK"
                            + " [remedy: give the JDK a stream with the content instead of its URL]");
        }
        // the guest asks by itself, and the simulated network has no proxy
        return DIRECT;
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {
        if (previous != null && !GuestRuntime.isGuestThread()) {
            previous.connectFailed(uri, address, failure);
        }
    }
}
