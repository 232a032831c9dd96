# A write fails on a deposed leader, and its retry is committed by the next leader.
name: retry-cache-entry-completed-twice
protocol: ratis
options: {rpcTimeout: 300ms, clientTimeout: 1s}
nodes: 3
clients: 1
network: {ordering: DATAGRAM}
workload: {closedLoop: {thinkTime: 50ms, operations: {readShare: 0.0}}}
faults: [{isolate: {node: leader, at: 2s, lasts: 1s}}]
duration: 5s
