name: mine
protocol: released-example
nodes: 3
clients: 2
duration: 4s
