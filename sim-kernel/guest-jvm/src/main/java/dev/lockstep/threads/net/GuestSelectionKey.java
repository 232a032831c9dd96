package dev.lockstep.threads.net;

import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectionKey;

/** The registration of a simulated channel with a simulated selector. */
final class GuestSelectionKey extends AbstractSelectionKey {
    final Endpoint endpoint;

    private final GuestSelector selector;
    private final SelectableChannel channel;
    private int interest;

    /** The interest set when the selection began. As with epoll, a selection in progress misses later additions. */
    private int watched;

    private int ready;

    GuestSelectionKey(GuestSelector selector, SelectableChannel channel, Endpoint endpoint) {
        this.selector = selector;
        this.channel = channel;
        this.endpoint = endpoint;
    }

    void beginSelection() {
        watched = interest;
    }

    /** Returns the operations that the current selection would report. */
    int poll() {
        return isValid() ? endpoint.readyOps() & watched & interest : 0;
    }

    /** Updates the ready set, and returns whether the key counts as updated. */
    boolean markReady(int operations, boolean wasSelected) {
        int before = wasSelected ? ready : 0;
        ready = before | operations;
        return ready != before;
    }

    void signal() {
        if (poll() != 0) {
            selector.signal();
        }
    }

    @Override
    public SelectableChannel channel() {
        return channel;
    }

    @Override
    public Selector selector() {
        return selector;
    }

    @Override
    public int interestOps() {
        requireValid();
        return interest;
    }

    @Override
    public SelectionKey interestOps(int operations) {
        requireValid();
        if ((operations & ~channel.validOps()) != 0) {
            throw new IllegalArgumentException("Invalid operations: " + operations);
        }
        interest = operations;
        return this;
    }

    @Override
    public int readyOps() {
        requireValid();
        return ready;
    }

    @Override
    public String toString() {
        return "channel=" + channel + (isValid() ? ", interestOps=" + interest + ", readyOps=" + ready : ", invalid");
    }

    private void requireValid() {
        if (!isValid()) {
            throw new CancelledKeyException();
        }
    }
}
