name: hunt
protocol: ratis
nodes: 4
clients: 2
options: {rpcTimeout: 500ms, stepDownWait: 1s, clientTimeout: 500ms}
workload: {closedLoop: {thinkTime: 100ms}}
duration: 10s
checks: {linearizability: true}
