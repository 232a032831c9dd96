package dev.lockstep.serve;

import dev.lockstep.data.LockstepMapper;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * An HTTP response.
 *
 * @param status the status code
 * @param type the media type
 * @param body the response body
 * @param policy the Content-Security-Policy, which allows nothing unless the response is a page
 */
record Response(int status, String type, byte[] body, String policy) {

    private static final String NOTHING = "default-src 'none'; frame-ancestors 'none'";

    static Response json(Object value) {
        return json(200, value);
    }

    static Response json(int status, Object value) {
        return new Response(
                status, "application/json", bytes(LockstepMapper.json().write(value)), NOTHING);
    }

    /** Returns an error response with a JSON body. */
    static Response error(int status, String message) {
        return json(status, Map.of("error", message));
    }

    static Response text(String type, String text) {
        return new Response(200, type, bytes(text), NOTHING);
    }

    static Response page(int status, String html, String policy) {
        return new Response(status, "text/html; charset=utf-8", bytes(html), policy);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
