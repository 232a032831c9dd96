name: pbft-lan
protocol: pbft
nodes: 4
clients: 4
options: {batching: {maxRequests: 1, concurrentBatches: 1}}
costs: {receiveMessage: 500us, sendMessage: 200us}
workload: {closedLoop: {outstanding: 2, operations: {readShare: 0}}}
duration: 1500ms
