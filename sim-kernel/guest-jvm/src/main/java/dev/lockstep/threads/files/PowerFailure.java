package dev.lockstep.threads.files;

import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import dev.lockstep.threads.files.FileChange.CreateDirectory;
import dev.lockstep.threads.files.FileChange.CreateFile;
import dev.lockstep.threads.files.FileChange.CreateSymbolicLink;
import dev.lockstep.threads.files.FileChange.DeleteFile;
import dev.lockstep.threads.files.FileChange.LinkFile;
import dev.lockstep.threads.files.FileChange.RenameFile;
import dev.lockstep.threads.files.FileChange.ResizeFile;
import dev.lockstep.threads.files.FileChange.SetFileAttributes;
import dev.lockstep.threads.files.FileChange.WriteFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Selects the changes that survive a power failure although they were not durable, and describes the others. */
final class PowerFailure {
    private static final int MAX_DESCRIBED = 12;

    /** One in this many torn disks has written everything in order. */
    private static final int IN_ORDER_ODDS = 4;

    /** One in this many torn disks loses the names that {@code fsync(2)} does not guarantee. */
    private static final int LOST_ENTRIES_ODDS = 2;

    private enum Choice {
        ORDER,
        CUT,
        METADATA,
        OUTCOME,
        PREFIX,
        SIZE,
        PAGE,
        ENTRIES
    }

    /** What happens to the unsynced writes of one file. */
    private enum Outcome {
        NONE(""),
        ALL(""),
        PREFIX(""),
        /** A prefix survives, but the size covers later writes too. */
        ZERO_TAIL(" (size updated without the data)"),
        /** Each page was last written back at a time of its own. */
        PAGES(" (pages out of order)");

        private final String note;

        Outcome(String note) {
            this.note = note;
        }
    }

    private final boolean isTorn;
    private final boolean isInOrder;
    private final long key;
    private final List<CreateFile> lostEntries;
    private final List<FileChange> survivors = new ArrayList<>();
    private final List<String> losses = new ArrayList<>();

    /** If the disk wrote in order, the position of the last surviving change. */
    private long cut = -1;

    /** Takes the files with {@link UnsyncedEntries}. */
    PowerFailure(boolean isTorn, long key, List<CreateFile> unsyncedEntries) {
        this.isTorn = isTorn;
        this.key = key;
        isInOrder = !isTorn || below(IN_ORDER_ODDS, Choice.ORDER, 0, 0) == 0;
        lostEntries = !isInOrder && below(LOST_ENTRIES_ODDS, Choice.ENTRIES, 0, 0) == 0 ? unsyncedEntries : List.of();
    }

    /** Returns the position up to which the file system's journal has committed metadata changes, or -1. */
    long lastSurvivingMetadata(List<CachedChange> dirty) {
        if (!isTorn || !lostEntries.isEmpty()) {
            return -1;
        }
        if (isInOrder) {
            cut = endOfPrefix(dirty, below(dirty.size() + 1, Choice.CUT, 0, 0));
            return cut;
        }
        List<CachedChange> metadata = dirty.stream()
                .filter(cached -> !(cached.change instanceof WriteFile))
                .toList();
        boolean isComplete = below(3, Choice.METADATA, 0, 0) == 0;
        return endOfPrefix(metadata, isComplete ? metadata.size() : below(metadata.size() + 1, Choice.METADATA, 1, 0));
    }

    /**
     * Returns the surviving parts of the writes and the removals of lost entries, given the changes that remain after
     * the metadata was committed.
     */
    List<FileChange> tear(List<CachedChange> dirty) {
        Map<Long, List<CachedChange>> files = new LinkedHashMap<>();
        Set<Long> notResized = new TreeSet<>();
        Set<Long> notCreated = new TreeSet<>();
        for (CachedChange cached : dirty) {
            FileChange change = Objects.requireNonNull(cached.change);
            if (change instanceof WriteFile write) {
                // a write after a lost truncation went to new blocks, so it cannot show in the old contents
                if (!notCreated.contains(write.inode()) && !notResized.contains(write.inode())) {
                    files.computeIfAbsent(write.inode(), id -> new ArrayList<>())
                            .add(cached);
                }
                continue;
            }
            losses.add(describe(change));
            if (change instanceof ResizeFile resize) {
                notResized.add(resize.inode());
            } else if (change instanceof CreateFile file) {
                notCreated.add(file.inode());
            }
        }
        files.forEach(this::tearFile);
        lostEntries.forEach(file -> survivors.add(new DeleteFile(file.path(), file.millis())));
        if (!lostEntries.isEmpty()) {
            losses.add(
                    0,
                    "the entry of " + lostEntries.get(0).path()
                            + (lostEntries.size() > 1 ? " and " + (lostEntries.size() - 1) + " more" : "")
                            + " (its directory was not synced, which fsync(2) requires, but ext4, XFS and btrfs do not)");
        }
        return survivors;
    }

