package dev.lockstep.threads.net;

import dev.lockstep.random.Mix;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Poll;
import dev.lockstep.threads.scheduler.Scheduler;
import dev.lockstep.threads.scheduler.WaitQueue;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.IllegalSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelector;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.Spliterator;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A level-triggered selector. It never calls {@code begin} or {@code end}, which act on the real thread. */
final class GuestSelector extends AbstractSelector {
    private static final long NO_WAIT = -1;

    private final Scheduler scheduler;
    private final WaitQueue waiters;

    /** Like the JDK's key set, these may change while a thread iterates over them. Keys are selected in this order. */
    private final List<GuestSelectionKey> keys = new CopyOnWriteArrayList<>();

    private final Set<SelectionKey> selected = new LinkedHashSet<>();
    private boolean isWoken;
    private long registrations;

    GuestSelector(Tcp tcp) {
        super(GuestSelectorProvider.INSTANCE);
        scheduler = tcp.scheduler;
        waiters = new WaitQueue(scheduler);
    }

    @Override
    protected SelectionKey register(AbstractSelectableChannel channel, int operations, @Nullable Object attachment) {
        requireOpen();
        GuestSelectionKey key = new GuestSelectionKey(this, channel, endpointOf(channel));
        key.interestOps(operations).attach(attachment);
        keys.add(positionOfNewKey(), key);
        key.endpoint.keys.add(key);
        return key;
    }

    /** The JDK keeps keys in hash sets, so their order differs between processes, but not between selections. */
    private int positionOfNewKey() {
        return Math.floorMod(Mix.mix(Incarnation.current().hashSalt(), registrations++), keys.size() + 1);
    }

    private static Endpoint endpointOf(AbstractSelectableChannel channel) {
        if (channel instanceof GuestSocketChannel socket) {
            return socket.connection;
        }
        if (channel instanceof GuestServerSocketChannel server) {
            return server.listener;
        }
        if (channel instanceof GuestDatagramChannel datagrams) {
            return datagrams.endpoint;
        }
        if (channel instanceof GuestPipe.Source source) {
            return source.end;
        }
        if (channel instanceof GuestPipe.Sink sink) {
            return sink.end;
        }
        throw new IllegalSelectorException();
    }

    @Override
    public Set<SelectionKey> keys() {
        requireOpen();
        return Collections.unmodifiableSet(new AbstractSet<GuestSelectionKey>() {
            @Override
            public Iterator<GuestSelectionKey> iterator() {
                return keys.iterator();
            }

            @Override
            public Spliterator<GuestSelectionKey> spliterator() {
                return keys.spliterator();
            }

            @Override
            public int size() {
                return keys.size();
            }
        });
    }

    @Override
    public Set<SelectionKey> selectedKeys() {
        requireOpen();
        return selected;
    }

    @Override
    public int selectNow() {
        return selectExclusively(null, NO_WAIT);
    }

    @Override
    public int selectNow(Consumer<SelectionKey> action) {
        return selectExclusively(Objects.requireNonNull(action), NO_WAIT);
    }

    @Override
    public int select() {
        return selectExclusively(null, 0);
    }

    @Override
    public int select(long timeoutMillis) {
        return selectExclusively(null, checked(timeoutMillis));
    }

    @Override
    public int select(Consumer<SelectionKey> action, long timeoutMillis) {
        return selectExclusively(Objects.requireNonNull(action), checked(timeoutMillis));
    }

    @Override
    public Selector wakeup() {
        isWoken = true;
        signal();
        return this;
    }

    @Override
    protected void implCloseSelector() {
        keys.forEach(SelectionKey::cancel);
        removeCancelled();
        signal();
    }

    @Override
    public String toString() {
        return "Selector[keys=" + keys.size() + "]";
    }

    void signal() {
        waiters.wakeAll();
    }

    private int selectExclusively(@Nullable Consumer<SelectionKey> action, long timeoutMillis) {
        scheduler.monitors().enter(this);
        try {
            requireOpen();
            awaitReady(timeoutMillis);
            isWoken = false;
            removeCancelled();
            return action == null ? updateSelected() : consumeReady(action);
        } finally {
            scheduler.monitors().exit(this);
        }
    }

    private void awaitReady(long timeoutMillis) {
        removeCancelled();
        keys.forEach(GuestSelectionKey::beginSelection);
        long deadlineNanos = timeoutMillis == NO_WAIT ? scheduler.nowNanos() : waiters.deadlineAfter(timeoutMillis);
        if (!mustWait(deadlineNanos)) {
            scheduler.poll(Poll.SOCKET);
            return;
        }
        do {
            waiters.await(deadlineNanos);
        } while (mustWait(deadlineNanos));
    }

    private boolean mustWait(long deadlineNanos) {
        if (isWoken
                || !isOpen()
                || scheduler.nowNanos() >= deadlineNanos
                || scheduler.running().isInterrupted()) {
            return false;
        }
        for (GuestSelectionKey key : keys) {
            if (key.poll() != 0) {
                return false;
            }
        }
        return true;
    }

    private int updateSelected() {
        int updated = 0;
        for (GuestSelectionKey key : keys) {
            int operations = key.poll();
            if (operations != 0 && key.markReady(operations, !selected.add(key))) {
                updated++;
            }
        }
        return updated;
    }

    private int consumeReady(Consumer<SelectionKey> action) {
        int consumed = 0;
        for (GuestSelectionKey key : keys) {
            if (key.markReady(key.poll(), false)) {
                consumed++;
                action.accept(key);
                requireOpen();
            }
        }
        return consumed;
    }

    private void removeCancelled() {
        if (cancelledKeys().isEmpty()) {
            return;
        }
        cancelledKeys().clear();
        for (GuestSelectionKey key : List.copyOf(keys)) {
            if (!key.isValid()) {
                keys.remove(key);
                selected.remove(key);
                key.endpoint.keys.remove(key);
                deregister(key);
            }
        }
    }

    private void requireOpen() {
        if (!isOpen()) {
            throw new ClosedSelectorException();
        }
    }

    private static long checked(long timeoutMillis) {
        if (timeoutMillis < 0) {
            throw new IllegalArgumentException("Negative timeout");
        }
        return timeoutMillis;
    }
}
