# A leader of two voters is removed and starts again while the other one is down: what was committed since is replaced. Seed 34.
name: removed-leader-loses-a-write
protocol: microraft
options: {initialLearners: 2}
nodes: 4
clients: 2
workload: {openLoop: {arrivals: CONSTANT, rate: 10.0, operations: {keys: {count: 19}, readShare: 0.9}}}
administration: [{at: 13.652s, action: {removeServer: {server: 1}}}]
faults:
  - {crash: {node: 1, at: 19s, restartAfter: 10ms}}
  - {crash: {node: 1, at: 20s, restartAfter: 10ms}}
  - {crash: {node: 2, at: 1s}}
  - {crash: {node: 3, at: 15s}}
  - {crash: {node: 0, at: 16s, restartAfter: 100ms}}
  - {crash: {node: 0, at: 20s, restartAfter: 1s}}
duration: 24s
