package dev.lockstep.story;

import dev.lockstep.host.DiskFate;
import dev.lockstep.node.FileListener;
import dev.lockstep.story.WrittenValues.Match;
import dev.lockstep.story.WrittenValues.Written;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Follows the files of one server: their sizes and syncs, and the copies of written values in them. */
final class ServerFiles implements FileListener {

    static final long NEVER = Long.MAX_VALUE;

    private static final int SCAN_BYTES = 1 << 16;

    private final int node;
    private final WrittenValues values;
    private final Supplier<Dispatch> now;
    private final List<FileState> states = new ArrayList<>();
    private final List<File> all = new ArrayList<>();
    private Map<Long, File> byInode = new TreeMap<>();
    private @Nullable Files files;

    /** The crash since the last start. Its effect on the files shows only at the next one. */
    private @Nullable Change crash;

    private boolean hasLostPower;
    private long startEvent;

    /** Why a file changed. */
    enum Cause {
        CALL,
        DELETION,
        CRASH
    }

    /** A change of a file, with a clause such as {@code truncates /log to 12 bytes}. */
    static final class Change {
        final Dispatch event;
        final Cause cause;
        final String clause;
        final Supplier<List<StackTraceElement>> stack;

        /** When a sync of the file that began after the change completed. Background writeback does not count. */
        long syncedNanos = NEVER;

        Change(Dispatch event, Cause cause, String clause, Supplier<List<StackTraceElement>> stack) {
            this.event = event;
            this.cause = cause;
            this.clause = clause;
            this.stack = stack;
        }
    }

    /** A file during its whole life, across renames and restarts. */
    static final class File {
        private final NavigableMap<Long, Match> matches = new TreeMap<>();
        private final Map<Written, Copy> copies = new LinkedHashMap<>();
        private final List<Change> unsynced = new ArrayList<>();
        private final NavigableMap<Long, String> pathsByEvent = new TreeMap<>();
        private long syncedSize;
        String path;
        long size;
        long readEvent;
        boolean isDeleted;

        @Nullable
        Change lastWrite;

        @Nullable
        Change lastRename;

        private File(String path) {
            this.path = path;
        }

        /** Returns the path after an event, or the first path if the file did not exist yet. */
        String pathAfter(long event) {
            return Objects.requireNonNullElse(pathsByEvent.floorEntry(event), pathsByEvent.firstEntry())
                    .getValue();
        }
    }

    /** The time for which a file held a value, at least once. */
    static final class Copy {
        final int node;
        final File file;
        final String path;
        final Change written;
        private int occurrences;

        @Nullable
        Change removed;

        private Copy(int node, File file, Change written) {
            this.node = node;
            this.file = file;
            this.path = file.path;
            this.written = written;
        }

        /** Returns whether nothing has removed the copy, except the deletion of its file, as when a snapshot replaces a log. */
        boolean isKept() {
            return removed == null || removed.cause == Cause.DELETION;
        }

        boolean existsAfter(long event) {
            return written.event.event() <= event && (removed == null || removed.event.event() > event);
        }
    }

    /** What a path names after an event; no file if it was removed. */
    record FileState(long event, String path, @Nullable File file, long size, long syncedSize, boolean isSynced) {}

    ServerFiles(int node, WrittenValues values, Supplier<Dispatch> now) {
        this.node = node;
        this.values = values;
        this.now = now;
    }

    /** Returns all files that the server has had. */
    List<File> files() {
        return all;
    }

    /** Returns the states of the files in chronological order. */
    List<FileState> states() {
        return states;
    }

    /** Returns the event at which the server last started. */
    long startEvent() {
        return startEvent;
    }

    /** Returns whether the power has failed since the last start, so that the files may hold less than they seem to. */
    boolean isUnknown() {
        return hasLostPower;
    }

    boolean isDown() {
        return crash != null;
    }

    void crashed(DiskFate fate) {
        if (!hasLostPower) {
            hasLostPower = fate != DiskFate.KEEP;
            String clause = fate == DiskFate.WIPE ? "loses its disk" : hasLostPower ? "loses power" : "is down";
            crash = new Change(now.get(), Cause.CRASH, clause, List::of);
        }
    }

    @Override
    public void mounted(Files mounted) {
        files = mounted;
        startEvent = now.get().event();
        Change change = crash == null ? new Change(now.get(), Cause.CRASH, "starts", List::of) : crash;
        // inodes may be reused after a restart, so only paths identify files
        Map<String, File> before = new TreeMap<>();
        byInode.values().forEach(file -> before.put(file.path, file));
        byInode = new TreeMap<>();
        mounted.paths().forEach((inode, path) -> {
            File file = Objects.requireNonNullElseGet(before.remove(path), () -> create(path));
            byInode.put(inode, file);
            scan(inode, file, 0, Math.max(file.size, mounted.size(inode)), change);
            if (hasLostPower) {
                file.unsynced.clear();
                file.syncedSize = file.size;
            }
            addState(file, change.event);
        });
        before.values().forEach(file -> remove(file, change));
        crash = null;
        hasLostPower = false;
    }

