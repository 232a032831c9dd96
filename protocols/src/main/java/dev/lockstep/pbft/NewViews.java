package dev.lockstep.pbft;

import dev.lockstep.node.NodeContext;
import dev.lockstep.pbft.NewViewRule.Decision;
import dev.lockstep.pbft.ViewMessage.FetchViewChanges;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import dev.lockstep.pbft.ViewMessage.ViewChangeAck;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of the view-change protocol that builds and verifies new-view messages. With signatures, a new-view message
 * embeds the view-change messages ({@link SignedNewViews}). With MACs, it references acknowledged view-change messages
 * by digest ({@link AcknowledgedNewViews}).
 */
sealed interface NewViews permits SignedNewViews, AcknowledgedNewViews {

    /**
     * A new-view message together with its supporting view-change messages.
     *
     * @param viewChanges the messages that the new view is based on
     * @param decision the view's initial state, or null if the new-view message is inconsistent with
     *     {@code viewChanges}
     */
    record Candidate(
            NewView newView,
            List<ViewChange> viewChanges,
            @Nullable Decision decision) {}

    /**
     * Builds the primary's new-view message, or returns null if more messages are needed.
     *
     * @param received the view-change messages for the view that were received directly, including the primary's own
     */
    @Nullable
    Candidate build(NodeContext context, List<ViewChange> received);

    /** Returns whether the primary may have a quorum of usable view-change messages. */
    default boolean hasQuorum() {
        return true;
    }

    /** Handles a direct or forwarded new-view message. Returns null if it is rejected or cannot be evaluated yet. */
    @Nullable
    Candidate onNewView(NodeContext context, NewView message);

    /** Returns whether a view-change message from its sender is valid, and consistent with what this replica has acknowledged. */
    boolean admits(NodeContext context, ViewChange message);

    /** Called for each view-change message for the pending view that was received directly from its sender. */
    default void accepted(NodeContext context, ViewChange message) {}

    /** Handles a direct or forwarded view-change message. Returns the new view that it completes, or null. */
    default @Nullable Candidate onViewChange(NodeContext context, ViewChange message) {
        return null;
    }

    /** Handles a view-change acknowledgment. Returns the new view that it completes, or null. */
    default @Nullable Candidate onAck(NodeContext context, int from, ViewChangeAck message) {
        return null;
    }

    /** Handles another replica's request for view-change messages. */
    default void onFetch(NodeContext context, int from, FetchViewChanges message) {}

    /** Sends this replica's acknowledgment when the journal releases it. */
    default void released(NodeContext context, ViewChangeAck ack) {}

    /** Called after this replica starts a view change or enters a view. */
    default void onViewChanged() {}

    /** Retains the current view's supporting view-change messages, for replicas that lack them. */
    default void retain(List<ViewChange> viewChanges) {}

    /** Requests the missing messages of pending new views again. Called when this replica is stalled. */
    default void fetchMissing(NodeContext context) {}

    /** Retransmits this replica's acknowledgments if {@code to} is the new primary. */
    default void retransmitAcks(NodeContext context, int to) {}
}
