package dev.lockstep.raft;

import dev.lockstep.node.Internal;
import dev.lockstep.raft.MembershipOptions.Changes;
import dev.lockstep.raft.RaftAction.AddLearner;
import dev.lockstep.raft.RaftAction.AddServer;
import dev.lockstep.raft.RaftAction.ChangeVoters;
import dev.lockstep.raft.RaftAction.RemoveServer;
import dev.lockstep.raft.RaftAction.TransferLeadership;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Computes and validates the configuration changes that administrative actions request (dissertation 4.1 and 4.3). */
@Internal
public final class Reconfiguration {

    private Reconfiguration() {}

    /** Returns why an action is invalid for this number of replicas, or null if it is valid. */
    static @Nullable String argumentError(RaftAction action, int replicas) {
        return switch (action) {
            case TransferLeadership transfer -> argumentError("to", transfer.to(), replicas);
            case AddServer add -> argumentError("server", add.server(), replicas);
            case AddLearner add -> argumentError("server", add.server(), replicas);
            case RemoveServer remove -> argumentError("server", remove.server(), replicas);
            case ChangeVoters change -> {
                int first = change.voters().getFirst();
                int last = change.voters().getLast();
                yield argumentError("voters", first < 0 ? first : last, replicas);
            }
        };
    }

    private static @Nullable String argumentError(String field, int server, int replicas) {
        return server >= 0 && server < replicas
                ? null
                : field + "=" + server + " must be a server from 0 to " + (replicas - 1);
    }

    /** Returns the configuration that an action leads to, which equals {@code from} if the action changes nothing. */
    static Configuration target(Configuration from, RaftAction action) {
        BitSet voters = (BitSet) from.voters().clone();
        BitSet learners = (BitSet) from.learners().clone();
        switch (action) {
            case AddServer add -> voters.set(add.server());
            case AddLearner add -> {
                voters.clear(add.server());
                learners.set(add.server());
            }
            case RemoveServer remove -> {
                voters.clear(remove.server());
                learners.clear(remove.server());
            }
            case ChangeVoters change -> {
                voters.clear();
                change.voters().forEach(voters::set);
            }
            case TransferLeadership _ -> {}
        }
        return Configuration.of(voters, learners);
    }

    /** Returns why the transition between two configurations is not allowed, or null if it is. */
    static @Nullable String transitionError(Configuration from, Configuration to, Changes changes) {
        if (to.voters().isEmpty()) {
            return "server=" + from.voters().nextSetBit(0) + " must stay, as it is the last voter";
        }
        int difference = voterDifference(from, to);
        if (changes == Changes.SINGLE_SERVER && difference > 1) {
            return "voters=" + to.voters() + " must differ in one server from " + from.voters() + ", not in "
                    + difference
                    + ": with membership.changes=SINGLE_SERVER ask for one after the other,"
                    + " or choose membership.changes=JOINT_CONSENSUS";
        }
        return null;
    }

    /** Returns the configuration to append next: the target itself, or the joint configuration (dissertation 4.3). */
    static Configuration step(Configuration from, Configuration to, Changes changes) {
        return changes == Changes.JOINT_CONSENSUS && voterDifference(from, to) > 0 ? from.jointWith(to) : to;
    }

    /** Returns the servers that are voters in {@code to} but not in {@code from}. */
    static BitSet newVoters(Configuration from, Configuration to) {
        BitSet added = (BitSet) to.voters().clone();
        added.andNot(from.voters());
        return added;
    }

    /** Returns the number of voters that are added or removed. */
    public static int voterDifference(Configuration from, Configuration to) {
        BitSet different = (BitSet) from.voters().clone();
        different.xor(to.voters());
        return different.cardinality();
    }
}
