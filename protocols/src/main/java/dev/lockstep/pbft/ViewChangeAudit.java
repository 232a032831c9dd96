package dev.lockstep.pbft;

import static dev.lockstep.node.NodeAssertions.check;
import static dev.lockstep.node.NodeAssertions.checkAtMost;

import dev.lockstep.node.NodeContext;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import org.jspecify.annotations.Nullable;

/**
 * Compares a replica's conduct in a view change with the messages that it holds. A deviation from OSDI'99 §4.5.2 usually
 * costs only another view, but it lets faulty replicas prevent progress.
 */
final class ViewChangeAudit {

    private final Replica replica;

    /** The latest view-change message from each replica, which {@link ViewChanges} maintains. */
    private final @Nullable ViewChange[] latest;

    ViewChangeAudit(Replica replica, @Nullable ViewChange[] latest) {
        this.replica = replica;
        this.latest = latest;
    }

    /** Called after a view-change message, which arrived in {@code viewBefore}, has been accepted. */
    void checkJoined(long viewBefore) {
        if (replica.view() != viewBefore) {
            checkAtMost(
                    replica.quorums.weak(),
                    requesters() - (hasRequested(replica.id, replica.view()) ? 1 : 0),
                    "a replica joins only a view that f + 1 others have reached");
        }
    }

    /** Called between callbacks. */
    void checkTimer(boolean isRunning) {
        if (!replica.isActive()) {
            check(
                    isRunning == (requesters() >= replica.quorums.quorum()),
                    "during a view change, the timer runs if and only if a quorum has reached the view");
        }
    }

    /** Called after a message for a future view has been handled. Reports it if it came from its author and had no effect. */
    void reportIfRejected(NodeContext context, int from, ViewMessage message) {
        if (message.replica() != from || !replica.quorums.contains(from)) {
            return;
        }
        if (message instanceof ViewChange && !hasRequested(from, message.view())) {
            context.emit(new PromiseEvent.Rejected(from, message.view(), false));
        } else if (message instanceof SignedNewView && (replica.view() != message.view() || !replica.isActive())) {
            context.emit(new PromiseEvent.Rejected(from, message.view(), true));
        }
    }

    /** Returns the number of view-change messages that this replica must acknowledge to a peer (TOCS §4.5.2). */
    int acksOwedTo(int peer) {
        int owed = 0;
        if (peer == replica.primary() && !replica.isActive() && !replica.authentication.signs()) {
            for (ViewChange known : latest) {
                if (known != null && known.view() == replica.view()) {
                    owed += known.replica() != replica.id && known.replica() != peer ? 1 : 0;
                }
            }
        }
        return owed;
    }

    private int requesters() {
        int count = 0;
        for (int sender = 0; sender < latest.length; sender++) {
            count += hasRequested(sender, replica.view()) ? 1 : 0;
        }
        return count;
    }

    private boolean hasRequested(int sender, long view) {
        ViewChange known = latest[sender];
        return known != null && known.view() >= view;
    }
}
