package dev.lockstep.threads.files;

import com.google.common.base.Throwables;
import com.google.common.collect.MapMaker;
import dev.lockstep.threads.scheduler.GapTracker;
import dev.lockstep.threads.scheduler.Incarnation;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.Buffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Maps files as memory segments. JDK 17 lacks {@code Arena} and {@code MemorySegment}, so they appear as objects. */
public final class MappedSegments {
    /** Keeps the memory of the segments from being freed, by the scope of their arena. */
    private final Map<Object, List<Buffer>> buffers = new MapMaker().weakKeys().makeMap();

    private MappedSegments() {}

    /** The segment is a view of a mapped buffer. It cannot be forced, so it must not write. */
    public static Object map(FileChannel channel, MapMode mode, long position, long size, Object arena)
            throws IOException, ReflectiveOperationException {
        Objects.requireNonNull(arena);
        if (mode.equals(MapMode.READ_WRITE) || size > Integer.MAX_VALUE) {
            throw GapTracker.refuse(
                    UnsupportedOperationException::new,
                    "it maps a file as a memory segment for writing, or more than 2 GiB of it (FileChannel.map)"
                            + " [remedy: configure it to use MappedByteBuffer, or no mapping]");
        }
        Class<?> arenaType = Class.forName("java.lang.foreign.Arena");
        Class<?> segmentType = Class.forName("java.lang.foreign.MemorySegment");
        Buffer buffer = channel.map(mode, position, size);
        Incarnation.current()
                .service(MappedSegments.class, MappedSegments::new)
                .buffers
                .computeIfAbsent(arenaType.getMethod("scope").invoke(arena), scope -> new ArrayList<>())
                .add(buffer);
        Object view = segmentType.getMethod("ofBuffer", Buffer.class).invoke(null, buffer);
        try {
            Object segment = segmentType
                    .getMethod("reinterpret", arenaType, Consumer.class)
                    .invoke(view, arena, null);
            return buffer.isReadOnly() ? segmentType.getMethod("asReadOnly").invoke(segment) : segment;
        } catch (InvocationTargetException e) {
            // the arena is closed, or belongs to another thread
            Throwables.throwIfUnchecked(Objects.requireNonNull(e.getCause()));
            throw e;
        }
    }
}
