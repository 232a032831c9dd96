# A leader that is being removed crashes, is elected again, and commits its removal. Seed 1. Releases that have the bug never end.
name: removal-that-never-ends
protocol: microraft
nodes: 3
clients: 1
options: {leaderHeartbeatPeriod: 1s, leaderHeartbeatTimeout: 2s, commitCountToTakeSnapshot: 1}
network: {topology: {mesh: {delay: 10ms}}}
workload: {closedLoop: {thinkTime: 200ms}}
administration:
  - {at: 4s, action: {removeServer: {server: 1}}}
faults:
  - crash: {node: 1, at: 4.02s, restartAfter: 100ms}
duration: 10s
