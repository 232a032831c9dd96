package dev.lockstep.store;

import com.google.common.base.CharMatcher;
import com.google.common.hash.Hashing;
import dev.lockstep.node.Internal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Builds file names from arbitrary text. Text that is not portable becomes an ASCII abbreviation, a plus sign and a hash.
 * Portable text has no plus sign, so the two forms cannot collide. Prefixes and suffixes must be portable.
 */
@Internal
public final class FileNames {

    /** File systems allow 255 bytes; the rest is for temporary names. */
    private static final int MAX_BYTES = 240;

    private static final int MAX_ABBREVIATION_LENGTH = 60;
    private static final int HASH_DIGITS = 12;
    private static final Pattern PORTABLE = Pattern.compile("[A-Za-z0-9._-]*");

    /** Windows device names, names that Windows would truncate, and names that look like an option. */
    private static final Pattern RESERVED = Pattern.compile("(?is)(con|prn|aux|nul|com\\d|lpt\\d)(\\..*)?|.*[. ]|-.*|");

    private FileNames() {}

    /** Returns a file name that is valid on every system and in every locale. */
    public static String of(String prefix, String text, String suffix) {
        return PORTABLE.matcher(text).matches() ? derived(prefix, text, suffix) : prefix + hashed(text) + suffix;
    }

    /** Like {@link #of}, for a part of an existing file name, whose characters are known to be valid. */
    public static String derived(String prefix, String stem, String suffix) {
        String name = prefix + stem + suffix;
        boolean isValid = name.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES
                && !RESERVED.matcher(name).matches();
        return isValid ? name : prefix + hashed(stem) + suffix;
    }

    /** Returns the file named by {@link #of}, or the hashed form if the directory has that name in a different case. */
    public static Path in(Path directory, String prefix, String text, String suffix) {
        Path plain = directory.resolve(of(prefix, text, suffix));
        Path hashed = directory.resolve(prefix + hashed(text) + suffix);
        return Files.exists(hashed) || existsOnlyInOtherCase(plain) ? hashed : plain;
    }

    /** Returns whether creating this file would overwrite a differently named one on a case-insensitive file system. */
    public static boolean existsOnlyInOtherCase(Path file) {
        String name = file.getFileName().toString();
        try (Stream<Path> siblings = Files.list(file.toAbsolutePath().getParent())) {
            List<String> matches = siblings.map(sibling -> sibling.getFileName().toString())
                    .filter(name::equalsIgnoreCase)
                    .toList();
            return !matches.isEmpty() && !matches.contains(name);
        } catch (IOException | UncheckedIOException missingOrUnreadable) {
            return false;
        }
    }

    /** Returns a short hexadecimal hash that distinguishes strings with the same abbreviation. */
    public static String hash(String text) {
        return Hashing.sha256().hashUnencodedChars(text).toString().substring(0, HASH_DIGITS);
    }

    private static String hashed(String text) {
        String words = Normalizer.normalize(text, Normalizer.Form.NFKD)
                .replaceAll("\\p{M}", "")
                .replaceAll("[^A-Za-z0-9_]+", "-");
        String abbreviation =
                CharMatcher.is('-').trimFrom(words.substring(0, Math.min(words.length(), MAX_ABBREVIATION_LENGTH)));
        return abbreviation + "+" + hash(text);
    }
}
