package dev.lockstep.realtime;

import dev.lockstep.node.NodeContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The inbox of a node. Any thread may add to it, and only the thread that currently runs the node takes from it. */
final class Inbox {

    /** The bound on the unread messages from a transport that encodes them. */
    static final int WINDOW_BYTES = 16 << 20;

    /** The objects of a queued message take about this much heap in addition to its content. */
    static final int OVERHEAD_BYTES = 128;

    /** What became of an offered message. */
    enum Admission {
        ACCEPTED,
        /** This or an older message was dropped. */
        FULL_INBOX,
        FULL_WINDOW,
        RECEIVER_DOWN
    }

    private final int node;
    private final int limit;
    private final FullInbox whenFull;
    private final Deque<InboxItem> items = new ArrayDeque<>();
    private long windowBytes;

    Inbox(int node, int limit, FullInbox whenFull) {
        this.node = node;
        this.limit = limit;
        this.whenFull = whenFull;
    }

    /** Adds an item that is never dropped: a wake-up, a message from the node itself, or external input. */
    synchronized void add(InboxItem item) {
        items.add(item);
    }

    /** Adds a message from another node. Any room in the window admits it, so that it may be larger than the window. */
    synchronized Admission offer(InboxItem.Envelope envelope) {
        if (windowBytes >= WINDOW_BYTES) {
            return Admission.FULL_WINDOW;
        }
        boolean hasRoom = items.size() < limit;
        if (hasRoom || (whenFull == FullInbox.DROP_OLDEST && dropOldest())) {
            items.add(envelope);
            windowBytes += envelope.windowBytes();
        }
        return hasRoom ? Admission.ACCEPTED : Admission.FULL_INBOX;
    }

    /**
     * Takes the next item, unless commands are pending. A thread that sees an item also sees every command issued
     * before it, and those must run first.
     */
    synchronized @Nullable InboxItem takeAfter(Queue<Runnable> commands) {
        InboxItem item = commands.isEmpty() ? items.poll() : null;
        if (item instanceof InboxItem.Envelope envelope) {
            windowBytes -= envelope.windowBytes();
        }
        return item;
    }

    synchronized boolean isEmpty() {
        return items.isEmpty();
    }

    private boolean dropOldest() {
        for (Iterator<InboxItem> item = items.iterator(); item.hasNext(); ) {
            if (item.next() instanceof InboxItem.Envelope envelope
                    && envelope.from() != node
                    && envelope.from() != NodeContext.ENVIRONMENT) {
                item.remove();
                windowBytes -= envelope.windowBytes();
                return true;
            }
        }
        return false;
    }
}
