name: removed-leader-reads
protocol: sofajraft
nodes: 2
clients: 4
options: {reads: READ_INDEX, followerReads: true, maxElectionDelay: 100ms, clientTimeout: 50ms}
workload: {closedLoop: {start: 5500ms, thinkTime: 20ms, operations: {keys: {count: 1}}}}
disk: {fsync: 5ms}
duration: 6500ms
administration:
  - {at: 2500ms, action: {transferLeadership: {server: 0}}}
  - {at: 4690ms, action: {removeServer: {server: 0}}}
faults:
  - trigger: {when: EMIT, type: MembersChanged, node: 1, at: 4s, lasts: 1s, inject: [partition: {lasts: 2s, groups: [[0], [1]]}]}
checks: {linearizability: true}
