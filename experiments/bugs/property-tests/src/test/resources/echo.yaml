name: from-a-file
protocol: echo
nodes: 4
clients: 0
options: {breakAfter: 7}
duration: 6s
