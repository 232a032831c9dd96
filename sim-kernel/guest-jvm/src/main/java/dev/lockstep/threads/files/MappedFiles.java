package dev.lockstep.threads.files;

import com.google.common.collect.MapMaker;
import dev.lockstep.threads.files.FileChange.WriteFile;
import dev.lockstep.threads.scheduler.DirectBuffers;
import dev.lockstep.threads.substitution.Replaces;
import dev.lockstep.threads.substitution.ReplacesInternal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel.MapMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The writable memory mappings of one incarnation. A store into a buffer cannot be intercepted, so a mapping is compared with its
 * file before every system call on that file, periodically, and when the process ends. The differences become unsynced writes.
 */
public final class MappedFiles {

    private final Journal journal;
    private final FileHost host;
    private final List<SharedMapping> all = new ArrayList<>();

    /** Whether each view that {@link #map} has returned is still mapped. Weak keys are compared by identity. */
    private final Map<ByteBuffer, Boolean> views =
            new MapMaker().concurrencyLevel(1).weakKeys().makeMap();

    MappedFiles(Journal journal, FileHost host) {
        this.host = host;
        this.journal = journal;
    }

    @Replaces(MappedByteBuffer.class)
    public static MappedByteBuffer force(MappedByteBuffer buffer) {
        return force(buffer, 0, buffer.capacity());
    }

    /** Syncs the stores into the pages of a range. Other stores become durable too if they have already been collected. */
    @Replaces(MappedByteBuffer.class)
    public static MappedByteBuffer force(MappedByteBuffer buffer, int index, int length) {
        Objects.checkFromIndexSize(index, length, buffer.capacity());
        Volume volume = NodeFiles.current().volume();
        SharedMapping mapping = volume.mappings().find(buffer);
        if (mapping != null && length > 0) {
            long first = mapping.offsetOf(buffer) + index;
            try {
                volume.sync(mapping.inode, pageStart(first), pageStart(first + length - 1) + Content.PAGE_BYTES);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return buffer;
    }

    private static long pageStart(long offset) {
        return offset - offset % Content.PAGE_BYTES;
    }

    /** Unmaps or frees a buffer. The memory of a mapping is not freed yet, because other views may share it. */
    @ReplacesInternal("sun/misc/Unsafe")
    public static void invokeCleaner(Object unsafe, ByteBuffer buffer) {
        MappedFiles mappings = NodeFiles.current().volume().mappings();
        if (mappings.views.containsKey(buffer)) {
            mappings.unmap(buffer);
        } else {
            DirectBuffers.free(buffer);
        }
    }

    /** Maps a range that lies within the file. */
    ByteBuffer map(NodePath path, Inode inode, MapMode mode, long offset, int length) {
        collect(inode);
        if (mode.equals(MapMode.PRIVATE)) {
            return inode.content.fill(offset, host.allocateDirect(length));
        }
        ByteBuffer view = mapShared(path, inode, mode, offset, length);
        views.put(view, true);
        return view;
    }

    private ByteBuffer mapShared(NodePath path, Inode inode, MapMode mode, long offset, int length) {
        SharedMapping shared = inode.sharedMappings.stream()
                .filter(mapping -> mapping.contains(offset, length))
                .findFirst()
                .orElse(null);
        if (mode.equals(MapMode.READ_ONLY)) {
            return (shared != null
                            ? shared.view(offset, length)
                            : inode.content.map(offset, host.allocateDirect(length)))
                    .asReadOnlyBuffer();
        }
        if (shared == null) {
            shared = new SharedMapping(
                    path.toString(), inode, offset, inode.content.map(offset, host.allocateDirect(length)));
            inode.sharedMappings.add(shared);
            all.add(shared);
        }
        return shared.view(offset, length);
    }

    /** Returns whether the process has no writable mapping. */
    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** Records the stores into all mappings. */
    public void collect() {
        all.stream().map(mapping -> mapping.inode).distinct().forEach(this::collect);
    }

    void collect(Inode inode) {
        collect(inode, 0, Long.MAX_VALUE);
    }

    void collect(Inode inode, long from, long to) {
        if (inode.sharedMappings.isEmpty()) {
            return;
        }
        // recording a store updates the other mappings, so all are compared first
        List<WriteFile> stores = new ArrayList<>();
        inode.sharedMappings.forEach(
                mapping -> stores.addAll(mapping.stores(from, to, inode.sharedMappings.size() > 1)));
        for (WriteFile store : stores) {
            if (inode.links == 0) {
                store.applyTo(inode);
            } else {
                journal.recordStore(store);
            }
        }
    }

    private void unmap(ByteBuffer view) {
        SharedMapping mapping = find(view);
        boolean wasMapped = views.replace(view, true, false);
        if (mapping == null || !wasMapped) {
            return;
        }
        collect(mapping.inode);
        if (mapping.release()) {
            mapping.inode.sharedMappings.remove(mapping);
            all.remove(mapping);
        }
    }

    @SuppressWarnings("ReferenceEquality") // equals compares the contents
    private @Nullable SharedMapping find(ByteBuffer view) {
        Object memory = all.isEmpty() ? null : DirectBuffers.ownerOf(view);
        return all.stream()
                .filter(mapping -> mapping.memory == memory)
                .findFirst()
                .orElse(null);
    }
}
