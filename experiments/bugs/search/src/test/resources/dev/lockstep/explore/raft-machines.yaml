protocol: raft
nodes: 9
groups: 3
clients: 3
machines: {count: 4, cores: 1}
