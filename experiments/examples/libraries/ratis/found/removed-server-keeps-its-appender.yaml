# The leader changes during the removal of a server, which then cannot be added again.
name: removed-server-keeps-its-appender
protocol: ratis
options: {rpcTimeout: 300ms, clientTimeout: 300ms}
nodes: 4
clients: 1
network: {ordering: DATAGRAM}
workload: {closedLoop: {thinkTime: 100ms, start: 5s}}
administration:
  - {at: 1s, action: {transferLeadership: {server: 0}}}
  - {at: 2s, action: {removeServer: {server: 3}}}
  - {at: 4s, action: {addServer: {server: 3}}}
faults:
  - {oneWay: {at: 1.99s, lasts: 200ms, from: [1, 2, 3], to: [0]}}
  - {crash: {node: 0, at: 2.15s, restartAfter: 1s}}
duration: 6s
