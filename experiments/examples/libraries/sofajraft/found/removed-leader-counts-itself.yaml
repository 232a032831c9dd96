name: removed-leader-counts-itself
protocol: sofajraft
nodes: 4
clients: 4
options: {reads: READ_INDEX, followerReads: true, maxElectionDelay: 100ms, clientTimeout: 50ms}
workload: {openLoop: {rate: 40, start: 5200ms, operations: {keys: {count: 1}}}}
disk: {fsync: 5ms}
duration: 7s
administration:
  - {at: 2500ms, action: {transferLeadership: {server: 0}}}
  - {at: 4s, action: {removeServer: {server: 0}}}
faults:
  - trigger: {when: EMIT, type: MembersChanged, nodes: [2, 3], at: 4s, lasts: 1s, inject: [partition: {lasts: 2s, groups: [[0, 1, 4, 5], [2, 3, 6, 7]]}]}
  - clock: {node: 0, at: 4s, lasts: 3s, driftPartsPerMillion: -500000}
checks: {linearizability: true}