    @Override
    public void namesChanged() {
        Map<Long, String> paths = current().paths();
        for (Map.Entry<Long, File> entry : new TreeMap<>(byInode).entrySet()) {
            File file = entry.getValue();
            if (!paths.containsKey(entry.getKey())) {
                byInode.remove(entry.getKey());
                remove(
                        file,
                        change(
                                Cause.DELETION,
                                (paths.containsValue(file.path) ? "replaces " : "deletes ") + file.path));
            }
        }
        paths.forEach((inode, path) -> {
            File file = byInode.get(inode);
            if (file == null) {
                file = create(path);
                file.lastWrite = change(Cause.CALL, "creates " + path);
                file.unsynced.add(file.lastWrite);
                byInode.put(inode, file);
                addState(file, now.get());
            } else if (!file.path.equals(path)) {
                states.add(new FileState(now.get().event(), file.path, null, 0, 0, true));
                file.lastRename = change(Cause.CALL, "renames it to " + path);
                file.path = path;
                addState(file, now.get());
            }
        });
    }

    @Override
    public void called(Call call, long inode, long from, long to) {
        File file = byInode.get(inode);
        if (file != null && call == Call.READ) {
            file.readEvent = now.get().event();
        } else if (file != null) {
            Change change = switch (call) {
                case STORE -> new Change(now.get(), Cause.CALL, "has stored into the mapped " + file.path, List::of);
                case RESIZE ->
                    change(
                            Cause.CALL,
                            (from < file.size ? "truncates " : "extends ") + file.path + " to " + from + " bytes");
                default -> change(Cause.CALL, "writes to " + file.path);
            };
            scan(inode, file, from, to, change);
            file.lastWrite = change;
            file.unsynced.add(change);
            addState(file, now.get());
        }
    }

    @Override
    public Runnable syncing(long inode) {
        File file = byInode.get(inode);
        if (file == null) {
            return () -> {};
        }
        List<Change> covered = List.copyOf(file.unsynced);
        long size = file.size;
        return () -> {
            covered.forEach(change ->
                    change.syncedNanos = Math.min(change.syncedNanos, now.get().timeNanos()));
            file.unsynced.removeIf(change -> change.syncedNanos != NEVER);
            file.syncedSize = size;
            if (byInode.containsKey(inode)) {
                addState(file, now.get());
            }
        };
    }

    /** Replaces the matches that overlap a changed range. The search begins earlier, because a value may span several writes. */
    private void scan(long inode, File file, long from, long to, Change change) {
        int margin = WrittenValues.MAX_BYTES;
        Map<Long, Match> found = new TreeMap<>();
        file.size = current().size(inode);
        for (long at = from; at < Math.min(to, file.size); at = current().nextData(inode, at + SCAN_BYTES)) {
            long start = Math.max(0, at - margin);
            long end = Math.min(to, at + SCAN_BYTES);
            for (Match match : values.find(current().read(inode, start, (int) (end - start) + margin), start)) {
                if (match.to() > at && match.from() < end) {
                    found.put(match.from(), match);
                }
            }
        }
        List<Match> replaced = file.matches.subMap(from - margin, to).values().stream()
                .filter(match -> match.to() > from || found.containsKey(match.from()))
                .toList();
        for (Match match : found.values()) {
            file.copies.computeIfAbsent(match.written(), written -> copy(written, file, change)).occurrences++;
        }
        replaced.forEach(match -> release(file, match, change));
        file.matches.putAll(found);
    }

    private Copy copy(Written written, File file, Change change) {
        Copy copy = new Copy(node, file, change);
        written.copies.add(copy);
        return copy;
    }

    private static void release(File file, Match match, Change change) {
        file.matches.remove(match.from());
        Copy copy = Objects.requireNonNull(file.copies.get(match.written()));
        if (--copy.occurrences == 0) {
            copy.removed = change;
            file.copies.remove(match.written());
        }
    }

    private void remove(File file, Change change) {
        file.isDeleted = change.cause == Cause.DELETION;
        List.copyOf(file.matches.values()).forEach(match -> release(file, match, change));
        states.add(new FileState(change.event.event(), file.path, null, 0, 0, true));
    }

    private File create(String path) {
        File file = new File(path);
        all.add(file);
        return file;
    }

    private void addState(File file, Dispatch event) {
        file.pathsByEvent.put(event.event(), file.path);
        states.add(new FileState(
                event.event(),
                file.path,
                file,
                file.size,
                Math.min(file.size, file.syncedSize),
                file.unsynced.isEmpty()));
    }

    private Change change(Cause cause, String clause) {
        return new Change(now.get(), cause, clause, current().stack());
    }

    private Files current() {
        return Objects.requireNonNull(files);
    }
}
