package org.example.primarybackup;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.node.ProtocolEvent;
import org.example.primarybackup.PrimaryBackupEvent.Answered;
import org.example.primarybackup.PrimaryBackupEvent.BecamePrimary;

/** Checks that a new primary has every write on which a reply of an earlier primary depended. */
final class AnsweredWritesSurvive implements Invariant {

    private long answered;
    private long failovers;

    @Override
    public String name() {
        return "answered-writes-survive";
    }

    @Override
    public Examined examined() {
        return Examined.of(failovers, "failovers after a write");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof Answered answer) {
            answered = Math.max(answered, answer.sequence());
        } else if (event instanceof BecamePrimary became && answered > 0) {
            check(node, became);
        }
    }

    private void check(int node, BecamePrimary became) {
        failovers++;
        if (became.sequence() < answered) {
            throw violation("node " + node + " became primary of view " + became.view() + " with " + became.sequence()
                            + (became.sequence() == 1 ? " write" : " writes")
                            + ", but clients have answers that depend on " + answered)
                    .rule("primary-lacks-write")
                    .nodes(node)
                    .term(became.view())
                    .index(became.sequence(), answered);
        }
    }
}
