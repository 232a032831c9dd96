package dev.lockstep.raft.invariants;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;
import static dev.lockstep.raft.RaftMessage.NOBODY;

import dev.lockstep.check.Undecided;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.raft.Configuration;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.RoleName;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the leader, the configurations and the time of the last disturbance. A disturbance is a fault, a membership
 * change or a leadership transfer, whether completed or only requested. For example, a removed server that is added
 * again may have raised its term by campaigning alone, and so depose the leader that brings it up to date. The
 * convergence checks apply once the cluster has been undisturbed for long enough to hold several elections.
 */
final class StabilityTracker {

    /** If one election in ten fails with a split vote, eight fail in a row with probability 10^-8. */
    private static final int ELECTIONS = 8;

    private final long boundNanos;
    private final Configuration[] used;

    private int fewestVoters;
    private long undisturbedSinceNanos;
    /** The number of administrative actions in progress. */
    private int actions;

    private int leader = NOBODY;
    private long leaderTerm;

    StabilityTracker(RaftOptions options, int servers, Configuration initial, Synchrony synchrony) {
        boundNanos = bound(options, synchrony.hop()).toNanos();
        undisturbedSinceNanos = synchrony.since().toNanos();
        used = new Configuration[servers];
        Arrays.fill(used, initial);
        fewestVoters = initial.voters().cardinality();
    }

    /** Returns how long a cluster may take to notice a failure and elect a leader. */
    static Duration bound(RaftOptions options, Duration hop) {
        return options.electionTimeoutMax()
                .plus(hop.multipliedBy(4))
                .multipliedBy(ELECTIONS)
                .plus(options.quiescence().maxDetectionDelay());
    }

    /** Updates the leader, the configurations and the time of the last disturbance. */
    void update(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof NodeLifecycle
                || event instanceof RaftEvent.TransferStarted
                || event instanceof RaftEvent.TransferGivenUp
                || event instanceof RaftEvent.ConfigurationUsed) {
            disturbed(timeNanos);
        } else if (event instanceof AdministrationEvent action) {
            actions += action instanceof AdministrationEvent.Requested ? 1 : -1;
            disturbed(timeNanos);
        }
        updateMembers(node, event);
    }

    /**
     * Updates only the leader and the configurations. It tests for classes, which is much faster than testing for
     * interfaces.
     */
    void updateMembers(int node, ProtocolEvent event) {
        if (event instanceof NodeLifecycle.Crashed) {
            leader = node == leader ? NOBODY : leader;
        } else if (event instanceof RaftEvent.ConfigurationUsed changed) {
            use(node, changed.configuration());
        } else if (event instanceof RaftEvent.ConfigurationCommitted committed) {
            use(node, committed.configuration());
        } else if (event instanceof RaftEvent.Recovered recovered) {
            use(node, recovered.configuration());
            for (int i = 0; i < recovered.entries().size(); i++) {
                Configuration later = recovered.entries().get(i).configuration();
                if (later != null) {
                    use(node, later);
                }
            }
        } else if (event instanceof RaftEvent.RoleChanged changed) {
            if (changed.to() == RoleName.LEADER && changed.term() >= leaderTerm) {
                leader = node;
                leaderTerm = changed.term();
            } else if (node == leader) {
                leader = NOBODY;
            }
        }
    }

    private void use(int server, Configuration configuration) {
        used[server] = configuration;
        fewestVoters = Math.min(fewestVoters, configuration.voters().cardinality());
    }

    /** Returns the number of voters in the smallest configuration that any server has used. */
    int fewestVoters() {
        return fewestVoters;
    }

    /** Returns whether the cluster has been undisturbed for so long that it must have converged. */
    boolean isDue(long timeNanos) {
        return actions == 0 && timeNanos - undisturbedSinceNanos > boundNanos;
    }

    long boundNanos() {
        return boundNanos;
    }

    long undisturbedSinceNanos() {
        return undisturbedSinceNanos;
    }

    /** Returns the leader of the latest term, or {@link dev.lockstep.raft.RaftMessage#NOBODY}. */
    int leader() {
        return leader;
    }

    /** Returns the term of the latest leader. */
    long leaderTerm() {
        return leaderTerm;
    }

    /** Returns the leader's configuration, or null if there is no leader. */
    @Nullable
    Configuration members() {
        return leader == NOBODY ? null : used[leader];
    }

    /** Returns the latest configuration in a server's log. */
    Configuration configurationOf(int server) {
        return used[server];
    }

    /** Returns the verdict for a check that could not run because the run ended too soon after a disturbance. */
    Undecided undecided(String check, long endNanos) {
        long disturbedUntilNanos = actions == 0 ? undisturbedSinceNanos : endNanos;
        return new Undecided(
                check,
                "the end of the run",
                0,
                "the last disturbance, at " + disturbedUntilNanos / NANOS_PER_SECOND + " s, was less than "
                        + boundNanos / NANOS_PER_SECOND + " s before the run ended at " + endNanos / NANOS_PER_SECOND
                        + " s");
    }

    private void disturbed(long timeNanos) {
        undisturbedSinceNanos = Math.max(undisturbedSinceNanos, timeNanos);
    }
}
