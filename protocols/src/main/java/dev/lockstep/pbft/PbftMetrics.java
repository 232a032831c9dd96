package dev.lockstep.pbft;

import dev.lockstep.protocol.Metric;
import java.util.List;

/** The definitions of the metrics that PBFT reports. */
final class PbftMetrics {

    static final List<Metric> ALL = List.of(
            Metric.count("batches", "Batches that primaries proposed.").neutral(),
            Metric.count("committedBatches", "Batches that a quorum committed in the view of their proposal.")
                    .neutral(),
            Metric.number("requestsPerBatchMean", "Mean number of requests in a batch.")
                    .neutral()
                    .absentWhen("there was no batch"),
            Metric.count("requestsPerBatchMax", "Requests in the largest batch.")
                    .neutral()
                    .absentWhen("there was no batch")
                    .acrossGroups(Metric.Aggregation.MAX),
            Metric.number("cutsPerBatchMean", "Fraction of batches that could not hold all waiting requests.")
                    .neutral()
                    .absentWhen("there was no batch"),
            Metric.fraction("windowFullShare", "Fraction of batches delayed by the limit on batches in flight.")
                    .neutral()
                    .absentWhen("there was no batch"),
            Metric.number("prePreparesPerBatch", "Pre-prepares sent per batch, without retransmissions.")
                    .lowerIsBetter()
                    .absentWhen("there was no batch"),
            Metric.number("prePreparesPerBatchExpected", "Pre-prepares per batch without faults: n - 1.")
                    .neutral(),
            Metric.number("preparesPerBatch", "Prepares that correct replicas sent per batch, without retransmissions.")
                    .lowerIsBetter()
                    .absentWhen("there was no batch"),
            Metric.number("preparesPerBatchExpected", "Prepares per batch without faults: (n - 1)^2.")
                    .neutral(),
            Metric.number("commitsPerBatch", "Commits that correct replicas sent per batch, without retransmissions.")
                    .lowerIsBetter()
                    .absentWhen("there was no batch"),
            Metric.number("commitsPerBatchExpected", "Commits per batch without faults: n (n - 1).")
                    .neutral(),
            Metric.millis("commitLatencyMillisMean", "Mean time from a pre-prepare until a quorum has committed.")
                    .lowerIsBetter()
                    .absentWhen("no batch was committed"),
            Metric.millis("commitLatencyMillisP50", "Median time from a pre-prepare until a quorum has committed.")
                    .lowerIsBetter()
                    .absentWhen("no batch was committed"),
            Metric.millis(
                            "commitLatencyMillisP99",
                            "99th percentile of the time from a pre-prepare until a quorum has committed.")
                    .lowerIsBetter()
                    .absentWhen("no batch was committed")
                    .acrossGroups(Metric.Aggregation.MAX),
            Metric.count("requestsAskedAgain", "Times that a client timed out and sent its request to all replicas.")
                    .lowerIsBetter(),
            Metric.count("batchesTakenBack", "Tentative executions that were rolled back.")
                    .lowerIsBetter(),
            Metric.count("viewChangesStarted", "Times that a replica started a view change.")
                    .lowerIsBetter(),
            Metric.count("viewChangesUnfinished", "View changes still in progress at the end.")
                    .lowerIsBetter(),
            Metric.count("viewsEntered", "Views that began after the first one.")
                    .lowerIsBetter(),
            Metric.number("highestView", "Highest view that a replica entered.")
                    .lowerIsBetter()
                    .acrossGroups(Metric.Aggregation.MAX),
            Metric.count("newViewsRefused", "New-view messages that replicas rejected.")
                    .neutral(),
            Metric.seconds(
                            "viewChangeSecondsMean",
                            "Mean time from f + 1 replicas requesting a later view until one enters it.")
                    .lowerIsBetter()
                    .absentWhen("no view change completed"),
            Metric.seconds(
                            "viewChangeSecondsMax",
                            "Longest time from f + 1 replicas requesting a later view until one enters it.")
                    .lowerIsBetter()
                    .absentWhen("no view change completed")
                    .acrossGroups(Metric.Aggregation.MAX),
            Metric.seconds(
                            "viewChangeSecondsP50",
                            "Median time from f + 1 replicas requesting a later view until one enters it.")
                    .lowerIsBetter()
                    .absentWhen("no view change completed"),
            Metric.seconds(
                            "viewChangeSecondsP95",
                            "95th percentile of the time from f + 1 replicas requesting a later view until "
                                    + "one enters it.")
                    .lowerIsBetter()
                    .absentWhen("no view change completed")
                    .acrossGroups(Metric.Aggregation.MAX),
            Metric.seconds("leaderlessSeconds", "Total time in which no batch could be ordered.")
                    .lowerIsBetter(),
            Metric.seconds("longestLeaderlessSeconds", "Longest period in which no batch could be ordered.")
                    .lowerIsBetter()
                    .acrossGroups(Metric.Aggregation.MAX),
            Metric.number("stableSequence", "Sequence number of the latest stable checkpoint.")
                    .neutral()
                    .acrossGroups(Metric.Aggregation.MAX),
            Metric.count("stateTransfers", "State transfers completed.").neutral(),
            Metric.seconds(
                            "stateTransferSecondsP50",
                            "Median time from the return of a replica until it has fetched the state.")
                    .lowerIsBetter()
                    .absentWhen("no returning replica fetched it")
                    .revised(1),
            Metric.seconds(
                            "stateTransferSecondsP95",
                            "95th percentile of the time from the return of a replica until it has fetched "
                                    + "the state.")
                    .lowerIsBetter()
                    .absentWhen("no returning replica fetched it")
                    .acrossGroups(Metric.Aggregation.MAX)
                    .revised(1),
            Metric.of(
                            "stateTransferBytes",
                            Metric.Unit.BYTES,
                            "Total size of the states that transfers brought up to date.")
                    .neutral(),
            Metric.of("stateTransferBytesFetched", Metric.Unit.BYTES, "Bytes fetched in state transfers.")
                    .lowerIsBetter(),
            Metric.count("stateTransferParts", "Parts of the state fetched in state transfers.")
                    .neutral(),
            Metric.count("stateTransferWrongAnswers", "Replies in state transfers that failed verification.")
                    .neutral(),
            Metric.count("recoveriesBegun", "Proactive recoveries started.")
                    .neutral()
                    .absentWhen("proactive recovery is off"),
            Metric.count("recoveriesCompleted", "Proactive recoveries completed.")
                    .higherIsBetter()
                    .absentWhen("proactive recovery is off"),
            Metric.seconds("recoverySecondsMean", "Mean duration of a proactive recovery.")
                    .lowerIsBetter()
                    .absentWhen("no recovery completed"),
            Metric.seconds("recoverySecondsMax", "Longest duration of a proactive recovery.")
                    .lowerIsBetter()
                    .absentWhen("no recovery completed")
                    .acrossGroups(Metric.Aggregation.MAX),
            Metric.seconds("recoverySecondsP50", "Median duration of a proactive recovery.")
                    .lowerIsBetter()
                    .absentWhen("no recovery completed"),
            Metric.seconds("recoverySecondsP95", "95th percentile of the duration of a proactive recovery.")
                    .lowerIsBetter()
                    .absentWhen("no recovery completed")
                    .acrossGroups(Metric.Aggregation.MAX),
            Metric.count("recoveriesUnfinished", "Proactive recoveries that began and did not complete.")
                    .lowerIsBetter()
                    .absentWhen("proactive recovery is off"),
            Metric.count(
                            "memoriesRefuted",
                            "Times that a recovering replica found its stored state corrupted and discarded " + "it.")
                    .neutral()
                    .absentWhen("proactive recovery is off"),
            Metric.count("faultyReplicasAtOnceMax", "Largest number of replicas that were faulty at the same time.")
                    .lowerIsBetter()
                    .absentWhen("proactive recovery is off")
                    .acrossGroups(Metric.Aggregation.MAX),
            Metric.seconds(
                            "windowOfVulnerabilitySeconds",
                            "Recovery period plus the longest recovery: the time in which at most f replicas "
                                    + "may fail.")
                    .lowerIsBetter()
                    .absentWhen("no recovery completed")
                    .acrossGroups(Metric.Aggregation.MAX_OF_ALL));

    private PbftMetrics() {}
}
