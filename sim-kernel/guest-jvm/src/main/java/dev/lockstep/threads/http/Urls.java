package dev.lockstep.threads.http;

import com.google.common.base.Suppliers;
import dev.lockstep.threads.files.NodeUrls;
import dev.lockstep.threads.net.HostNames;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Privileged;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.VarHandle;
import java.net.Proxy;
import java.net.URL;
import java.net.URLConnection;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * Restricts the URLs that a guest may open to class path resources and the node's files. A file URL with a host is
 * excluded, because the JDK would fetch it by FTP.
 */
public final class Urls {
    private static final Supplier<VarHandle> HOST_ADDRESS =
            Suppliers.memoize(() -> Privileged.field(URL.class, "hostAddress"));

    private Urls() {}

    /**
     * Caches the simulated address of its host in a new URL, whose {@code equals} and {@code hashCode} would otherwise
     * query the machine's name service.
     */
    public static URL resolved(URL url) throws UnknownHostException {
        NodeUrls.bind(url);
        String host = url.getHost();
        if (host != null && !host.isEmpty()) {
            HOST_ADDRESS.get().set(url, HostNames.resolve(host.toLowerCase(Locale.ROOT)));
        }
        return url;
    }

    @Replaces(URL.class)
    public static URLConnection openConnection(URL url) throws IOException {
        if (NodeUrls.opens(url)) {
            return NodeUrls.open(url);
        }
        if (UrlConnections.canOpen(url)) {
            return UrlConnections.open(url, null);
        }
        if (!url.toString().startsWith("jrt:/")) {
            throw Incarnation.current().reject("it opens a socket (java.net.URL.openConnection)");
        }
        return url.openConnection();
    }

    @Replaces(URL.class)
    public static URLConnection openConnection(URL url, Proxy proxy) throws IOException {
        return UrlConnections.canOpen(url) && !NodeUrls.opens(url)
                ? UrlConnections.open(url, proxy)
                : openConnection(url);
    }

    @Replaces(URL.class)
    public static InputStream openStream(URL url) throws IOException {
        return openConnection(url).getInputStream();
    }
}
