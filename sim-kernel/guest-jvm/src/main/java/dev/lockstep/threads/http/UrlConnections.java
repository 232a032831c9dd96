package dev.lockstep.threads.http;

import com.google.common.base.Throwables;
import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URL;
import java.net.URLConnection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Opens HTTP URLs with the copies of the JDK's handlers. */
public final class UrlConnections {
    /** The substitute classes of this package. Their nested classes are scanned too. */
    public static final List<Class<?>> SUBSTITUTES =
            List.of(Urls.class, UrlConnections.class, UrlDefaults.class, HttpInternals.class);

    private UrlConnections() {}

    /** Returns whether {@link #open} can open the URL. */
    public static boolean canOpen(URL url) {
        return (url.getProtocol().equals("http") || url.getProtocol().equals("https"));
    }

    /** Returns an unconnected connection. Without a proxy, it asks the default selector for one. */
    public static URLConnection open(URL url, @Nullable Proxy proxy) throws IOException {
        try {
            Class<?> handler = Class.forName(
                    CallSites.COPY_PREFIX + "sun.net.www.protocol." + url.getProtocol() + ".Handler",
                    true,
                    Incarnation.current().loader());
            Method open = handler.getDeclaredMethod("openConnection", URL.class, Proxy.class);
            open.setAccessible(true);
            return (URLConnection) open.invoke(handler.getConstructor().newInstance(), url, proxy);
        } catch (InvocationTargetException e) {
            Throwables.throwIfInstanceOf(e.getTargetException(), IOException.class);
            Throwables.throwIfUnchecked(e.getTargetException());
            throw new IllegalStateException(e);
        } catch (ReflectiveOperationException e) {
            throw Incarnation.current().reject("this JDK has an unknown handler of HTTP URLs (" + e + ")");
        }
    }

    /** A {@link URLConnection} that starts with the incarnation's defaults. */
    @Replaces(URLConnection.class)
    @SuppressWarnings("this-escape") // the argument only selects the overload
    public abstract static class GuestUrlConnection extends URLConnection {
        protected GuestUrlConnection(@Nullable URL url) {
            super(url);
            useCaches = url == null
                    ? UrlDefaults.getDefaultUseCaches(this)
                    : UrlDefaults.getDefaultUseCaches(url.getProtocol());
            allowUserInteraction = UrlDefaults.getDefaultAllowUserInteraction();
        }
    }

    /** An {@link HttpURLConnection} that starts with the incarnation's defaults. */
    @Replaces(HttpURLConnection.class)
    @SuppressWarnings("this-escape") // the argument only selects the overload
    public abstract static class GuestHttpUrlConnection extends HttpURLConnection {
        protected GuestHttpUrlConnection(@Nullable URL url) {
            super(url);
            useCaches = url == null
                    ? UrlDefaults.getDefaultUseCaches(this)
                    : UrlDefaults.getDefaultUseCaches(url.getProtocol());
            allowUserInteraction = UrlDefaults.getDefaultAllowUserInteraction();
            instanceFollowRedirects = UrlDefaults.getFollowRedirects();
        }
    }
}
