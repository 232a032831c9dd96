name: anti-entropy-lossy
protocol: anti-entropy
nodes: 6
network: {loss: 0.01, bandwidth: {rate: 10Mbps}, topology: {mesh: {delay: 20ms}}}
