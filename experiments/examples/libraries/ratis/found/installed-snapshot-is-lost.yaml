# Power fails shortly after a follower has installed a snapshot. It restarts with a purged log and its old snapshot, and spins.
name: installed-snapshot-is-lost
protocol: ratis
nodes: 3
clients: 2
options: {snapshotThreshold: 20, segmentBytes: 1024, rpcTimeout: 500ms, clientTimeout: 300ms, preemption: 3}
workload: {closedLoop: {thinkTime: 50ms, operations: {keys: {count: 2}}}}
disk: {fsync: 1ms}
faults:
  - crash: {node: 2, at: 2500ms, restartAfter: 2s, disk: LOSE_UNSYNCED}
  - crash: {node: 2, at: 5s, restartAfter: 300ms, disk: LOSE_UNSYNCED}
duration: 9s
checks: {linearizability: true}
