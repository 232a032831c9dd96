name: raft-slow-cpu
protocol: raft
nodes: 5
clients: 10
costs: {receiveMessage: 1ms, sendMessage: 300us, apply: 2ms}
