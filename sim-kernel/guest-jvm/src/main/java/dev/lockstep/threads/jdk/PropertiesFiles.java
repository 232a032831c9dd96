package dev.lockstep.threads.jdk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.lockstep.threads.substitution.Replaces;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.Writer;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Writes properties files with the node's date in the header. The JDK would use the host's date, time zone and line
 * separator.
 */
public final class PropertiesFiles {
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern(
                    "EEE MMM dd HH:mm:ss 'UTC' yyyy", Locale.US)
            .withZone(ZoneOffset.UTC);

    private PropertiesFiles() {}

    @Replaces(Properties.class)
    public static void store(Properties properties, OutputStream out, @Nullable String comments) throws IOException {
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        properties.store(stored, comments);
        out.write(withNodeDate(stored.toString(ISO_8859_1)).getBytes(ISO_8859_1));
        out.flush();
    }

    @Replaces(Properties.class)
    public static void store(Properties properties, Writer writer, @Nullable String comments) throws IOException {
        StringWriter stored = new StringWriter();
        properties.store(stored, comments);
        writer.write(withNodeDate(stored.toString()));
        writer.flush();
    }

    /**
     * Replaces the date, which is the last line that starts with {@code #}. A key never does, because the character is
     * escaped.
     */
    private static String withNodeDate(String text) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        for (int i = lines.size() - 1; i >= 0; i--) {
            if (lines.get(i).startsWith("#")) {
                lines.set(i, "#" + DATE.format(Clocks.now()));
                break;
            }
        }
        return String.join("\n", lines) + "\n";
    }
}
