package dev.lockstep.data;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Turns the bytes of a file into text: as its byte-order mark says; without one as UTF-16 if every second byte is 0, else
 * as UTF-8; and if they are no UTF-8 either, as Windows-1252, provided that all they say in it is letters and signs that
 * people type.
 *
 * @param text the text, without mark
 * @param name the encoding
 */
record TextEncoding(String text, String name) {

    private static final Charset UTF_32LE = Charset.forName("UTF-32LE");
    private static final Charset UTF_32BE = Charset.forName("UTF-32BE");
    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final char MARK = '\uFEFF';
    private static final int ASCII = 0x80;
    /** Apostrophe, degree, and a blank that does not break lines. */
    private static final String BEHIND_LETTERS = "\u2019\u00B0\u00A0";
    /** Euro, dashes, paragraph, micro, and opening quotes. */
    private static final String BESIDE_LETTERS = "\u20AC\u2013\u2014\u00A7\u00B5\u201C\u201E\u00AB";
    /** Enough to tell UTF-16 by its zeros. */
    private static final int SAMPLE = 4_096;

    /**
     * Decodes a file.
     *
     * @throws CharacterCodingException if this is no text, or in an encoding that cannot be told; the message follows
     *     {@code must be a text in UTF-8}
     */
    static TextEncoding decode(byte[] bytes) throws CharacterCodingException {
        requireNoContainer(bytes);
        Charset charset = markedOrZeros(bytes);
        if (charset != null) {
            try {
                TextEncoding read = strict(bytes, charset);
                if (read.text.chars().noneMatch(sign -> sign < ASCII)) {
                    throw new Unreadable("but does not look like a table or a scenario");
                }
                return read;
            } catch (MalformedInputException e) {
                throw new Unreadable("but is malformed " + charset.name());
            }
        }
        try {
            return strict(bytes, StandardCharsets.UTF_8);
        } catch (MalformedInputException e) {
            return windows(bytes);
        }
    }

    /** Whether a reader need not be told of the encoding. */
    boolean isUtf8() {
        return name.equals(StandardCharsets.UTF_8.name());
    }

    private static TextEncoding strict(byte[] bytes, Charset charset) throws CharacterCodingException {
        String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        if (text.indexOf('\0') >= 0) {
            throw new Unreadable("but contains NUL bytes");
        }
        return new TextEncoding(text.indexOf(MARK) == 0 ? text.substring(1) : text, charset.name());
    }

    private static @Nullable Charset markedOrZeros(byte[] bytes) {
        int first = bytes.length < 2 ? 0 : pair(bytes, 0);
        int second = bytes.length < 4 ? -1 : pair(bytes, 2);
        if (first == 0xFFFE) {
            return second == 0 ? UTF_32LE : StandardCharsets.UTF_16LE;
        } else if (first == 0xFEFF) {
            return StandardCharsets.UTF_16BE;
        } else if (first == 0 && second == 0xFEFF) {
            return UTF_32BE;
        }
        int[] zeros = new int[2];
        int length = Math.min(bytes.length, SAMPLE) & ~1;
        for (int i = 0; i < length; i++) {
            zeros[i & 1] += bytes[i] == 0 ? 1 : 0;
        }
        // most of a table is digits, separators and Latin letters, whose high byte is 0
        if (zeros[1] > length / 4 && zeros[0] == 0) {
            return StandardCharsets.UTF_16LE;
        }
        return zeros[0] > length / 4 && zeros[1] == 0 ? StandardCharsets.UTF_16BE : null;
    }

    private static int pair(byte[] bytes, int index) {
        return ((bytes[index] & 0xFF) << 8) | (bytes[index + 1] & 0xFF);
    }

    private static TextEncoding windows(byte[] bytes) throws CharacterCodingException {
        String text = new String(bytes, WINDOWS);
        int line = 1;
        for (int i = 0; i < text.length(); i++) {
            line += text.charAt(i) == '\n' ? 1 : 0;
            if (text.charAt(i) >= ASCII && !isTyped(text, i)) {
                throw new Unreadable("but has bytes of another encoding, first in line " + line);
            }
        }
        return new TextEncoding(text, WINDOWS.name());
    }

    /**
     * Whether a sign stands where people type it. Letters with accents stand beside others that have none, or alone. In
     * other code pages whole words are made of them, or signs that nobody puts behind a letter stand there; and bytes of
     * UTF-8 look like a letter with a sign behind it.
     */
    private static boolean isTyped(String text, int index) {
        char sign = text.charAt(index);
        char before = index == 0 ? ' ' : text.charAt(index - 1);
        char after = index + 1 == text.length() ? ' ' : text.charAt(index + 1);
        if (isAccented(sign)) {
            boolean isAlone = !Character.isLetter(before) && !Character.isLetter(after);
            return isAlone ? Character.isLowerCase(sign) : isPlain(before) || isPlain(after);
        }
        return (BEHIND_LETTERS.indexOf(sign) >= 0 && !isAccented(before))
                || (BESIDE_LETTERS.indexOf(sign) >= 0 && !Character.isLetter(before));
    }

    private static boolean isPlain(char sign) {
        return sign < ASCII && Character.isLetter(sign);
    }

    private static boolean isAccented(char sign) {
        return sign >= '\u00C0' && sign <= '\u00FF' && sign != '\u00D7' && sign != '\u00F7';
    }

    /** Files that people take for tables because a spreadsheet opens them. */
    private static void requireNoContainer(byte[] bytes) throws CharacterCodingException {
        if (bytes.length > 3 && bytes[0] == 'P' && bytes[1] == 'K' && bytes[2] == 3) {
            throw new Unreadable("but is a spreadsheet or an archive: save its table as CSV");
        } else if (bytes.length > 2 && (bytes[0] & 0xFF) == 0x1F && (bytes[1] & 0xFF) == 0x8B) {
            throw new Unreadable("but is compressed: unpack it first");
        }
    }

    /** Says why bytes are no text. */
    private static final class Unreadable extends CharacterCodingException {

        private static final long serialVersionUID = 1L;

        private final String reason;

        Unreadable(String reason) {
            this.reason = reason;
        }

        @Override
        public String getMessage() {
            return reason;
        }
    }
}
