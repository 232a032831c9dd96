name: store
protocol: server
nodes: 1
clients: 3
options:
  jars: [classes]
  mainClass: Server
  client: {className: Client}
workload:
  closedLoop: {thinkTime: 100ms, operations: {keys: {count: 12}}}
faults:
  - kill: {node: 0, at: 2s, restartAfter: 500ms}
duration: 3s
