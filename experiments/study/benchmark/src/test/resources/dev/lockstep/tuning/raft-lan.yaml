name: raft-lan
protocol: raft
nodes: 3
clients: 2
options: {replication: {maxBatchEntries: 1, pipelineEntries: 1}}
costs: {receiveMessage: 500us, sendMessage: 200us}
workload: {closedLoop: {outstanding: 1, start: 1s, operations: {readShare: 0}}}
duration: 2500ms