    /** Returns a description of the lost changes, or null if there are none. */
    @Nullable
    String loss() {
        if (losses.isEmpty()) {
            return null;
        }
        int shown = Math.min(losses.size(), MAX_DESCRIBED);
        return "The power failure lost " + String.join("; ", losses.subList(0, shown))
                + (shown < losses.size() ? "; and " + (losses.size() - shown) + " more" : "");
    }

    private void tearFile(long inode, List<CachedChange> writes) {
        int count = writes.size();
        Outcome outcome =
                isInOrder ? Outcome.PREFIX : Outcome.values()[below(Outcome.values().length, Choice.OUTCOME, inode, 0)];
        int kept = keptWrites(outcome, inode, writes);
        int sized = outcome == Outcome.ZERO_TAIL ? kept + 1 + below(count - kept, Choice.SIZE, inode, 0) : 0;
        long writtenBytes = 0;
        long keptBytes = 0;
        String path = "";
        for (int index = 0; index < count; index++) {
            WriteFile write = (WriteFile) Objects.requireNonNull(writes.get(index).change);
            path = write.path();
            writtenBytes += write.sizeBytes();
            if (index < kept) {
                survivors.add(write);
                keptBytes += write.sizeBytes();
            } else if (index < sized) {
                survivors.add(write.sizeOnly());
            } else if (outcome == Outcome.PAGES) {
                keptBytes += keepPages(write, index, count);
            }
        }
        if (keptBytes < writtenBytes) {
            losses.add((writtenBytes - keptBytes) + " of " + writtenBytes + " unsynced bytes written to " + path
                    + outcome.note);
        }
    }

    /** Returns the number of leading writes that survive whole. */
    private int keptWrites(Outcome outcome, long inode, List<CachedChange> writes) {
        if (isInOrder) {
            return (int) writes.stream().filter(write -> write.position <= cut).count();
        }
        return switch (outcome) {
            case NONE, PAGES -> 0;
            case ALL -> writes.size();
            case PREFIX, ZERO_TAIL -> below(writes.size(), Choice.PREFIX, inode, 0);
        };
    }

    /** Keeps the parts of a file's write whose pages were written back after it, and returns their size. */
    private long keepPages(WriteFile write, int index, int count) {
        long keptBytes = 0;
        long end = write.offset() + write.sizeBytes();
        for (long from = write.offset(); from < end; ) {
            long page = from / Content.PAGE_BYTES;
            long to = Math.min(end, (page + 1) * Content.PAGE_BYTES);
            // a third of the pages are never written back, and a third after the last write
            if (index < below(3 * count, Choice.PAGE, write.inode(), page) - count + 1) {
                survivors.add(write.slice(from, to));
                keptBytes += to - from;
            }
            from = to;
        }
        return keptBytes;
    }

    private int below(int bound, Choice choice, long first, long second) {
        return (int) Draws.below(Mix.key(key, choice.ordinal(), first, second, 0), (long) bound);
    }

    private static long endOfPrefix(List<CachedChange> changes, int length) {
        return length == 0 ? -1 : changes.get(length - 1).position;
    }

    private static String describe(FileChange change) {
        return switch (change) {
            case CreateFile file -> "the new file " + file.path();
            case CreateDirectory directory -> "the new directory " + directory.path();
            case CreateSymbolicLink link -> "the symbolic link " + link.path();
            case LinkFile link -> "the link " + link.path();
            case RenameFile rename -> "the rename of " + rename.from() + " to " + rename.to();
            case DeleteFile delete -> "the deletion of " + delete.path();
            case ResizeFile resize ->
                "the resizing of " + resize.path() + " to " + resize.size() + " bytes, and any later writes to it";
            case SetFileAttributes attributes -> "the new attributes of " + attributes.path();
            case WriteFile _, FileChange.FileCheckpoint _ ->
                throw new IllegalStateException(change + " is not a change of metadata");
        };
    }
}
