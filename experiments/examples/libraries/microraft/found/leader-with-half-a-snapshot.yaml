# A member that waits for a snapshot catches up through the log of another leader, and is made the leader. Seed 1.
name: leader-with-half-a-snapshot
protocol: microraft
options: {leaderHeartbeatPeriod: 1s, leaderHeartbeatTimeout: 2s, commitCountToTakeSnapshot: 100}
nodes: 3
clients: 1
workload: {openLoop: {arrivals: CONSTANT, rate: 100.0, start: 3s, stop: 4.05s, operations: {readShare: 0}}}
administration:
  - {at: 2s, action: {transferLeadership: {server: 0}}}
  - {at: 8s, action: {transferLeadership: {server: 0}}}
  - {at: 10s, action: {transferLeadership: {server: 1}}}
  - {at: 10.2s, action: {transferLeadership: {server: 2}}}
faults:
  # node 2 misses the last entries before the snapshot
  - crash: {node: 2, at: 3.93s, restartAfter: 5s}
  # after its restart, node 0 has only the snapshot, while node 1 still has those entries
  - crash: {node: 0, at: 4.5s, restartAfter: 100ms}
  # node 2 asks for the chunks in vain
  - dropMessages: {type: InstallSnapshotResponse, at: 8s, from: [2]}
duration: 12s
