name: raft-lossy-pair
protocol: raft
nodes: 2
clients: 2
network: {ordering: DATAGRAM, loss: 0.05, topology: {mesh: {delay: 15ms}}}
