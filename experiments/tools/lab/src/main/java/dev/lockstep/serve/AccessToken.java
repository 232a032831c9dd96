package dev.lockstep.serve;

import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import com.sun.net.httpserver.HttpExchange;
import dev.lockstep.data.InvalidInputException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The secret that every request must have, because every account of a machine can reach its loopback ports.
 *
 * <p>It is never a cookie: a browser sends those to all ports of a host, and so to the servers of other accounts. The page keeps it in the
 * storage of its tab, which belongs to one port.
 */
final class AccessToken {
    static final String VARIABLE = "LOCKSTEP_SERVE_TOKEN";

    private static final int UNAUTHORIZED = 401;
    private static final int RANDOM_BYTES = 24;
    private static final String PARAMETER = "token=";
    private static final String ADVICE =
            "the token is missing or wrong. Open the URL that lockstep serve printed. A script or scraper"
                    + " sends its token in the header 'Authorization: Bearer TOKEN', or as ?token=TOKEN. To keep one token across restarts, set "
                    + VARIABLE;

    /** Repeats a link with the token of the tab, so that no report has to contain it. */
    private static final String RETRY = "const url = new URL(location), token = sessionStorage.getItem('token');"
            + " if (token && !url.searchParams.has('token')) { url.searchParams.set('token', token); location.replace(url); }";

    private final String secret;

    /** Creates the given token, or a random one. */
    AccessToken(@Nullable String chosen) {
        if (chosen != null && !chosen.matches("[A-Za-z0-9_-]{32,}")) {
            throw new InvalidInputException(
                    VARIABLE + " must have at least 32 characters, and only letters, digits, dashes and underscores");
        }
        secret = chosen == null ? random() : chosen;
    }

    private static String random() {
        byte[] bytes = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    String secret() {
        return secret;
    }

    /** Returns whether a request has the token in its query or its {@code Authorization} header. */
    boolean isIn(HttpExchange exchange) {
        Stream<String> inQuery =
                Splitter.on('&')
                        .splitToList(Objects.requireNonNullElse(
                                exchange.getRequestURI().getRawQuery(), ""))
                        .stream()
                        .filter(part -> part.startsWith(PARAMETER))
                        .map(part -> part.substring(PARAMETER.length()));
        Stream<String> inHeader = exchange.getRequestHeaders().getOrDefault("Authorization", List.of()).stream()
                .map(header -> header.strip().replaceFirst("(?i)^(Bearer|token) +", ""));
        // this comparison takes the same time wherever the first difference is
        return Stream.concat(inQuery, inHeader).anyMatch(given -> MessageDigest.isEqual(bytes(given), bytes(secret)));
    }

    /** Returns the answer to a request without the token, which is the same for every path. */
    static Response refusal(HttpExchange exchange) {
        exchange.getResponseHeaders().set("WWW-Authenticate", "Bearer");
        if (!String.valueOf(exchange.getRequestHeaders().getFirst("Accept")).contains("text/html")) {
            return Response.error(UNAUTHORIZED, ADVICE);
        }
        String html = "<!DOCTYPE html><html lang=en><title>Lockstep</title><link rel=icon href=data:,><p>Refused: "
                + ADVICE + ".<script>" + RETRY + "</script>";
        String hash = Base64.getEncoder()
                .encodeToString(Hashing.sha256().hashBytes(bytes(RETRY)).asBytes());
        String policy = "default-src 'none'; img-src data:; script-src 'sha256-" + hash + "'; frame-ancestors 'none'";
        return new Response(UNAUTHORIZED, "text/html; charset=utf-8", bytes(html), policy);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
