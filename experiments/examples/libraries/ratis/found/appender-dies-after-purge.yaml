# A server that needs the first entry of the leader's purged log never catches up.
name: appender-dies-after-purge
protocol: ratis
options: {rpcTimeout: 300ms, clientTimeout: 300ms, caughtFailures: CONTINUE}
nodes: 3
clients: 1
workload: {closedLoop: {thinkTime: 100ms, operations: {readShare: 0.0}}}
administration:
  - {at: 1s, action: {transferLeadership: {server: 0}}}
  - {at: 3s, action: {takeSnapshot: {server: 1}}}
  - {at: 3.2s, action: {takeSnapshot: {server: 2}}}
faults: [{crash: {node: 0, at: 2s, restartAfter: 2s}}]
duration: 8s
checks: {liveness: {from: 4s, within: 3s}}
