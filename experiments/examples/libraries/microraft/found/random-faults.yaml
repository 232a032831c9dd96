name: random-faults
protocol: microraft
nodes: 4
clients: 2
options: {leaderHeartbeatPeriod: 1s, leaderHeartbeatTimeout: 2s, leaderElectionTimeout: 300ms, commitCountToTakeSnapshot: 10, maxPendingLogEntryCount: 10, appendEntriesRequestBatchSize: 2, initialVoters: 3, clientTimeout: 500ms, transferSnapshotsFromFollowersEnabled: true}
workload: {closedLoop: {outstanding: 1, thinkTime: 200ms, operations: {keys: {count: 2}}}}
disk: {fsync: 1ms}
duration: 14s
randomFaults: {from: 1s, healAt: 9s, crashes: 5, partitions: 4, pauses: 2, degradations: 2, slows: 1, clocks: 1, maxClockStep: 300ms, lasts: {exponential: {mean: 800ms}}, roleShare: 0.5}
randomAdministration: {from: 1s, until: 9s, actions: 6}
checks: {linearizability: true}
