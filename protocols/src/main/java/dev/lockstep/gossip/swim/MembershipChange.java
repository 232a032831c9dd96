package dev.lockstep.gossip.swim;

import dev.lockstep.node.ContentHash;
import dev.lockstep.protocol.AdministrativeAction;

/** A join or leave that a scenario's administration can request. */
public sealed interface MembershipChange extends AdministrativeAction {

    /** Returns the replica that joins or leaves. */
    int node();

    @Override
    default int sizeBytes() {
        return 2 * Integer.BYTES;
    }

    /**
     * Makes a replica join the group.
     *
     * @param node the joining replica
     * @param contact the member through which it joins
     */
    record Join(int node, int contact) implements MembershipChange {

        @Override
        public long contentHash() {
            return ContentHash.of("join").add(node).add(contact).value();
        }
    }

    /**
     * Makes a member leave gracefully. It stops being a member once it has disseminated its departure.
     *
     * @param node the leaving member
     */
    record Leave(int node) implements MembershipChange {

        @Override
        public long contentHash() {
            return ContentHash.of("leave").add(node).value();
        }
    }
}
