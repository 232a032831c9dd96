# A partitioned leader serves linearizable reads without contacting a follower, while a new leader accepts writes.
name: read-index-skips-heartbeats
protocol: ratis
options: {reads: READ_INDEX, rpcTimeout: 300ms, clientTimeout: 50ms}
nodes: 3
clients: 2
network: {ordering: DATAGRAM}
workload:
  phases:
    - {openLoop: {arrivals: CONSTANT, rate: 20.0, start: 1.5s, stop: 2s, operations: {keys: {count: 1}, readShare: 1.0}}}
    - {openLoop: {arrivals: CONSTANT, rate: 100.0, start: 2.2s, stop: 2.6s, operations: {keys: {count: 1}, readShare: 0.7}}}
administration: [{at: 1s, action: {transferLeadership: {server: 0}}}]
faults: [{partition: {at: 2s, lasts: 1s, groups: [[0, 3], [1, 2, 4]]}}]
duration: 3s
checks: {linearizability: true}
