name: pbft-slow-signatures
protocol: pbft
nodes: 4
options: {authentication: SIGNATURES}
costs: {sign: 2ms, checkSignature: 1ms}
disk: {fsync: 20ms}
network: {loss: 0.01}
