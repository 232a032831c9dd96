name: sole-voter-reads-early
protocol: sofajraft
nodes: 2
clients: 4
options: {reads: READ_INDEX, followerReads: true, clientTimeout: 50ms}
workload: {openLoop: {rate: 1000, start: 3980ms, stop: 4060ms, operations: {keys: {count: 2}}}}
disk: {fsync: 5ms}
duration: 4500ms
administration:
  - {at: 2500ms, action: {transferLeadership: {server: 0}}}
  - {at: 4s, action: {removeServer: {server: 0}}}
checks: {linearizability: true}
