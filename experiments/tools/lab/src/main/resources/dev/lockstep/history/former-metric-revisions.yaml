# The nonzero metric revisions of the last two releases that stored only their sum. Later releases need no entry.

# The common metrics; each release lists its changes.
releases:
  97b98fb04: {
    abandonedShare: 1, appendAvailability: 1, availability: 2, bytesPerOperation: 1, compareAndSetAvailability: 1, cpuImbalance: 1,
    cpuMaxShare: 1, cpuMicrosPerOperation: 1, deleteAvailability: 1, diskMaxShare: 1, downtimeSeconds: 3, downtimeSecondsP50: 3,
    downtimeSecondsP95: 3, failedShare: 2, fsyncsPerOperation: 1, getAvailability: 1, interruptions: 1, latencyDegradationShare: 1,
    latencyDeviationMillis: 1, latencyMaxMillis: 1, latencyMeanMillis: 1, latencyP50Millis: 1, latencyP75Millis: 1, latencyP90Millis: 1,
    latencyP95Millis: 1, latencyP9999Millis: 1, latencyP999Millis: 1, latencyP99Millis: 1, longestDowntimeSeconds: 3,
    longestUnservedSeconds: 1, machineLoadMax: 1, messagesPerOperation: 1, networkCardMaxShare: 2, operationsPerSecond: 1,
    operationsPerSecondHeld: 1, outageMaxSeconds: 3, outages: 2, outlierShare: 1, putAvailability: 1, readAvailability: 1,
    recoveryMaxSeconds: 4, regionLinkMaxShare: 1, replicaCpuMaxShare: 1, startupSeconds: 1, steadyLatencyMeanMillis: 1,
    steadyLatencyP50Millis: 1, steadyLatencyP90Millis: 1, steadyLatencyP95Millis: 1, steadyLatencyP999Millis: 1, steadyLatencyP99Millis: 1,
    storedBytesPerNode: 1, succeededShare: 1, throughputDegradationShare: 1, throughputVariation: 1, unavailableGroupSeconds: 1,
    unavailableGroupsMax: 1, worstClientAvailability: 1, writeAvailability: 1}
  f70e39b19: {
    downtimeSeconds: 4, downtimeSecondsP50: 4, downtimeSecondsP95: 4, interruptions: 2, longestDowntimeSeconds: 4,
    longestUnservedSeconds: 2, longestWithoutWriteSeconds: 1, outageMaxSeconds: 4, outageThresholdSeconds: 1, outages: 3,
    recoveryMaxSeconds: 5, startupSeconds: 2, steadyLatencyMeanMillis: 2, steadyLatencyP50Millis: 2, steadyLatencyP90Millis: 2,
    steadyLatencyP95Millis: 2, steadyLatencyP999Millis: 2, steadyLatencyP99Millis: 2}
# The same in both releases.
protocols:
  broadcast: {
    deliveredToAll: 1, lastDeliveryHops: 2, lastDeliverySeconds: 2, relativeMessageRedundancy: 1, reliability: 1}
  pbft: {
    stateTransferSecondsP50: 1, stateTransferSecondsP95: 1}
  raft: {
    electionSecondsP50: 1, electionSecondsP95: 1, membershipChangeSecondsMax: 1, membershipChangeSecondsMean: 1,
    membershipChangeSecondsP50: 1, membershipChangeSecondsP95: 1, stateTransferSecondsP50: 1, stateTransferSecondsP95: 1}
  rumor: {
    deliveryRatio: 1, reachedAll: 1, redundancy: 1, residue: 1, tAveCycles: 2, tLastCycles: 2, tLastSeconds: 2, trafficPerNode: 1}
  swim: {
    crashesPartlyDetected: 1, crashesUndetected: 1, firstDetectionMaxSeconds: 2, firstDetectionMeanSeconds: 1,
    firstProbeFailedMeanSeconds: 1, lastDetectionMaxSeconds: 2, lastDetectionMeanSeconds: 2, userEventMedianSeconds: 1,
    userEventP99Seconds: 1, userEventsIncomplete: 1, userEventsInterrupted: 1, userEventsRepaired: 1}
# Not part of the sum.
phases: {phaseAnyMeanMillis: 1, phaseAnyShare: 1}
