name: raft-wan
protocol: raft
nodes: 3
clients: 3
options: {replication: {maxBatchEntries: 1, pipelineEntries: 1}}
network: {topology: {regions: {names: [us-east-1, us-west-2, eu-west-1]}}}
workload: {closedLoop: {outstanding: 30, start: 2s, operations: {readShare: 0}}}
duration: 5s
