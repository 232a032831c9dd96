name: raft-narrow-links
protocol: raft
nodes: 3
network: {bandwidth: {rate: 1Mbps}, topology: {mesh: {delay: 5ms}}}
