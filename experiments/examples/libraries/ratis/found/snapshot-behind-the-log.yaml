# A server that is removed and added again receives a snapshot that ends before its log does.
name: snapshot-behind-the-log
protocol: ratis
options: {rpcTimeout: 300ms, clientTimeout: 2s, batchEntries: 4}
nodes: 4
clients: 1
network: {ordering: DATAGRAM}
workload: {openLoop: {arrivals: CONSTANT, rate: 400.0, start: 2s, stop: 2.1s, operations: {readShare: 0.0}}}
administration:
  - {at: 1s, action: {transferLeadership: {server: 0}}}
  - {at: 2.45s, action: {takeSnapshot: {server: 0}}}
  - {at: 3.5s, action: {removeServer: {server: 3}}}
  - {at: 4s, action: {addServer: {server: 3}}}
faults:
  # server 3 stores all writes long before they are committed
  - {degrade: {at: 2s, lasts: 500ms, from: [1, 2], to: [0], delay: 100ms}}
  - {isolate: {node: 3, at: 2.15s, lasts: 1850ms}}
duration: 5s
