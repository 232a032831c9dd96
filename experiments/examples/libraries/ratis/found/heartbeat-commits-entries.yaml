# A deposed leader's uncommitted entries count as copies of the new leader's entries, which are committed and then lost.
name: heartbeat-commits-entries
protocol: ratis
options: {rpcTimeout: 300ms, clientTimeout: 300ms}
nodes: 3
clients: 4
network: {ordering: DATAGRAM}
workload:
  phases:
    - {openLoop: {arrivals: CONSTANT, rate: 200.0, start: 1.9s, stop: 2.15s, operations: {keys: {count: 1}, readShare: 0.0, writes: {put: 0.0, append: 1.0}}}}
    - {openLoop: {arrivals: CONSTANT, rate: 10.0, start: 5s, operations: {keys: {count: 1}, readShare: 1.0}}}
administration: [{at: 1s, action: {transferLeadership: {server: 0}}}]
faults:
  # from here on, three clients (nodes 3 to 5) reach only server 0
  - {partition: {at: 2s, lasts: 6s, groups: [[0, 3, 4, 5], [0, 1, 2, 6]]}}
  # server 0 accepts writes that it cannot replicate, and another server is elected
  - {partition: {at: 2s, lasts: 1s, groups: [[0, 3, 4, 5], [1, 2], [6]]}}
  # the new leader reaches only server 0
  - {partition: {at: 3s, lasts: 1500ms, groups: [[0, 1], [0, 2]]}}
  - {crash: {node: leader, at: 4.5s}}
duration: 8s
checks: {linearizability: true}
