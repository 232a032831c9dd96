name: transfers
protocol: raft
nodes: 4
groups: 2
clients: 2
workload: {trace: {csv: trace.csv, operations: {keys: {choice: ZIPFIAN}}}}
administration: [{at: 3s, action: {transferLeadership: {to: 1}}}]
duration: 4s
