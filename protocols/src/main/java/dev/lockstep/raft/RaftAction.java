package dev.lockstep.raft;

import dev.lockstep.node.ContentHash;
import dev.lockstep.protocol.AdministrativeAction;
import java.util.List;

/**
 * An administrative action on a Raft cluster. A client sends it to the leader and reports the outcome. Each action
 * names a target state, and is therefore idempotent.
 */
public sealed interface RaftAction extends AdministrativeAction {

    /**
     * Transfers leadership to another server (dissertation 3.10). Completes when that server is the leader.
     *
     * @param to the id of a voter
     */
    record TransferLeadership(int to) implements RaftAction {

        @Override
        public int sizeBytes() {
            return 4;
        }

        @Override
        public long contentHash() {
            return ContentHash.of("transfer-leadership").add(to).value();
        }
    }

    /**
     * Makes a server a voter. The server first catches up in rounds without a vote (dissertation 4.2.1). Completes when
     * the new configuration is committed.
     *
     * @param server the id of the server
     */
    record AddServer(int server) implements RaftAction {

        @Override
        public int sizeBytes() {
            return 4;
        }

        @Override
        public long contentHash() {
            return ContentHash.of("add-server").add(server).value();
        }
    }

    /**
     * Makes a server a learner, which receives the log but does not vote (dissertation 4.2.1). A voter is demoted.
     *
     * @param server the id of the server
     */
    record AddLearner(int server) implements RaftAction {

        @Override
        public int sizeBytes() {
            return 4;
        }

        @Override
        public long contentHash() {
            return ContentHash.of("add-learner").add(server).value();
        }
    }

    /**
     * Removes a voter or a learner. The leader may remove itself (dissertation 4.2.2).
     *
     * @param server the id of the server
     */
    record RemoveServer(int server) implements RaftAction {

        @Override
        public int sizeBytes() {
            return 4;
        }

        @Override
        public long contentHash() {
            return ContentHash.of("remove-server").add(server).value();
        }
    }

    /**
     * Replaces the set of voters in one change, using joint consensus (dissertation 4.3). New voters catch up first.
     * With single-server changes, the action is rejected if it adds or removes more than one voter.
     *
     * @param voters the ids of the new voters; not empty, and without duplicates
     */
    record ChangeVoters(List<Integer> voters) implements RaftAction {

        /** Sorts and validates the ids. */
        public ChangeVoters {
            voters = voters.stream().sorted().toList();
            if (voters.isEmpty()) {
                throw new IllegalArgumentException("voters=[] must have at least one server");
            }
            if (voters.stream().distinct().count() < voters.size()) {
                throw new IllegalArgumentException("voters=" + voters + " must not have a server twice");
            }
        }

        @Override
        public int sizeBytes() {
            return 4 * voters.size();
        }

        @Override
        public long contentHash() {
            ContentHash hash = ContentHash.of("change-voters");
            for (int voter : voters) {
                hash = hash.add(voter);
            }
            return hash.value();
        }
    }
}
