name: registers
protocol: ratis
nodes: 3
clients: 2
workload:
  closedLoop: {thinkTime: 250ms}
duration: 60s
checks: {linearizability: true}
