package dev.lockstep.gossip.swim;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.gossip.swim.MemberEvent.DeclaredDead;
import dev.lockstep.gossip.swim.MemberEvent.Suspected;
import dev.lockstep.node.LookupOnly;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a member declares a peer dead only after suspecting that incarnation for the full timeout (§4.2).
 * Lifeguard shortens the timeout with each independent confirmation, and confirmations are limited to the members whose
 * probe actually failed.
 */
@LookupOnly("witnesses are found by member and incarnation")
final class SuspicionTimeout implements Invariant {
    static final String NAME = "suspicion-timeout";

    private static final @Nullable Start[] NEVER_SUSPECTED = {};

    private final SwimOptions options;

    /** The open suspicions, indexed by suspect and then by suspecting node. Rows are allocated lazily. */
    private final @Nullable Start[][] open;

    /** The nodes whose probe of an incarnation has failed. */
    private final Map<Incarnation, BitSet> witnesses = new HashMap<>();

    /** The suspicions of one message share an instance, because a partition opens millions. */
    private @Nullable Start latest;

    private long deaths;

    private record Start(int incarnation, int groupSize, long localNanos) {}

    private record Incarnation(int member, int number) {}

    SuspicionTimeout(SwimOptions options, Cluster cluster) {
        this.options = options;
        this.open = new Start[cluster.replicas()][];
        Arrays.fill(open, NEVER_SUSPECTED);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Examined examined() {
        return Examined.of(deaths, "declarations of death");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof SwimEvent.BeliefChanged changed) {
            if (changed.before() == Status.SUSPECT) {
                row(changed.member())[node] = null;
            }
        } else if (event instanceof Suspected suspected) {
            Start start = new Start(suspected.incarnation(), suspected.groupSize(), suspected.localNanos());
            latest = start.equals(latest) ? latest : start;
            row(suspected.member())[node] = latest;
        } else if (event instanceof SwimEvent.ProbeFailed failed) {
            witnesses
                    .computeIfAbsent(new Incarnation(failed.target(), failed.incarnation()), first -> new BitSet())
                    .set(node);
        } else if (event instanceof DeclaredDead death) {
            deaths++;
            check(node, death);
        }
    }

    private @Nullable Start[] row(int member) {
        if (open[member].length == 0) {
            open[member] = new Start[open.length];
        }
        return open[member];
    }

    private void check(int node, DeclaredDead death) {
        Start suspicion = row(death.member())[node];
        if (suspicion == null || suspicion.incarnation() != death.incarnation()) {
            throw violation("node " + node + " declares member " + death.member() + " dead in incarnation "
                            + death.incarnation() + ", which it does not suspect")
                    .rule("not-suspected")
                    .nodes(node, death.member())
                    .term(death.incarnation());
        }
        BitSet failed = witnesses.get(new Incarnation(death.member(), death.incarnation()));
        int confirmations = failed == null ? 0 : failed.cardinality() - 1;
        long lastedNanos = death.localNanos() - suspicion.localNanos();
        long timeoutNanos = timeoutNanos(suspicion.groupSize(), confirmations);
        if (lastedNanos < timeoutNanos) {
            throw violation("node " + node + " declares member " + death.member() + " dead after suspecting it for "
                            + lastedNanos / NANOS_PER_SECOND + " s; with at most " + confirmations
                            + " confirmations the timeout is " + timeoutNanos / NANOS_PER_SECOND + " s")
                    .rule("declared-dead-early")
                    .nodes(node, death.member())
                    .term(death.incarnation());
        }
    }

    /** Computes Lifeguard's timeout independently of {@link Suspicion}, the code under test. */
    private long timeoutNanos(int groupSize, int confirmations) {
        SwimOptions.Lifeguard lifeguard = options.lifeguard();
        long minNanos = options.suspicionNanos(groupSize);
        long maxNanos = (long) (minNanos * lifeguard.factor(groupSize));
        double progress = StrictMath.log(confirmations + 1.0) / StrictMath.log(lifeguard.confirmations() + 1.0);
        return Math.max(minNanos, (long) (maxNanos - (maxNanos - minNanos) * progress));
    }
}
