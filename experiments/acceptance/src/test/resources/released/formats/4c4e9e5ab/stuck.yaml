name: stuck
protocol: raft
nodes: 3
clients: 1
duration: 3s
workload: {openLoop: {rate: 5}}
faults: [crash: {node: leader, at: 1500ms, restartAfter: 500ms}]
eventLimit: 120
