package dev.lockstep.metric;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;

/**
 * The names that the built-in metrics of a run had when users could first define signals. No signal can have displaced one of these.
 * The list is closed: a user's code may already have any other name, so all other built-in metrics are {@link YieldingMetrics}.
 */
final class ReservedNames {
    static final ImmutableSet<String> ALL = ImmutableSet.copyOf(
            Splitter.on(CharMatcher.whitespace()).omitEmptyStrings().split("""
            abandonedShare appendAvailability applyBacklogs availability batches batchesTakenBack bytes
            bytesPerNodePerSecond bytesPerOperation catchUpRounds catchUpSecondsMax certificatesAsleep
            certificatesAwakened certificatesForgotten commitLatencyMillisMean commitLatencyMillisP50
            commitLatencyMillisP99 commitsPerBatch commitsPerBatchExpected committedBatches committedEntries
            compareAndSetAvailability controllerOptionChanges controllerTransfers convergenceAfterHealSeconds
            cpuImbalance cpuMaxShare cpuMicrosPerOperation crashes crashesDetected crashesInFlight
            crashesPartlyDetected crashesUndetected cutsPerBatchMean deadlineSeconds deleteAvailability
            deletedKeysThatAreBack deletes deliveredToAll deliveryP50Seconds deliveryP99Seconds deliveryRatio
            detectorWakeUps differentMapsAtEnd diskMaxShare downtimeSeconds downtimeSecondsP50 downtimeSecondsP95
            electionSecondsP50 electionSecondsP95 elections electionsStarted electionsUnfinished entriesObsolete
            entriesPerBatchMax entriesPerBatchMean entriesReceived exchanges exchangesOfEqualMaps failedShare
            falseDeclarations falsePositives falsePositivesAtHealthy falsePositivesFromCrashes falseSuspicions
            faultyReplicasAtOnceMax firstCommitSeconds firstDetectionMaxSeconds firstDetectionMeanSeconds
            firstProbeFailedMeanSeconds fsyncsPerOperation getAvailability grafts highestTerm highestView
            interruptions laggingReplicasAtEnd lastDeliveryHops lastDeliverySeconds lastDetectionMaxSeconds
            lastDetectionMeanSeconds lastDifferentSeconds lastWrongViewSeconds latencyDegradationShare
            latencyDeviationMillis latencyMaxMillis latencyMeanMillis latencyP50Millis latencyP75Millis
            latencyP90Millis latencyP95Millis latencyP9999Millis latencyP999Millis latencyP99Millis leaderChanges
            leaderDetectionSecondsMax leaderDetectionSecondsMean leaderImbalance leaderSearches leaderlessSeconds
            leaderlessSecondsP50 leaderlessSecondsP95 leaseExpiries loadFactorAtEnd loadImbalance logTruncations
            longestDowntimeSeconds longestLeaderlessSeconds longestRenewalSeconds longestUnservedSeconds
            longestWithoutWriteSeconds lostWrites machineLeadersMax machineLoadMax membersAtEnd
            membershipChangeSecondsMax membershipChangeSecondsMean membershipChangeSecondsP50
            membershipChangeSecondsP95 membershipChanges membershipChangesUnfinished memoriesRefuted memoryMaxShare
            messageBacklogs messages messagesBroadcast messagesPerOperation neighboursMean networkCardMaxShare
            newViewsRefused nodeFailures nodesAlone operationsAbandoned operationsFailed operationsOverdue
            operationsPending operationsPerSecond operationsPerSecondHeld operationsSucceeded outOfMemoryKills
            outageMaxSeconds outageThresholdSeconds outages outlierShare oversizedWrites peakRecoverySeconds
            pendingShare phaseApplicationAndReplyMeanMillis phaseApplicationAndReplyShare phaseBatchingMeanMillis
            phaseBatchingShare phaseCommitMeanMillis phaseCommitShare phaseExecutionAndReplyMeanMillis
            phaseExecutionAndReplyShare phaseOrderingMeanMillis phaseOrderingShare phasePrePrepareMeanMillis
            phasePrePrepareShare phasePrepareMeanMillis phasePrepareShare phaseReplyMeanMillis phaseReplyShare
            phaseRequestMeanMillis phaseRequestShare phaseStorageMeanMillis phaseStorageShare prePreparesPerBatch
            prePreparesPerBatchExpected preVotesStarted preparesPerBatch preparesPerBatchExpected putAvailability
            quiescentShare quorumsLost reachedAll reachedShare readAvailability readLatencyDeviationMillis
            readLatencyMaxMillis readLatencyMeanMillis readLatencyP50Millis readLatencyP75Millis readLatencyP90Millis
            readLatencyP95Millis readLatencyP9999Millis readLatencyP999Millis readLatencyP99Millis recoveriesBegun
            recoveriesCompleted recoveriesUnfinished recoveryMaxSeconds recoverySecondsMax recoverySecondsMean
            recoverySecondsP50 recoverySecondsP95 redundancy refutations regionLinkMaxShare relativeMessageRedundancy
            reliability repeatedOperations replicaCpuMaxShare replicaLagMax requestsAskedAgain requestsPerBatchMax
            requestsPerBatchMean residue resurrectedKeys retryAmplification rumors slowCatchUps snapshotBacklogs
            snapshotBytesMax snapshotsInstalled snapshotsTaken spuriousGrafts stableSequence staleReadShare
            stalenessP50Millis stalenessP99Millis startupSeconds stateBytesMax stateBytesPerNode
            stateGrowthBytesPerMinute stateTransferBytes stateTransferBytesFetched stateTransferParts
            stateTransferSecondsP50 stateTransferSecondsP95 stateTransferWrongAnswers stateTransfers
            steadyLatencyMeanMillis steadyLatencyP50Millis steadyLatencyP90Millis steadyLatencyP95Millis
            steadyLatencyP999Millis steadyLatencyP99Millis stillInterested storedBytesPerNode succeededShare
            tAveCycles tLastCycles tLastSeconds tcpRateExcess throughputDegradationShare throughputVariation
            trafficPerNode transfersGivenUp transfersStarted turnedAway unavailableGroupSeconds unavailableGroupsMax
            userEventMedianSeconds userEventP99Seconds userEvents userEventsIncomplete userEventsInterrupted
            userEventsRepaired viewChangeSecondsMax viewChangeSecondsMean viewChangeSecondsP50 viewChangeSecondsP95
            viewChangesStarted viewChangesUnfinished viewsEntered waitHalfWidthMillis waitMeanMillis waits wakeUps
            wholeRun.abandonedShare wholeRun.bytesPerOperation wholeRun.cpuImbalance wholeRun.cpuMaxShare
            wholeRun.cpuMicrosPerOperation wholeRun.diskMaxShare wholeRun.failedShare wholeRun.fsyncsPerOperation
            wholeRun.latencyDeviationMillis wholeRun.latencyMaxMillis wholeRun.latencyMeanMillis
            wholeRun.latencyP50Millis wholeRun.latencyP75Millis wholeRun.latencyP90Millis wholeRun.latencyP95Millis
            wholeRun.latencyP9999Millis wholeRun.latencyP999Millis wholeRun.latencyP99Millis wholeRun.machineLoadMax
            wholeRun.messagesPerOperation wholeRun.networkCardMaxShare wholeRun.operationsPerSecond
            wholeRun.outlierShare wholeRun.regionLinkMaxShare wholeRun.replicaCpuMaxShare wholeRun.succeededShare
            windowFullShare windowOfVulnerabilitySeconds worstClientAvailability writeAvailability
            writeLatencyDeviationMillis writeLatencyMaxMillis writeLatencyMeanMillis writeLatencyP50Millis
            writeLatencyP75Millis writeLatencyP90Millis writeLatencyP95Millis writeLatencyP9999Millis
            writeLatencyP999Millis writeLatencyP99Millis writeSpreadMaxSeconds writeSpreadMedianSeconds
            writeSpreadP99Seconds writes writesOverQuota wrongViewsAtEnd
            """));

    private ReservedNames() {}
}
