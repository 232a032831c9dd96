# A leader that is cut off begins to remove a member; then a snapshot passes it over. Seed 1.
name: snapshot-over-member-change
protocol: microraft
nodes: 3
clients: 2
options: {leaderHeartbeatPeriod: 1s, leaderHeartbeatTimeout: 2s, commitCountToTakeSnapshot: 10}
workload: {closedLoop: {thinkTime: 100ms, operations: {readShare: 0}}}
administration:
  - {at: 2s, action: {transferLeadership: {server: 1}}}
  - {at: 4.01s, action: {removeServer: {server: 0}}}
faults:
  - partition: {at: 4s, lasts: 5s, groups: [[1, 3], [0, 2, 4]]}
duration: 15s
