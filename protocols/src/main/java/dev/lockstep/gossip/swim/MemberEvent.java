package dev.lockstep.gossip.swim;

import dev.lockstep.node.ProtocolEvent;

/** What members report for the checks of this package, in addition to {@link SwimEvent}. */
sealed interface MemberEvent extends ProtocolEvent {
    /** A replica tries to join through this contact until it is a member. */
    record Contacting(int contact) implements MemberEvent {}

    /** A member starts to announce that it leaves, in this incarnation. */
    record Leaving(int incarnation) implements MemberEvent {}

    /**
     * A member starts to suspect an incarnation of another one.
     *
     * @param groupSize number of members in its view
     * @param localNanos on its monotonic clock, which may drift
     */
    record Suspected(int member, int incarnation, int groupSize, long localNanos) implements MemberEvent {}

    /** A member declares another one dead on its own evidence, at this time of its monotonic clock. */
    record DeclaredDead(int member, int incarnation, long localNanos) implements MemberEvent {}
}
