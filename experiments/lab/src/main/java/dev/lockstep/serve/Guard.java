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
 * Turns away what other web pages make a browser send. A page of another site reaches a local server by a name that it has
 * pointed here, which the header {@code Host} gives away (DNS rebinding), or sends a form across, which {@code Origin} does.
 *
 * @param name the address that the server was asked to listen at
 */
record Guard(String name) {

    /** A scenario with a long trace is some hundred kilobytes. */
    static final int MOST_BYTES = 4 << 20;

    private static final long MOST_DISCARDED_BYTES = 1L << 28;

    /** Throws unless the request comes from a page of this server, or from no page. */
    void check(HttpExchange exchange) {
        Headers headers = exchange.getRequestHeaders();
        String host = headers.getFirst("Host");
        if (!isOurs(host)) {
            throw new Refusal(421, "Host=" + host + " must be localhost, an IP address, or " + name);
        }
        String method = exchange.getRequestMethod();
        if (method.equals("GET") || method.equals("HEAD")) {
            return;
        }
        String origin = headers.getFirst("Origin");
        if (origin != null && !origin.equals("http://" + host)) {
            throw new Refusal(403, "Origin=" + origin + " must be http://" + host);
        }
        String type = headers.getFirst("Content-Type");
        if (type == null || !type.startsWith("application/json")) {
            // a form of another site cannot have this type without asking first
            throw new Refusal(415, "Content-Type=" + type + " must be application/json");
        }
    }

    /** No foreign page can be reached by an address of ours in figures, so only names are dangerous. */
    private boolean isOurs(@Nullable String host) {
        if (host == null) {
            return false;
        }
        try {
            String asked = HostAndPort.fromString(host).getHost();
            return asked.equalsIgnoreCase("localhost")
                    || asked.equalsIgnoreCase(name)
                    || InetAddresses.isInetAddress(asked);
        } catch (IllegalArgumentException noHost) {
            return false;
        }
    }

    /** The body of a request, unless it is larger than anything that makes sense. */
    static String body(HttpExchange exchange) throws IOException {
        try (InputStream stream = exchange.getRequestBody()) {
            byte[] bytes = stream.readNBytes(MOST_BYTES + 1);
            if (bytes.length > MOST_BYTES) {
                // who is still sending when the connection closes never reads why
                ByteStreams.exhaust(ByteStreams.limit(stream, MOST_DISCARDED_BYTES));
                throw new Refusal(413, "the body must have at most " + MOST_BYTES + " bytes");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }
}
