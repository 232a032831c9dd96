package dev.lockstep.cluster;

import dev.lockstep.cluster.Messages.Envelope;
import dev.lockstep.kernel.Arrival;
import java.util.List;

/**
 * Holds or drops a selection of {@link Messages} until {@link #release} or {@link TestCluster#heal}. If both a hold and a drop
 * rule match a message, it is dropped.
 */
public final class MessageRule {

    private final TestCluster cluster;
    private final Messages selection;
    private final boolean drops;
    private int matched;

    MessageRule(TestCluster cluster, Messages selection, boolean drops) {
        this.cluster = cluster;
        this.selection = selection;
        this.drops = drops;
    }

    /** Returns the number of messages that this rule has held or dropped so far. */
    public int matched() {
        return matched;
    }

    /** Returns the matching messages that are currently held, oldest first. */
    public List<Envelope> held() {
        return selection.held();
    }

    /** Ends the rule, and delivers the held messages that no other rule holds, oldest first. */
    public void release() {
        cluster.rules().remove(List.of(this));
    }

    /** Applies the rule to a message, and returns whether it matches. */
    boolean take(Arrival arrival) {
        boolean matches = selection.matches(arrival);
        matched += matches ? 1 : 0;
        return matches;
    }

    Messages selection() {
        return selection;
    }

    boolean drops() {
        return drops;
    }

    @Override
    public String toString() {
        return (drops ? "drop " : "hold ") + selection;
    }
}
