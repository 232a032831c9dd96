package dev.lockstep.threads.files;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The connection of a {@code file:} URL. */
final class NodeFileConnection extends URLConnection {
    private final File file;
    private @Nullable InputStream in;

    NodeFileConnection(URL url, String path) {
        super(url);
        file = new File(path);
    }

    @Override
    public void connect() throws IOException {
        var _ = getInputStream();
    }

    @Override
    public InputStream getInputStream() throws IOException {
        if (in == null) {
            in = open();
            connected = true;
        }
        return in;
    }

    private InputStream open() throws IOException {
        // initializers that all incarnations share have no disk, but may read resources
        Path resource = Archives.onClassPath(file);
        if (resource != null) {
            return new ByteArrayInputStream(Files.readAllBytes(resource));
        }
        String[] names = FileMethods.list(file);
        if (names == null) {
            return new GuestFileInputStream(file);
        }
        String lines = Arrays.stream(names).sorted().map(name -> name + "\n").collect(Collectors.joining());
        return new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public long getContentLengthLong() {
        return FileMethods.length(file);
    }

    @Override
    public long getLastModified() {
        return FileMethods.lastModified(file);
    }

    @Override
    public @Nullable String getHeaderField(String name) {
        if (!FileMethods.exists(file)) {
            return null;
        }
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "content-length" -> Long.toString(getContentLengthLong());
            case "content-type" -> FileMethods.isDirectory(file) ? "text/plain" : contentTypeOf(file.getName());
            case "last-modified" ->
                DateTimeFormatter.RFC_1123_DATE_TIME.format(
                        Instant.ofEpochMilli(getLastModified()).atOffset(ZoneOffset.UTC));
            default -> null;
        };
    }

    static String contentTypeOf(String name) {
        return Objects.requireNonNullElse(guessContentTypeFromName(name), "content/unknown");
    }
}
