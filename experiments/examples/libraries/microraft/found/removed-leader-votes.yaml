# A leader is removed and starts again: it counts its own vote, so two servers lead in one term. Seed 1.
name: removed-leader-votes
protocol: microraft
nodes: 4
clients: 2
options: {leaderHeartbeatPeriod: 1s, leaderHeartbeatTimeout: 2s}
workload: {closedLoop: {thinkTime: 100ms}}
administration:
  - {at: 3s, action: {removeServer: {server: 2}}}
faults:
  - crash: {node: 2, at: 3.1s, restartAfter: 100ms}
  - partition: {at: 3.1s, lasts: 4s, groups: [[1, 2], [0, 3]]}
duration: 12s
checks: {linearizability: true}
