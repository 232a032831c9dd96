package dev.lockstep.gossip;

import dev.lockstep.node.Internal;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.RuntimeFeature;
import java.time.Duration;

/**
 * Bounds the items that a node remembers in order to recognize duplicates. It keeps two generations of them, and drops
 * the older one whenever a new one begins. Ids increase with time, so it then treats every id up to the highest one that
 * it dropped as a duplicate.
 */
@Internal
public final class Generations {

    /** An item is remembered for at least this long. */
    public static final Duration LENGTH = Duration.ofMinutes(2);

    /** The highest dropped id while none has been dropped. Seeded rumors have negative ids. */
    public static final long NONE_DROPPED = Long.MIN_VALUE;

    private static final long LENGTH_NANOS = LENGTH.toNanos();

    private Generations() {}

    /** Returns the number of the current generation. It never changes in revisions that forget nothing. */
    public static int current(NodeContext context) {
        int generation = (int) (context.monotonicNanos() / LENGTH_NANOS);
        return generation != 0 && RuntimeFeature.BOUNDED_DEDUPLICATION.isIn(context) ? generation : 0;
    }
}
