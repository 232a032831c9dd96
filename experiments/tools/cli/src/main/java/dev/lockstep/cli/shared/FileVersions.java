package dev.lockstep.cli.shared;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * Identifies the contents of files, so that a change is detected however it was saved. A file is read again only if its
 * attributes changed, or are too recent to rule out another write within the resolution of the file system's clock.
 * Symbolic links are followed. Thread-safe.
 */
public final class FileVersions {

    /** The coarsest resolution of timestamps in common file systems. */
    private static final long TIMESTAMP_RESOLUTION_MILLIS = 2_000;

    /** Unlike the modification time, the change time cannot be set back. */
    private static final boolean HAS_CHANGE_TIME =
            FileSystems.getDefault().supportedFileAttributeViews().contains("unix");

    private static final String ATTRIBUTES =
            (HAS_CHANGE_TIME ? "unix:ctime," : "") + "lastModifiedTime,size,fileKey,isRegularFile";

    /** Without a change time, files up to this size are always read. */
    private static final long SMALL_BYTES = 1 << 16;

    /**
     * The state of a file.
     *
     * @param attributes differ after any write, even one that restores the contents
     */
    record Version(Contents contents, Map<String, Object> attributes) {
        static final Version MISSING = new Version(new Contents(-1, 0), Map.of());
    }

    /** The length and checksum of a file. The length is negative if it cannot be read. */
    record Contents(long bytes, long checksum) {
        private static final Contents UNREADABLE = new Contents(-2, 0);
    }

    private final Map<Path, Version> known = new ConcurrentHashMap<>();

    /** Returns the current version of a file. */
    Version of(Path file) {
        long nowMillis = System.currentTimeMillis();
        Map<String, Object> attributes;
        try {
            attributes = Files.readAttributes(file, ATTRIBUTES);
        } catch (IOException e) {
            known.remove(file);
            return Version.MISSING;
        }
        if (!Boolean.TRUE.equals(attributes.get("isRegularFile"))) {
            return new Version(Contents.UNREADABLE, Map.of());
        }
        Version version = known.get(file);
        if (version == null || !version.attributes().equals(attributes)) {
            version = new Version(read(file), attributes);
            if (isReliable(version, nowMillis)) {
                known.put(file, version);
            }
        }
        return version;
    }

    /** Returns whether every write after {@code nowMillis} will change the attributes. */
    private static boolean isReliable(Version version, long nowMillis) {
        return version.attributes().get(HAS_CHANGE_TIME ? "ctime" : "lastModifiedTime") instanceof FileTime changed
                && Math.abs(nowMillis - changed.toMillis()) > TIMESTAMP_RESOLUTION_MILLIS
                && version.contents().bytes() > (HAS_CHANGE_TIME ? -1 : SMALL_BYTES);
    }

    private static Contents read(Path file) {
        CRC32C checksum = new CRC32C();
        try (InputStream in = new CheckedInputStream(Files.newInputStream(file), checksum)) {
            long bytes = in.transferTo(OutputStream.nullOutputStream());
            return new Contents(bytes, checksum.getValue());
        } catch (IOException e) {
            return Contents.UNREADABLE;
        }
    }
}
