package dev.lockstep.memory;

import java.util.Locale;

/** Formats an approximate size. */
public final class SizeText {

    private static final double KIBIBYTE = 1 << 10;
    private static final double MEBIBYTE = 1 << 20;

    private SizeText() {}

    public static String of(double bytes) {
        if (bytes < KIBIBYTE) {
            return String.format(Locale.ROOT, "%.0f B", bytes);
        }
        return bytes < MEBIBYTE
                ? String.format(Locale.ROOT, "%.1f KiB", bytes / KIBIBYTE)
                : String.format(Locale.ROOT, "%,.1f MiB", bytes / MEBIBYTE);
    }
}
