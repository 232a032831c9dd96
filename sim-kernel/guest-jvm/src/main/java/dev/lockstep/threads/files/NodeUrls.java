package dev.lockstep.threads.files;

import dev.lockstep.threads.scheduler.Incarnation;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLDecoder;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Makes {@code file:} and {@code jar:} URLs open the node's files, even if JDK code opens them. Each such URL of a guest has a handler of this
 * class.
 */
public final class NodeUrls {
    private static final String OPAQUE = "resource";

    private NodeUrls() {}

    /** Gives a {@code file:} or {@code jar:} URL that a guest has created the node's handler, unless it has one of the guest's. */
    public static void bind(URL url) {
        if (isOfFile(url) && !hasGuestHandler(url)) {
            FileUrlHandler.bind(url);
        }
    }

    /** Returns whether {@link #open} is responsible for a URL. */
    public static boolean opens(URL url) {
        return isOfFile(url) || hasGuestHandler(url);
    }

    /** Implements {@link URL#openConnection}. */
    public static URLConnection open(URL url) throws IOException {
        return hasGuestHandler(url) ? url.openConnection() : connectionTo(url);
    }

    /** Makes the URLs that the JDK's XML classes create for a guest open the node's files. It changes nothing for other callers. */
    public static void coverXml() {
        FileUrlHandler.install();
    }

    static URLConnection connectionTo(URL url) throws IOException {
        return url.getProtocol().equals("jar") ? new NodeJarConnection(url) : new NodeFileConnection(url, pathOf(url));
    }

    /** Returns the path that a {@code file:} URL names. */
    static String pathOf(URL url) {
        String host = Objects.requireNonNullElse(url.getHost(), "");
        if (!url.getProtocol().equals("file") || !(host.isEmpty() || host.equalsIgnoreCase("localhost"))) {
            throw Incarnation.current()
                    .reject("it opens a file on another host (java.net.URL.openConnection of " + url
                            + "); put the file on the node's disk or on the class path");
        }
        return decode(url.getPath());
    }

    /** Returns a {@code file:} or {@code jar:} URL of the node. */
    @SuppressWarnings("deprecation") // unlike URI, the constructor accepts every file name
    static URL parse(String text) {
        try {
            URL url = new URL(text);
            FileUrlHandler.bind(url);
            return url;
        } catch (MalformedURLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a URL that hides the location of a resource which is in no known jar or directory. */
    @SuppressWarnings("deprecation") // URL.of would take a name that begins with a slash for a host
    static URL opaque(String name, URL real) {
        try {
            return new URL(OPAQUE, "", -1, encode("/" + name), new URLStreamHandler() {
                @Override
                protected URLConnection openConnection(URL url) throws IOException {
                    if (!decode(url.getPath()).equals("/" + name)) {
                        throw new FileNotFoundException(url.toString());
                    }
                    return new URLConnection(url) {
                        @Override
                        public void connect() {}

                        @Override
                        public InputStream getInputStream() throws IOException {
                            return real.openStream();
                        }
                    };
                }
            });
        } catch (MalformedURLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Quotes an absolute path. */
    static String encode(String path) {
        try {
            return new URI("file", null, path, null).toASCIIString().substring("file:".length());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Unquotes the path of a URL. */
    public static String decode(String path) {
        // a plus sign stands for a space only in a query, and some URLs have a bare percent sign
        return path.indexOf('%') < 0
                ? path
                : URLDecoder.decode(
                        path.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private static boolean isOfFile(URL url) {
        return url.getProtocol().equals("file") || url.getProtocol().equals("jar");
    }

    private static boolean hasGuestHandler(URL url) {
        Class<?> handler = FileUrlHandler.handlerOf(url).getClass();
        return handler != FileUrlHandler.class && !handler.getModule().isNamed();
    }
}
