# The disk of the leader fails for half a second. Seed 1.
name: writes-that-fail
protocol: microraft
nodes: 3
clients: 2
options: {leaderHeartbeatPeriod: 1s, leaderHeartbeatTimeout: 2s}
workload: {closedLoop: {thinkTime: 100ms, operations: {keys: {count: 1}}}}
faults:
  - diskErrors: {node: leader, at: 4s, lasts: 500ms}
duration: 15s
checks: {linearizability: true}
