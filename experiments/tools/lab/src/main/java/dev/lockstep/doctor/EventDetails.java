package dev.lockstep.doctor;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * What the short description of an event omits, so that two JVMs can be compared in it.
 *
 * @param content the content of the event at length
 * @param payload the bytes of a packet in hexadecimal; empty for other events
 * @param skippedLines the number of log lines before {@code log}
 * @param log the latest lines that hosted libraries have logged
 */
public record EventDetails(String content, String payload, long skippedLines, List<String> log) {
    public static final EventDetails NONE = new EventDetails("", "", 0, List.of());

    private static final int CONTEXT = 24;
    private static final int TEXT_CONTEXT = 100;

    public EventDetails {
        log = List.copyOf(log);
    }

    /**
     * A heading, and what each of the two JVMs has at the place that it names.
     */
    public record Difference(String heading, String first, String second) {}

    /**
     * Returns the first difference in the content, followed by the first in the log, as far as there are any.
     *
     * @param looksTheSame whether the descriptions of both events are equal
     */
    public List<Difference> differences(EventDetails other, boolean looksTheSame) {
        Stream<Difference> ofContent = !payload.isEmpty() && !other.payload.isEmpty() && !payload.equals(other.payload)
                ? Stream.of(
                        ofBytes(HexFormat.of().parseHex(payload), HexFormat.of().parseHex(other.payload)))
                : looksTheSame && !content.equals(other.content)
                        ? Stream.of(ofText("The contents differ", content, other.content))
                        : Stream.empty();
        return Stream.concat(ofContent, ofLogs(other)).toList();
    }

    private static Difference ofBytes(byte[] first, byte[] second) {
        int offset = Arrays.mismatch(first, second);
        int from = Math.max(0, offset - CONTEXT / 3);
        return new Difference(
                String.format(Locale.ROOT, "The payloads differ from byte %,d; from byte %,d they are", offset, from),
                shown(first, from),
                shown(second, from));
    }

    private static String shown(byte[] bytes, int from) {
        byte[] part = Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + CONTEXT));
        String text = new String(part, StandardCharsets.ISO_8859_1).replaceAll("[^ -~]", ".");
        return HexFormat.ofDelimiter(" ").formatHex(part) + "  |" + text + "|";
    }

    private Stream<Difference> ofLogs(EventDetails other) {
        long end = Math.min(skippedLines + log.size(), other.skippedLines + other.log.size());
        long start = Math.max(skippedLines, other.skippedLines);
        for (long line = start; line < end; line++) {
            String first = log.get((int) (line - skippedLines));
            String second = other.log.get((int) (line - other.skippedLines));
            if (!first.equals(second)) {
                String heading = String.format(Locale.ROOT, "The logs first differ in line %,d", line + 1)
                        + (start > 0 ? String.format(Locale.ROOT, " (compared from line %,d)", start + 1) : "");
                return Stream.of(ofText(heading, first, second));
            }
        }
        return Stream.empty();
    }

    private static Difference ofText(String heading, String first, String second) {
        int offset = Arrays.mismatch(first.toCharArray(), second.toCharArray());
        return new Difference(heading, around(first, offset), around(second, offset));
    }

    private static String around(String text, int offset) {
        int from = Math.max(0, offset - TEXT_CONTEXT);
        int to = Math.min(text.length(), offset + TEXT_CONTEXT);
        return (from > 0 ? "..." : "")
                + text.substring(from, to).replaceAll("\\R", " ")
                + (to < text.length() ? "..." : "");
    }
}
