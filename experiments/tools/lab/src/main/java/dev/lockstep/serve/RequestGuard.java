package dev.lockstep.serve;

import com.google.common.io.ByteStreams;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Rejects requests that other websites make a browser send. The {@code Host} header reveals DNS rebinding, and the
 * {@code Origin} header reveals cross-site request forgery.
 *
 * @param name the address that the server was configured to listen on
 */
record RequestGuard(String name) {

    /** A scenario with a long trace takes a few hundred kilobytes. */
    static final int MAX_BYTES = 4 << 20;

    private static final long MAX_DISCARDED_BYTES = 1L << 28;

    /** Throws unless the request comes from one of this server's pages or from a client that is not a browser. */
    void check(HttpExchange exchange) {
        Headers headers = exchange.getRequestHeaders();
        String host = headers.getFirst("Host");
        if (!isTrusted(host)) {
            throw new HttpStatusException(421, "Host=" + host + " must be localhost, an IP address, or " + name);
        }
        String method = exchange.getRequestMethod();
        if (method.equals("GET") || method.equals("HEAD")) {
            return;
        }
        String origin = headers.getFirst("Origin");
        if (origin != null && !origin.equals("http://" + host)) {
            throw new HttpStatusException(403, "Origin=" + origin + " must be http://" + host);
        }
        String type = headers.getFirst("Content-Type");
        if (type == null || !type.startsWith("application/json")) {
            // a cross-site request cannot use this content type without a CORS preflight
            throw new HttpStatusException(415, "Content-Type=" + type + " must be application/json");
        }
    }

    /** Returns whether the {@code Host} header is trusted. IP literals are safe, because only names can be rebound. */
    private boolean isTrusted(@Nullable String host) {
        if (host == null) {
            return false;
        }
        try {
            String requested = HostAndPort.fromString(host).getHost();
            return requested.equalsIgnoreCase("localhost")
                    || requested.equalsIgnoreCase(name)
                    || InetAddresses.isInetAddress(requested);
        } catch (IllegalArgumentException noHost) {
            return false;
        }
    }

    /** Reads the request body, and rejects it if it is too large. */
    static String body(HttpExchange exchange) throws IOException {
        try (InputStream stream = exchange.getRequestBody()) {
            byte[] bytes = stream.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                // drain the body: a client that is still sending when the connection closes never sees the error
                ByteStreams.exhaust(ByteStreams.limit(stream, MAX_DISCARDED_BYTES));
                throw new HttpStatusException(413, "the body must have at most " + MAX_BYTES + " bytes");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }
}
