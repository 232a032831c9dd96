package dev.lockstep.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Shortens the {@code toString()} of messages and events for one golden trace. */
final class TraceFormat {

    /** An authenticator is always the last field, and its content does not help a reader. */
    private static final Pattern AUTHENTICATOR = Pattern.compile(", authenticator=[^\\[\\]]*(\\[[^\\]]*\\])?");

    /** Digests, hashes and nonces: 64 arbitrary bits, of which only equality matters. */
    private static final Pattern HASH = Pattern.compile("-?\\d{13,}");

    private static final Pattern VALUE = Pattern.compile("Value\\[text=(\\w*), sizeBytes=\\d+\\]");

    /** {@link Object#toString()}, whose identity hash differs between runs. */
    private static final Pattern IDENTITY = Pattern.compile("(?:\\w+\\.)+(\\w+)@\\p{XDigit}+");

    private static final Pattern OUTER_BRACKETS = Pattern.compile("^(\\w+)\\[(.*)\\]$");

    private final List<String> hashes = new ArrayList<>();

    /** One line without authenticators, in which hashes are {@code #1, #2, ...} in order of first appearance. */
    String line(Object messageOrEvent) {
        String text = AUTHENTICATOR.matcher(messageOrEvent.toString()).replaceAll("");
        text = VALUE.matcher(text).replaceAll("$1");
        text = IDENTITY.matcher(text).replaceAll("$1");
        text = HASH.matcher(text).replaceAll(hash -> alias(hash.group()));
        return OUTER_BRACKETS
                .matcher(text)
                .replaceFirst("$1 $2")
                .replace(", ", " ")
                .strip();
    }

    private String alias(String hash) {
        if (!hashes.contains(hash)) {
            hashes.add(hash);
        }
        return "#" + (hashes.indexOf(hash) + 1);
    }
}
