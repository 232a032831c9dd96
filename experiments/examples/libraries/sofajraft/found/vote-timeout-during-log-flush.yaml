name: vote-timeout-during-log-flush
protocol: sofajraft
nodes: 2
clients: 4
options: {maxElectionDelay: 100ms}
workload: {openLoop: {rate: 1000, start: 3980ms, stop: 4030ms, operations: {readShare: 0}}}
disk: {fsync: 5ms}
duration: 9s
administration:
  - {at: 2500ms, action: {transferLeadership: {server: 0}}}
  - {at: 4s, action: {removeServer: {server: 0}}}
faults:
  - trigger: {when: RECEIVE, type: TimeoutNow, node: 1, at: 4s, lasts: 1s, inject: [slow: {node: self, lasts: 2s, diskFactor: 300}]}
