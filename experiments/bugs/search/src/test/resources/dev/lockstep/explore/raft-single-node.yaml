name: raft-single-node
protocol: raft
nodes: 1
disk: {fsync: 5ms}
checks: {linearizability: true, watchdog: 30s, recovery: 20s}
