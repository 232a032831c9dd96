# Power fails while an entry is being written to preallocated space. The server never starts again.
name: torn-entry-prevents-restart
protocol: ratis
options: {rpcTimeout: 300ms, clientTimeout: 300ms}
nodes: 3
clients: 2
disk: {fsync: 20ms}
workload: {closedLoop: {outstanding: 20, start: 1.8s, operations: {readShare: 0.0}}}
faults: [{crash: {node: leader, at: 2s, restartAfter: 500ms, disk: TORN_TAIL}}]
duration: 3s
