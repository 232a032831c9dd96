name: raft-groups
protocol: raft
nodes: 6
clients: 4
groups: 2
disk: {fsync: 4ms}
