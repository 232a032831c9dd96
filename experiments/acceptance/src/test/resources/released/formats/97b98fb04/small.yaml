name: small
protocol: raft
clients: 2
duration: 4s
workload: {openLoop: {rate: 20}}
options: {snapshots: {everyEntries: 10, trailingEntries: 2}}
faults: [stop: {node: leader, at: 2s, restartAfter: 1s}]
