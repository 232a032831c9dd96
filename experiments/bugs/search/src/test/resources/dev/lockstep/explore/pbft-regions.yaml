name: pbft-regions
protocol: pbft
nodes: 4
clients: 4
network: {topology: {regions: {names: [us-east-1, eu-west-1, ap-northeast-1, sa-east-1]}}}
