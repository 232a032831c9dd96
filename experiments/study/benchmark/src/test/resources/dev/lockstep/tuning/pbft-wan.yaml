name: pbft-wan
protocol: pbft
nodes: 4
clients: 4
options: {batching: {maxRequests: 1, concurrentBatches: 1}}
network: {topology: {regions: {names: [us-east-1, us-west-2, eu-west-1, ap-northeast-1]}}}
workload: {closedLoop: {outstanding: 12, operations: {readShare: 0}}}
duration: 5s
