package dev.lockstep.gossip.rumor;

import dev.lockstep.node.ContentHash;
import java.util.BitSet;

/**
 * A recipient's feedback on a batch of rumors.
 *
 * @param rumors the rumors that it received
 * @param needed for each position, whether the rumor was new to the recipient; must not be modified
 */
record RumorFeedback(RumorBatch rumors, BitSet needed) {

    /** Empty feedback, used when no rumors were received or the variant does not use feedback. */
    static final RumorFeedback NONE = new RumorFeedback(RumorBatch.EMPTY, new BitSet());

    private static final int ID_BYTES = 8;

    boolean isNeeded(int position) {
        return needed.get(position);
    }

    int wireBytes() {
        return ID_BYTES * rumors.size() + Math.ceilDiv(rumors.size(), Byte.SIZE);
    }

    void addTo(ContentHash hash) {
        rumors.addTo(hash);
        for (int i = needed.nextSetBit(0); i >= 0; i = needed.nextSetBit(i + 1)) {
            hash.add(i);
        }
    }
}
