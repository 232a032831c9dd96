package dev.lockstep.threads.process;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.net.Authenticator;
import java.net.ContentHandlerFactory;
import java.net.CookieHandler;
import java.net.FileNameMap;
import java.net.InetAddress;
import java.net.PasswordAuthentication;
import java.net.ProxySelector;
import java.net.SocketException;
import java.net.URL;
import java.net.URLConnection;
import java.rmi.server.RMIFailureHandler;
import java.rmi.server.RMISocketFactory;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The defaults of {@code java.net} and {@code java.rmi} that a guest has set, except those that its URL connections start with. */
public final class NetworkDefaults {
    private @Nullable ProxySelector proxySelector;
    private boolean hasProxySelector;
    private @Nullable Authenticator authenticator;
    private @Nullable CookieHandler cookieHandler;
    private @Nullable FileNameMap fileNameMap;
    private @Nullable ContentHandlerFactory contentHandlerFactory;
    private @Nullable RMISocketFactory rmiSocketFactory;
    private @Nullable RMIFailureHandler rmiFailureHandler;

    private NetworkDefaults() {}

    @Replaces(URLConnection.class)
    public static void setFileNameMap(@Nullable FileNameMap map) {
        current().fileNameMap = map;
    }

    @Replaces(URLConnection.class)
    public static FileNameMap getFileNameMap() {
        return Objects.requireNonNullElseGet(current().fileNameMap, URLConnection::getFileNameMap);
    }

    @Replaces(URLConnection.class)
    public static @Nullable String guessContentTypeFromName(String name) {
        return getFileNameMap().getContentTypeFor(name);
    }

    @Replaces(URLConnection.class)
    public static void setContentHandlerFactory(@Nullable ContentHandlerFactory factory) {
        if (current().contentHandlerFactory != null) {
            throw new Error("factory already defined");
        }
        current().contentHandlerFactory = factory;
    }

    @Replaces(RMISocketFactory.class)
    public static void setSocketFactory(@Nullable RMISocketFactory factory) throws SocketException {
        if (current().rmiSocketFactory != null) {
            throw new SocketException("factory already defined");
        }
        current().rmiSocketFactory = factory;
    }

    @Replaces(RMISocketFactory.class)
    public static @Nullable RMISocketFactory getSocketFactory() {
        return current().rmiSocketFactory;
    }

    @Replaces(RMISocketFactory.class)
    public static void setFailureHandler(@Nullable RMIFailureHandler handler) {
        current().rmiFailureHandler = handler;
    }

    @Replaces(RMISocketFactory.class)
    public static @Nullable RMIFailureHandler getFailureHandler() {
        return current().rmiFailureHandler;
    }

    private static NetworkDefaults current() {
        return Incarnation.current().service(NetworkDefaults.class, NetworkDefaults::new);
    }

    /** The default proxy selector, which at first follows the guest's system properties. */
    public static final class Proxies {
        private Proxies() {}

        @Replaces(ProxySelector.class)
        public static void setDefault(@Nullable ProxySelector selector) {
            current().proxySelector = selector;
            current().hasProxySelector = true;
        }

        @Replaces(ProxySelector.class)
        public static @Nullable ProxySelector getDefault() {
            if (!current().hasProxySelector) {
                setDefault(Plugins.createCopy("sun.net.spi.DefaultProxySelector", ProxySelector.class));
            }
            return current().proxySelector;
        }
    }

    /** The default cookie handler. */
    public static final class Cookies {
        private Cookies() {}

        @Replaces(CookieHandler.class)
        public static void setDefault(@Nullable CookieHandler handler) {
            current().cookieHandler = handler;
        }

        @Replaces(CookieHandler.class)
        public static @Nullable CookieHandler getDefault() {
            return current().cookieHandler;
        }
    }

    /** The default authenticator. */
    public static final class Passwords {
        private Passwords() {}

        @Replaces(Authenticator.class)
        public static void setDefault(@Nullable Authenticator authenticator) {
            current().authenticator = authenticator;
        }

        @Replaces(Authenticator.class)
        public static @Nullable Authenticator getDefault() {
            return current().authenticator;
        }

        @Replaces(Authenticator.class)
        public static @Nullable PasswordAuthentication requestPasswordAuthentication(
                @Nullable InetAddress address, int port, String protocol, String prompt, String scheme) {
            return requestPasswordAuthentication(null, address, port, protocol, prompt, scheme);
        }

        @Replaces(Authenticator.class)
        public static @Nullable PasswordAuthentication requestPasswordAuthentication(
                @Nullable String host,
                @Nullable InetAddress address,
                int port,
                String protocol,
                String prompt,
                String scheme) {
            return requestPasswordAuthentication(
                    host, address, port, protocol, prompt, scheme, null, Authenticator.RequestorType.SERVER);
        }

        @Replaces(Authenticator.class)
        public static @Nullable PasswordAuthentication requestPasswordAuthentication(
                @Nullable String host,
                @Nullable InetAddress address,
                int port,
                String protocol,
                String prompt,
                String scheme,
                @Nullable URL url,
                Authenticator.RequestorType requestor) {
            return requestPasswordAuthentication(null, host, address, port, protocol, prompt, scheme, url, requestor);
        }

        @Replaces(Authenticator.class)
        public static @Nullable PasswordAuthentication requestPasswordAuthentication(
                @Nullable Authenticator given,
                @Nullable String host,
                @Nullable InetAddress address,
                int port,
                String protocol,
                String prompt,
                String scheme,
                @Nullable URL url,
                Authenticator.RequestorType requestor) {
            Authenticator asked = given == null ? getDefault() : given;
            return asked == null
                    ? null
                    : asked.requestPasswordAuthenticationInstance(
                            host, address, port, protocol, prompt, scheme, url, requestor);
        }
    }
}
