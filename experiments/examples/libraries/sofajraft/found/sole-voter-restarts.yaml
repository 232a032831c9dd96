name: sole-voter-restarts
protocol: sofajraft
nodes: 1
clients: 4
options: {reads: READ_INDEX, clientTimeout: 20ms}
workload: {closedLoop: {start: 900ms, thinkTime: 10ms, operations: {keys: {count: 1}, readShare: 0.8}}}
disk: {fsync: 5ms}
duration: 1500ms
faults:
  - crash: {node: 0, at: 1s, restartAfter: 50ms}
checks: {linearizability: true}
