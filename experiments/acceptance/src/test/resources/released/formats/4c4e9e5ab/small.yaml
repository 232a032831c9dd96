name: small
protocol: raft
clients: 2
duration: 3s
workload: {openLoop: {rate: 5}}
faults: [crash: {node: leader, at: 1500ms, restartAfter: 500ms}]
