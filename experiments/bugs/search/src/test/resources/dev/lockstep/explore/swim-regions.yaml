name: swim-regions
protocol: swim
nodes: 12
clients: 1
network: {topology: {regions: {names: [us-east-1, eu-west-1, ap-northeast-1, sa-east-1]}}}
