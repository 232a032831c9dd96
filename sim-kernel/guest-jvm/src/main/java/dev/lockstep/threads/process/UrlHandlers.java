package dev.lockstep.threads.process;

import com.google.common.base.Splitter;
import dev.lockstep.threads.http.Urls;
import dev.lockstep.threads.jdk.SystemProperties;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLStreamHandler;
import java.net.URLStreamHandlerFactory;
import java.net.spi.URLStreamHandlerProvider;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The URL handlers that a guest has installed, through a factory, a service provider or {@code java.protocol.handler.pkgs}. */
public final class UrlHandlers {
    private static final Pattern PROTOCOL =
            Pattern.compile("\\s*(?:url:)?([a-z][a-z0-9+.-]*):", Pattern.CASE_INSENSITIVE);

    /** The JDK lets no guest replace the handlers of these protocols. */
    private static final Set<String> RESERVED = Set.of("file", "jrt");

    /** The protocols for which the class path is not searched for a provider. */
    private static final Set<String> COMMON = Set.of("http", "https", "jar");

    private final Map<String, Optional<URLStreamHandler>> byProtocol = new HashMap<>();
    private @Nullable URLStreamHandlerFactory factory;

    private UrlHandlers() {}

    @Replaces(URL.class)
    public static void setURLStreamHandlerFactory(@Nullable URLStreamHandlerFactory factory) {
        UrlHandlers own = current();
        if (own.factory != null) {
            throw new Error("factory already defined");
        }
        own.factory = factory;
        own.byProtocol.clear();
    }

    /** Returns the guest's handler for {@code new URL(context, text)}, or null to let the JDK choose. */
    public static @Nullable URLStreamHandler forText(@Nullable URL context, @Nullable String text) {
        Matcher protocol = PROTOCOL.matcher(String.valueOf(text));
        return protocol.lookingAt()
                        && (context == null || !context.getProtocol().equalsIgnoreCase(protocol.group(1)))
                ? forProtocol(protocol.group(1))
                : null;
    }

    /** Returns the guest's handler for a protocol, or null to let the JDK choose. */
    public static @Nullable URLStreamHandler forProtocol(String name) {
        String protocol = name.toLowerCase(Locale.ROOT);
        if (RESERVED.contains(protocol)) {
            return null;
        }
        UrlHandlers own = current();
        Optional<URLStreamHandler> handler = own.byProtocol.getOrDefault(protocol, Optional.empty());
        if (!own.byProtocol.containsKey(protocol)) {
            handler = Optional.ofNullable(own.factory)
                    .map(factory -> factory.createURLStreamHandler(protocol))
                    .or(() -> ofProvider(protocol))
                    .or(() -> inPackages(protocol));
            if (handler.isPresent() || COMMON.contains(protocol)) {
                own.byProtocol.put(protocol, handler);
            }
        }
        return handler.orElse(null);
    }

    @Replaces(URI.class)
    @SuppressWarnings("deprecation") // URL.of refuses a handler for file: and jrt:
    public static URL toURL(URI uri) throws IOException {
        URLStreamHandler handler = uri.isAbsolute() ? forProtocol(uri.getScheme()) : null;
        return Urls.resolved(handler == null ? uri.toURL() : new URL(null, uri.toString(), handler));
    }

    private static Optional<URLStreamHandler> ofProvider(String protocol) {
        return COMMON.contains(protocol)
                ? Optional.empty()
                : ServiceLoader.load(
                                URLStreamHandlerProvider.class,
                                Incarnation.current().loader())
                        .stream()
                        .map(provider -> provider.get().createURLStreamHandler(protocol))
                        .filter(Objects::nonNull)
                        .findFirst();
    }

    private static Optional<URLStreamHandler> inPackages(String protocol) {
        String packages = Objects.toString(SystemProperties.getProperty("java.protocol.handler.pkgs"), "");
        return Splitter.on('|').trimResults().omitEmptyStrings().splitToList(packages).stream()
                .flatMap(prefix ->
                        Plugins.createIfPresent(prefix + "." + protocol + ".Handler", URLStreamHandler.class).stream())
                .findFirst();
    }

    private static UrlHandlers current() {
        return Incarnation.current().service(UrlHandlers.class, UrlHandlers::new);
    }
}
