name: lease-after-follower-restart
protocol: sofajraft
nodes: 3
clients: 4
options: {reads: LEASE, followerReads: true, maxElectionDelay: 200ms, clientTimeout: 50ms}
workload: {closedLoop: {start: 5100ms, thinkTime: 20ms, operations: {keys: {count: 1}}}}
duration: 6500ms
administration: [{at: 2s, action: {transferLeadership: {server: 0}}}]
faults:
  - partition: {at: 3s, lasts: 3s, groups: [[0], [2]]}
  - partition: {at: 5s, lasts: 1s, groups: [[0], [1]]}
  - crash: {node: 1, at: 5s, restartAfter: 50ms}
checks: {linearizability: true}
