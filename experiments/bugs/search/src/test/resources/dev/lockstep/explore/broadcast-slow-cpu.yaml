name: broadcast-slow-cpu
protocol: broadcast
nodes: 10
costs: {receiveMessage: 2ms}
workload: {openLoop: {rate: 10, operations: {readShare: 0}}}
