package dev.lockstep.realtime;

import dev.lockstep.node.NodeContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The mail of a node. Any thread adds; the one that has the node takes. */
final class Inbox {

    private final int node;
    private final int limit;
    private final FullInbox whenFull;
    private final Deque<Mail> lying = new ArrayDeque<>();

    Inbox(int node, int limit, FullInbox whenFull) {
        this.node = node;
        this.limit = limit;
        this.whenFull = whenFull;
    }

    /** Adds what is never lost: timers, the node's own messages, input from outside. */
    synchronized void add(Mail mail) {
        lying.add(mail);
    }

    /** Adds a message of another node. Returns false if there was no room, so that this or an older one is lost. */
    synchronized boolean offer(Mail.Letter letter) {
        boolean hasRoom = lying.size() < limit;
        if (hasRoom || (whenFull == FullInbox.DROP_OLDEST && dropOldest())) {
            lying.add(letter);
        } else {
            letter.release().run();
        }
        return hasRoom;
    }

    /** Takes the next mail, unless there are orders: who sees mail sees every order that was given before it, and that comes first. */
    synchronized @Nullable Mail takeAfter(Queue<Runnable> orders) {
        Mail mail = orders.isEmpty() ? lying.poll() : null;
        if (mail instanceof Mail.Letter letter) {
            letter.release().run();
        }
        return mail;
    }

    synchronized boolean isEmpty() {
        return lying.isEmpty();
    }

    private boolean dropOldest() {
        for (Iterator<Mail> mail = lying.iterator(); mail.hasNext(); ) {
            if (mail.next() instanceof Mail.Letter letter
                    && letter.from() != node
                    && letter.from() != NodeContext.ENVIRONMENT) {
                mail.remove();
                letter.release().run();
                return true;
            }
        }
        return false;
    }
}
