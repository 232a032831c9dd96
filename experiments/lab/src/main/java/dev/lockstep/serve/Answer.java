package dev.lockstep.serve;

import dev.lockstep.data.LockstepMapper;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * What a request gets.
 *
 * @param status of HTTP
 * @param type media type
 * @param body the bytes
 * @param policy what the page may load; the strictest for what is no page
 */
record Answer(int status, String type, byte[] body, String policy) {

    private static final String NOTHING = "default-src 'none'; frame-ancestors 'none'";

    static Answer json(Object value) {
        return json(200, value);
    }

    static Answer json(int status, Object value) {
        return new Answer(
                status, "application/json", bytes(LockstepMapper.json().write(value)), NOTHING);
    }

    /** Something that the one who asked can mend. */
    static Answer refusal(int status, String message) {
        return json(status, Map.of("error", message));
    }

    static Answer text(String type, String text) {
        return new Answer(200, type, bytes(text), NOTHING);
    }

    static Answer page(String html, String policy) {
        return new Answer(200, "text/html; charset=utf-8", bytes(html), policy);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
