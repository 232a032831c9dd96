package dev.lockstep.catalog;

/**
 * The descriptions of the released catalog scenarios, which must not be reworded. They are part of the scenario hash,
 * by which older exploration directories are resumed and the run database groups runs.
 *
 * <p>{@code lockstep list} shows the description of the catalog entry instead, which may change. A new entry can use
 * the same text for both.
 */
final class ReleasedDescriptions {

    static final String GOSSIP_ANTI_ENTROPY =
            "a hundred replicas of a map become equal: time and cost by how much they differ";
    static final String GOSSIP_ANTI_ENTROPY_UNDER_FAULTS =
            "replicas of a map under random faults: all become equal within the bound of the options; try --trials 2000";
    static final String GOSSIP_AT_SCALE =
            "one rumor among 100,000 nodes in five regions until all know it, with time and memory that it takes";
    static final String GOSSIP_BROADCAST_COMPARE =
            "flooding, rumors and trees over HyParView: reach, copies and hops, with and without crashes";
    static final String GOSSIP_DEMERS =
            "Tables 1 to 3 of Demers et al. (1987) and the rounds of simple epidemics, beside the published figures";
    static final String GOSSIP_LIFEGUARD =
            "false positives of SWIM with and without Lifeguard when members stall, beside what was published";
    static final String GOSSIP_RUMOR =
            "one rumor among 1,000 nodes, over many trials, beside theory and the tables of Demers et al. (1987)";
    static final String GOSSIP_SWIM =
            "SWIM from 10 to 10,000 members beside theory, and with and without Lifeguard under pauses";
    static final String GOSSIP_SWIM_UNDER_FAULTS =
            "SWIM under random faults: all views become right within the bound of the options; try --trials 2000";
    static final String PBFT_ACROSS_REGIONS =
            "four PBFT replicas over four AWS regions serve clients through a primary crash, a partition and loss";
    static final String PBFT_BYZANTINE =
            "PBFT with f Byzantine replicas, Byzantine clients and bad links by the seed; try --trials 1000";
    static final String PBFT_NORMAL =
            "PBFT without faults, one operation at a time: messages and latency beside the theory";
    static final String PBFT_QUORUMS = "PBFT without faults under a light load, to be compared with raft-quorums";
    static final String PBFT_RECOVERY =
            "PBFT outlives an attacker who takes one replica after the other, as each is rebooted and recovers";
    static final String PBFT_UNDER_FAULTS =
            "PBFT under a fault plan drawn from the seed, then healed: safety, then liveness; try --trials 300";
    static final String PBFT_UNTUNED =
            "four PBFT replicas over four AWS regions that order one request at a time, to be tuned";
    static final String PBFT_VIEW_CHANGE =
            "PBFT gives up primaries that crashed, twice in a row and once more, and loses nothing";
    static final String QUEUEING =
            "mean wait of M/M/1, M/D/1, M/G/1, M/M/2 and M/M/1/10, and more, beside closed forms; see --set experiment.*";
    static final String RAFT_ACROSS_REGIONS =
            "five Raft replicas over five AWS regions serve clients through a leader crash, a partition and loss";
    static final String RAFT_ELECTION =
            "time that a Raft cluster takes to get a leader, over many trials; see --set experiment.*";
    static final String RAFT_EVERYTHING =
            "Raft with everything on under faults and administration drawn from the seed; try --trials 1000";
    static final String RAFT_FIGURE_16 =
            "Figure 16 of the Raft paper, randomness and scale of timeouts, beside the published numbers";
    static final String RAFT_GROUPS =
            "1,000 Raft clusters of five servers in one simulation, with 100,000 operations per second in all";
    static final String RAFT_ON_THREADS =
            "three busy Raft replicas in one data centre, for 'lockstep real': threads beside virtual time";
    static final String RAFT_QUORUMS = "Raft without faults under a light load, to be compared with pbft-quorums";
    static final String RAFT_SPLIT_VOTES = "how often votes are split in the first election, beside the closed form";
    static final String RAFT_THROUGHPUT =
            "throughput of Raft over clients and servers, beside the closed form for the leader's CPU and network card";
    static final String RAFT_UNDER_FAULTS =
            "Raft under a fault plan drawn from the seed, then healed: safety, then liveness; try --trials 1000";
    static final String RAFT_UNTUNED =
            "five Raft replicas over three AWS regions with batches and a window of one entry, to be tuned";
    static final String RAFT_WIDE_AREA =
            "elections over a wide area with equal and different logs, beside the published means";

    private ReleasedDescriptions() {}
}
