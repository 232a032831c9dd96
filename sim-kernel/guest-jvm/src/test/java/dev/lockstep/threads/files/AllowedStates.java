package dev.lockstep.threads.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A reference model that remembers every version of every inode since it was last synced or written back. After a power
 * failure, each directory, link count, size and page must be that of one of those versions.
 */
final class AllowedStates {
    private static final int PAGE = 4096;

    private final Map<Long, List<Version>> versions = new TreeMap<>();
    private final Map<Long, Inode> known = new TreeMap<>();
    private final Map<Long, byte[]> contents = new TreeMap<>();
    private final boolean hasDurableNewFiles;
    private Inode root;

    private record Version(long nanos, int links, Map<String, Long> entries, byte[] bytes) {}

    /** Starts from a durable state. */
    AllowedStates(Inode root, boolean hasDurableNewFiles) {
        this.root = root;
        this.hasDurableNewFiles = hasDurableNewFiles;
        reachable(root).forEach((id, inode) -> contents.put(id, bytesOf(inode)));
        remember(0);
        versions.keySet().forEach(this::synced);
    }

    void processRestarted(Inode newRoot) {
        root = newRoot;
        known.clear();
        known.putAll(reachable(root));
    }

    void changed(Object change, long nanos) {
        if (change instanceof FileChange.WriteFile write) {
            byte[] old = contents.getOrDefault(write.inode(), new byte[0]);
            int offset = (int) write.offset();
            int length = write.data().length();
            byte[] bytes = Arrays.copyOf(old, Math.max(old.length, offset + length));
            System.arraycopy(Arrays.copyOf(write.data().head(), length), 0, bytes, offset, length);
            contents.put(write.inode(), bytes);
        } else if (change instanceof FileChange.ResizeFile resize) {
            contents.put(resize.inode(), Arrays.copyOf(contents.getOrDefault(resize.inode(), new byte[0]), (int)
                    resize.size()));
        } else if (change instanceof FileChange.CreateFile file) {
            contents.remove(file.inode());
        } else if (change instanceof FileChange.CreateDirectory directory) {
            contents.remove(directory.inode());
        }
        remember(nanos);
    }

    void synced(long inode) {
        List<Version> list = versions.getOrDefault(inode, List.of());
        list.subList(0, list.size() - 1).clear();
    }

    void check(Inode recoveredRoot, long nowNanos) {
        Map<Long, Inode> recovered = reachable(recoveredRoot);
        assertThat(versions.keySet()).containsAll(recovered.keySet());
        versions.forEach((id, list) -> {
            while (list.size() > 1 && list.get(1).nanos + PageCache.WRITEBACK_NANOS <= nowNanos) {
                list.remove(0);
            }
            Inode inode = recovered.get(id);
            // otherwise only the versions of its directories guarantee that a file exists
            if (hasDurableNewFiles) {
                assertThat(list.stream().map(Version::links))
                        .as("links of inode %d", id)
                        .contains(inode == null ? 0 : inode.links);
            }
            if (inode != null) {
                assertThat(list.stream().map(Version::entries)).contains(entriesOf(inode));
                checkContent(id, bytesOf(inode), list);
            }
        });
    }

    private static void checkContent(long id, byte[] bytes, List<Version> list) {
        assertThat(list).anyMatch(version -> version.bytes.length <= bytes.length);
        assertThat(list).anyMatch(version -> version.bytes.length >= bytes.length);
        for (int start = 0; start < bytes.length; start += PAGE) {
            int from = start;
            int to = Math.min(bytes.length, start + PAGE);
            assertThat(list)
                    .as("offset %d of inode %d", start, id)
                    .anyMatch(version -> Arrays.equals(bytes, from, to, Arrays.copyOf(version.bytes, to), from, to));
        }
    }

    private void remember(long nanos) {
        known.putAll(reachable(root));
        known.forEach((id, inode) -> versions.computeIfAbsent(
                        id, absent -> new ArrayList<>(List.of(new Version(0, 0, Map.of(), new byte[0]))))
                .add(new Version(nanos, inode.links, entriesOf(inode), contents.getOrDefault(id, new byte[0]))));
    }

    private static Map<Long, Inode> reachable(Inode inode) {
        Map<Long, Inode> inodes = new TreeMap<>(Map.of(inode.id, inode));
        inode.entries.values().forEach(child -> inodes.putAll(reachable(child)));
        return inodes;
    }

    private static Map<String, Long> entriesOf(Inode inode) {
        Map<String, Long> entries = new TreeMap<>();
        inode.entries.forEach((name, child) -> entries.put(name, child.id));
        return entries;
    }

    private static byte[] bytesOf(Inode inode) {
        ByteBuffer bytes = ByteBuffer.allocate((int) inode.content.size());
        inode.content.read(0, bytes);
        return bytes.array();
    }
}
