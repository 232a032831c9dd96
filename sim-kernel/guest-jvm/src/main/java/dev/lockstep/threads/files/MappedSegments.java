package dev.lockstep.threads.files;

import com.google.common.collect.MapMaker;
import dev.lockstep.threads.scheduler.GapTracker;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.Buffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Maps files as memory segments. */
public final class MappedSegments {
    /** Keeps the memory of the segments from being freed, by the scope of their arena. */
    private final Map<MemorySegment.Scope, List<Buffer>> buffers =
            new MapMaker().weakKeys().makeMap();

    private MappedSegments() {}

    /** The segment is a view of a mapped buffer. It cannot be forced, so it must not write. */
    @Replaces(value = FileChannel.class, delegates = true)
    @SuppressWarnings("restricted") // the buffer outlives the segment
    public static MemorySegment map(FileChannel channel, MapMode mode, long position, long size, Arena arena)
            throws IOException {
        Objects.requireNonNull(arena);
        if (mode.equals(MapMode.READ_WRITE) || size > Integer.MAX_VALUE) {
            throw GapTracker.refuse(
                    UnsupportedOperationException::new,
                    "it maps a file as a memory segment for writing, or more than 2 GiB of it (FileChannel.map)"
                            + " [remedy: configure it to use MappedByteBuffer, or no mapping]");
        }
        Buffer buffer = channel.map(mode, position, size);
        Incarnation.current()
                .service(MappedSegments.class, MappedSegments::new)
                .buffers
                .computeIfAbsent(arena.scope(), scope -> new ArrayList<>())
                .add(buffer);
        MemorySegment segment = MemorySegment.ofBuffer(buffer).reinterpret(arena, null);
        return buffer.isReadOnly() ? segment.asReadOnly() : segment;
    }
}
