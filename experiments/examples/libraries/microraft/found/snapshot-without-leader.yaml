# A member receives the end of a snapshot while it knows no leader. Seed 1315.
name: snapshot-without-leader
protocol: microraft
options: {commitCountToTakeSnapshot: 10, initialVoters: 3}
nodes: 4
clients: 1
workload: {closedLoop: {thinkTime: 200ms, operations: {keys: {count: 1}}}}
administration: [{at: 5.166s, action: {addServer: {server: 3}}}, {at: 7.095s, action: {transferLeadership: {server: 0}}}]
faults:
  - {isolate: {node: 3, at: 6.4s, lasts: 700ms}}
  - {isolate: {node: 1, at: 6s}}
duration: 8s
