package dev.lockstep.hosting;

import dev.lockstep.node.NodeContext;
import org.jspecify.annotations.Nullable;

/**
 * Lends the context of the callback that runs to objects that live longer, and refuses whoever asks at another time or on
 * another thread.
 */
final class Turn {

    private volatile @Nullable NodeContext context;
    /** The one that runs the callback, or ran the last one. */
    private volatile @Nullable Thread thread;

    private volatile @Nullable IllegalStateException trespass;
    private volatile int node;

    /**
     * A callback begins.
     *
     * @throws IllegalStateException if a thread of the guest's own has used a service meanwhile; it may have swallowed what it
     *     was told
     */
    void begin(NodeContext running) {
        IllegalStateException told = trespass;
        if (told != null) {
            trespass = null;
            throw told;
        }
        node = running.id();
        thread = Thread.currentThread();
        context = running;
    }

    void end() {
        context = null;
    }

    /**
     * The context of the callback that runs now.
     *
     * @param user what needs it, for the message
     */
    NodeContext context(String user) {
        NodeContext running = context;
        Thread current = Thread.currentThread();
        if (running != null && current == thread) {
            return running;
        }
        IllegalStateException told =
                new IllegalStateException(user + " of node " + node + " was used outside its callbacks, by thread "
                        + current.getName() + ": use it only in a message handler or a task");
        if (current != thread) {
            trespass = told;
        }
        throw told;
    }
}
