name: small
description: a short run
protocol: raft
nodes: 3
clients: 1
duration: 2s
workload: {openLoop: {rate: 5}}
