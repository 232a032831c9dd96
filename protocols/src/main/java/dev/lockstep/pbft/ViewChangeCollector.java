package dev.lockstep.pbft;

import dev.lockstep.node.NodeContext;
import dev.lockstep.pbft.ViewMessage.FetchViewChanges;
import dev.lockstep.pbft.ViewMessage.Named;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import dev.lockstep.pbft.ViewMessage.ViewChangeAck;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects the view-change messages that a new-view message references (TOCS §4.5.4). A replica usually has most of
 * them from their senders, and fetches the rest from the primary. It accepts a forwarded message if its own MAC is
 * valid, or if f + 1 replicas vouch for the message: the primary through its new-view message, and others through
 * acknowledgments. A faulty sender whose MACs are valid for only some replicas therefore cannot keep any replica out of
 * the view.
 *
 * <p>One new-view message is retained per primary, so a faulty primary cannot evict those of others.
 */
final class ViewChangeCollector {

    private final Replica replica;
    private final ViewChangeValidator check;
    private final Acknowledgments acknowledgments;
    /** The latest view-change message received directly from each replica. */
    private final @Nullable ViewChange[] latest;
    /** The incomplete new-view messages, by primary. */
    private final Map<Integer, PendingNewView> pending = new TreeMap<>();
    /** The view-change messages that support the current view. */
    private List<ViewChange> retained = List.of();

    private int fetchCount;

    ViewChangeCollector(
            Replica replica,
            ViewChangeValidator check,
            Acknowledgments acknowledgments,
            @Nullable ViewChange[] latest) {
        this.replica = replica;
        this.check = check;
        this.acknowledgments = acknowledgments;
        this.latest = latest;
    }

    ViewChangeValidator validator() {
        return check;
    }

    /** Starts collecting for an authenticated new-view message. Returns it if it is already complete, or null. */
    @Nullable
    PendingNewView collect(NodeContext context, CodedNewView newView) {
        PendingNewView known = pending.get(newView.replica());
        if (known != null
                && (known.newView().view() > newView.view() || known.newView().equals(newView))) {
            return null;
        }
        PendingNewView collecting = new PendingNewView(newView);
        for (int position = 0; position < newView.named().size(); position++) {
            ViewChange local = latest(newView.view(), newView.named().get(position));
            if (local != null) {
                collecting.put(position, local);
                collecting.markAuthentic(position);
            }
        }
        pending.put(newView.replica(), collecting);
        if (!collecting.isComplete()) {
            sendFetch(context, newView.replica(), collecting, true);
        }
        return completed(collecting);
    }

    /** Handles a direct or forwarded view-change message. Returns the new view that it completes, or null. */
    @Nullable
    PendingNewView onViewChange(NodeContext context, ViewChange message) {
        PendingNewView collecting = ofView(message.view());
        int position = collecting == null ? -1 : collecting.position(message.named());
        if (collecting == null || position < 0 || collecting.isAuthentic(position)) {
            return null;
        }
        boolean isNew = !collecting.isFound(position);
        if (isNew && !check.isWellFormed(message)) {
            return null;
        }
        collecting.put(position, message);
        if (check.isAuthentic(context, message) || isVouchedFor(collecting, position)) {
            collecting.markAuthentic(position);
        } else if (isNew) {
            requestAcks(context, collecting);
        }
        return completed(collecting);
    }

    /** Handles a view-change acknowledgment. Returns the new view that it completes, or null. */
    @Nullable
    PendingNewView onAck(ViewChangeAck message) {
        PendingNewView collecting = ofView(message.view());
        int position = collecting == null ? -1 : collecting.position(message.viewChange());
        if (collecting == null
                || position < 0
                || !collecting.isFound(position)
                || !isVouchedFor(collecting, position)) {
            return null;
        }
        collecting.markAuthentic(position);
        return completed(collecting);
    }

    /** Returns the referenced view-change message if this replica has it, or null. */
    @Nullable
    ViewChange find(long view, Named wanted) {
        ViewChange local = latest(view, wanted);
        for (int i = 0; local == null && i < retained.size(); i++) {
            ViewChange other = retained.get(i);
            if (other.view() == view
                    && other.replica() == wanted.replica()
                    && other.named().equals(wanted)) {
                local = other;
            }
        }
        return local;
    }

    /** Retains the current view's supporting view-change messages, for replicas that lack them. */
    void retain(List<ViewChange> viewChanges) {
        retained = viewChanges;
    }

    /** Discards the pending new-view messages that a change of view has made obsolete. */
    void onViewChanged() {
        pending.values().removeIf(collecting -> {
            long view = collecting.newView().view();
            return view < replica.view() || (view == replica.view() && replica.isActive());
        });
    }

    /**
     * Retries after a stall. Requests missing messages from the primary and from one peer, chosen round-robin, and
     * requests acknowledgments of unauthenticated messages from all backups.
     */
    void fetch(NodeContext context) {
        for (PendingNewView collecting : pending.values()) {
            int others = replica.quorums.replicas() - 1;
            sendFetch(context, (replica.id + 1 + fetchCount++ % others) % replica.quorums.replicas(), collecting, true);
            sendFetch(context, collecting.newView().replica(), collecting, true);
            requestAcks(context, collecting);
        }
    }

    private void sendFetch(NodeContext context, int peer, PendingNewView collecting, boolean whole) {
        List<Named> wanted = collecting.unresolved(whole);
        if (!wanted.isEmpty()) {
            Authenticator authenticator = replica.authentication.directForOne(context);
            long view = collecting.newView().view();
            context.send(peer, new FetchViewChanges(view, wanted, whole, replica.id, authenticator));
        }
    }

    private void requestAcks(NodeContext context, PendingNewView collecting) {
        for (int peer = 0; peer < latest.length; peer++) {
            if (peer != replica.id && peer != collecting.newView().replica()) {
                sendFetch(context, peer, collecting, false);
            }
        }
    }

    /** Returns whether f + 1 replicas, counting the primary, vouch for the message at the given position. */
    private boolean isVouchedFor(PendingNewView collecting, int position) {
        CodedNewView newView = collecting.newView();
        int others = acknowledgments.count(newView.view(), newView.named().get(position), newView.replica());
        return 1 + others >= replica.quorums.weak();
    }

    private @Nullable PendingNewView completed(PendingNewView collecting) {
        if (!collecting.isComplete()) {
            return null;
        }
        pending.remove(collecting.newView().replica());
        return collecting;
    }

    private @Nullable PendingNewView ofView(long view) {
        PendingNewView collecting = pending.get(replica.quorums.primary(view));
        return collecting != null && collecting.newView().view() == view ? collecting : null;
    }

    private @Nullable ViewChange latest(long view, Named wanted) {
        ViewChange known = latest[wanted.replica()];
        return known != null
                        && known.view() == view
                        && known.authenticatedName().equals(wanted)
                ? known
                : null;
    }
}
