package dev.lockstep.gossip.antientropy;

import dev.lockstep.protocol.HealTimer;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.SpreadMetrics;
import java.util.List;

/** The metrics that anti-entropy reports. */
final class AntiEntropyMetrics {

    static final List<Metric> ALL = List.of(
            SpreadMetrics.DELIVERY_P50.asHeadline(),
            SpreadMetrics.DELIVERY_P99.asHeadline(),
            SpreadMetrics.REACHED,
            SpreadMetrics.TRAFFIC.asHeadline(),
            SpreadMetrics.LOST_WRITES,
            Metric.count(
                            "offlineWrites",
                            "Written values that will be lost unless a replica that is down at the end returns with its disk.")
                    .lowerIsBetter()
                    .asReach(),
            Metric.count(
                            "resurrectedKeys",
                            "Deleted keys whose older value returned to a replica that had stored the deletion.")
                    .lowerIsBetter()
                    .asReach(),
            Metric.count(
                            "differentMapsAtEnd",
                            "Distinct states among the live replicas at the end: 1 if they converged.")
                    .lowerIsBetter()
                    .asReach()
                    .acrossGroups(Metric.Aggregation.MAX),
            Metric.seconds("lastDifferentSeconds", "Last time at which live replicas differed.")
                    .lowerIsBetter()
                    .absentWhen("they still differ at the end")
                    .acrossGroups(Metric.Aggregation.MAX_OF_ALL),
            Metric.seconds(
                            "writeSpreadMedianSeconds",
                            "Median time until all live replicas have a write or a newer version.")
                    .lowerIsBetter()
                    .absentWhen("nothing was written"),
            Metric.seconds(
                            "writeSpreadP99Seconds",
                            "99th percentile of the time until all live replicas have a write or a newer version.")
                    .lowerIsBetter()
                    .absentWhen("nothing was written")
                    .acrossGroups(Metric.Aggregation.MAX),
            Metric.seconds(
                            "writeSpreadMaxSeconds",
                            "Longest time until all live replicas have a write or a newer version.")
                    .lowerIsBetter()
                    .absentWhen("nothing was written")
                    .acrossGroups(Metric.Aggregation.MAX),
            HealTimer.METRIC,
            Metric.count("writes", "Values that clients wrote.").neutral(),
            Metric.count(
                            "deletes",
                            "Values that clients deleted. Enable deletions with the workload's operations.writes.delete.")
                    .neutral(),
            Metric.count("exchanges", "Exchanges started.").neutral(),
            Metric.count("exchangesOfEqualMaps", "Exchanges between replicas that were already equal.")
                    .neutral(),
            Metric.count("entriesReceived", "Entries received from other replicas and stored.")
                    .neutral(),
            Metric.count("entriesObsolete", "Entries received that were not newer than the stored ones.")
                    .lowerIsBetter(),
            Metric.count(
                            "deletedKeysThatAreBack",
                            "Deleted keys for which a live replica ends with an older value: resurrected, or not yet deleted there.")
                    .lowerIsBetter(),
            Metric.count("certificatesAsleep", "Death certificates that became dormant.")
                    .neutral(),
            Metric.count("certificatesAwakened", "Dormant death certificates that were reactivated.")
                    .neutral(),
            Metric.count("certificatesForgotten", "Death certificates that were discarded.")
                    .neutral());

    private AntiEntropyMetrics() {}
}
