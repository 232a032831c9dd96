name: raft-long-timeouts
protocol: raft
nodes: 3
options: {electionTimeoutMin: 5s, electionTimeoutMax: 10s, heartbeatInterval: 1s}
network: {topology: {regions: {names: [us-east-1, eu-west-1, ap-northeast-1, sa-east-1]}}}
