package dev.lockstep.threads.files;

import com.google.common.math.LongMath;
import dev.lockstep.threads.scheduler.GuestThread;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Scheduler;
import dev.lockstep.threads.scheduler.WaitQueue;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A watch service whose threads wait under the scheduler. */
final class NodeWatchService implements WatchService {
    /** The number of pending events of a key beyond which the JDK reports an overflow. */
    private static final int MAX_EVENTS = 512;

    private static final List<WatchEvent.Kind<?>> KINDS = List.of(
            StandardWatchEventKinds.ENTRY_CREATE,
            StandardWatchEventKinds.ENTRY_DELETE,
            StandardWatchEventKinds.ENTRY_MODIFY);

    private final Watches watches;
    private final Scheduler scheduler = Incarnation.current().scheduler();
    private final WaitQueue waiters = new WaitQueue(scheduler);
    private final Queue<Key> signalled = new ArrayDeque<>();
    private final int hash = (int) Incarnation.current().nextRandom();
    private boolean isClosed;

    private record Event<T>(
            WatchEvent.Kind<T> kind, @Nullable T context, int count) implements WatchEvent<T> {
        @Override
        public String toString() {
            return kind + " " + context;
        }
    }

    NodeWatchService(Watches watches) {
        this.watches = watches;
    }

    WatchKey register(NodePath path, WatchEvent.Kind<?>[] kinds, WatchEvent.Modifier... modifiers) throws IOException {
        requireOpen();
        List<WatchEvent.Kind<?>> wanted = new ArrayList<>(List.of(kinds));
        wanted.removeIf(StandardWatchEventKinds.OVERFLOW::equals);
        if (!KINDS.containsAll(wanted)
                || Arrays.stream(modifiers).anyMatch(modifier -> modifier.name().equals("FILE_TREE"))) {
            throw new UnsupportedOperationException("Linux does not support these events or modifiers");
        }
        if (wanted.isEmpty()) {
            throw new IllegalArgumentException("No events to register");
        }
        Inode directory = path.volume().existing(path);
        if (!directory.isDirectory) {
            throw new NotDirectoryException(path.toString());
        }
        Key key = ownKeys()
                .filter(other -> other.directory == directory)
                .findFirst()
                .orElseGet(() -> new Key(path, directory));
        key.kinds = wanted;
        return key;
    }

    @Override
    public @Nullable WatchKey poll() {
        requireOpen();
        return signalled.poll();
    }

    @Override
    public @Nullable WatchKey poll(long timeout, TimeUnit unit) throws InterruptedException {
        return await(LongMath.saturatedAdd(scheduler.nowNanos(), Math.max(0, unit.toNanos(timeout))));
    }

    @Override
    public WatchKey take() throws InterruptedException {
        return Objects.requireNonNull(await(Incarnation.NEVER));
    }

    @Override
    public void close() {
        isClosed = true;
        ownKeys().forEach(Key::cancel);
        waiters.wakeAll();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return hash;
    }

    private @Nullable WatchKey await(long deadlineNanos) throws InterruptedException {
        boolean hasWaited = false;
        while (true) {
            requireOpen();
            if (GuestThread.interrupted()) {
                throw new InterruptedException();
            }
            if (!signalled.isEmpty() || (hasWaited && scheduler.nowNanos() >= deadlineNanos)) {
                return signalled.poll();
            }
            waiters.await(deadlineNanos);
            hasWaited = true;
        }
    }

    private Stream<Key> ownKeys() {
        return watches.keys().stream().filter(key -> key.service().equals(this));
    }

    private void requireOpen() {
        if (isClosed) {
            throw new ClosedWatchServiceException();
        }
    }

    /** The registration of one directory. */
    final class Key implements WatchKey {
        final Inode directory;

        private final NodePath path;
        private final List<Event<?>> events = new ArrayList<>();
        private List<WatchEvent.Kind<?>> kinds = List.of();
        private boolean isSignalled;
        private boolean isValid = true;

        private Key(NodePath path, Inode directory) {
            this.path = path;
            this.directory = directory;
            watches.add(this);
        }

        /** Adds an event. As in the JDK, it is merged with the last one, and a modification also with the last one of its file. */
        void add(WatchEvent.Kind<Path> kind, String name) {
            if (!kinds.contains(kind)) {
                return;
            }
            Event<?> event = events.size() < MAX_EVENTS
                    ? new Event<>(kind, path.getFileSystem().getPath(name), 1)
                    : new Event<>(StandardWatchEventKinds.OVERFLOW, null, 1);
            int last = events.size() - 1;
            while (event.kind.equals(StandardWatchEventKinds.ENTRY_MODIFY)
                    && last >= 0
                    && !Objects.equals(events.get(last).context, event.context)) {
                last--;
            }
            if (last >= 0
                    && events.get(last).kind.equals(event.kind)
                    && Objects.equals(events.get(last).context, event.context)) {
                events.set(last, repeated(events.get(last)));
            } else {
                events.add(event);
            }
            signal();
        }

        /** Ends the registration of a deleted directory. */
        void invalidate() {
            cancel();
            signal();
        }

        @Override
        public boolean isValid() {
            return isValid;
        }

        @Override
        public List<WatchEvent<?>> pollEvents() {
            List<WatchEvent<?>> taken = new ArrayList<>(events);
            events.clear();
            return taken;
        }

        @Override
        public boolean reset() {
            if (isSignalled && isValid) {
                isSignalled = false;
                if (!events.isEmpty()) {
                    signal();
                }
            }
            return isValid;
        }

        @Override
        public void cancel() {
            isValid = false;
            watches.remove(this);
        }

        @Override
        public Path watchable() {
            return path;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return hash * (2 * path.hashCode() + 1);
        }

        private NodeWatchService service() {
            return NodeWatchService.this;
        }

        private void signal() {
            if (!isSignalled) {
                isSignalled = true;
                signalled.add(this);
                waiters.wakeAll();
            }
        }
    }

    private static <T> Event<T> repeated(Event<T> event) {
        return new Event<>(event.kind, event.context, event.count + 1);
    }
}
