# Power fails after a purge, and only its first deletions survive. The server never starts again.
name: purge-leaves-a-gap
protocol: ratis
options: {segmentBytes: 512}
nodes: 3
clients: 1
workload: {closedLoop: {thinkTime: 20ms, stop: 1.5s, operations: {readShare: 0.0}}}
administration: [{at: 2s, action: {takeSnapshot: {server: 0}}}]
faults: [{crash: {node: 0, at: 2.5s, restartAfter: 100ms, disk: TORN_TAIL}}]
duration: 3s
