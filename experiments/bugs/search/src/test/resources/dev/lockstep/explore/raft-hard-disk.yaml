name: raft-hard-disk
protocol: raft
nodes: 4
clients: 3
disk: {fsync: {logNormal: {median: 20ms, p90: 30ms}}, writeByteNanos: 10}
