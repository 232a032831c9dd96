package dev.lockstep.threads.http;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.net.HttpURLConnection;
import java.net.ResponseCache;
import java.net.URLConnection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The defaults of an incarnation's URL connections. */
public final class UrlDefaults {
    private final Map<String, Boolean> usesCachesByProtocol = new HashMap<>();
    private boolean usesCaches = true;
    private boolean allowsUserInteraction;
    private boolean followsRedirects = true;
    private @Nullable ResponseCache cache;

    private UrlDefaults() {}

    @Replaces(HttpURLConnection.class)
    public static boolean getFollowRedirects() {
        return current().followsRedirects;
    }

    @Replaces(HttpURLConnection.class)
    public static void setFollowRedirects(boolean follows) {
        current().followsRedirects = follows;
    }

    @Replaces(URLConnection.class)
    public static boolean getDefaultAllowUserInteraction() {
        return current().allowsUserInteraction;
    }

    @Replaces(URLConnection.class)
    public static void setDefaultAllowUserInteraction(boolean allows) {
        current().allowsUserInteraction = allows;
    }

    @Replaces(URLConnection.class)
    public static boolean getDefaultUseCaches(URLConnection connection) {
        return current().usesCaches;
    }

    @Replaces(URLConnection.class)
    public static void setDefaultUseCaches(URLConnection connection, boolean uses) {
        current().usesCaches = uses;
    }

    @Replaces(URLConnection.class)
    public static boolean getDefaultUseCaches(String protocol) {
        return current().usesCachesByProtocol.getOrDefault(protocol.toLowerCase(Locale.ROOT), current().usesCaches);
    }

    @Replaces(URLConnection.class)
    public static void setDefaultUseCaches(String protocol, boolean uses) {
        current().usesCachesByProtocol.put(protocol.toLowerCase(Locale.ROOT), uses);
    }

    @Replaces(ResponseCache.class)
    public static @Nullable ResponseCache getDefault() {
        return current().cache;
    }

    @Replaces(ResponseCache.class)
    public static void setDefault(@Nullable ResponseCache cache) {
        current().cache = cache;
    }

    private static UrlDefaults current() {
        return Incarnation.current().service(UrlDefaults.class, UrlDefaults::new);
    }
}
