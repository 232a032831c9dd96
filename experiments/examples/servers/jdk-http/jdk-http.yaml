name: jdk-http
protocol: server
nodes: 1
clients: 2
options:
  jars: [target/classes]
  mainClass: org.example.servers.HttpStore
  client: {className: org.example.servers.HttpStore}
network: {ordering: DATAGRAM}
workload: {closedLoop: {start: 1s, thinkTime: 250ms, operations: {keys: {count: 3}}}}
duration: 15s
faults:
  - kill: {node: 0, at: 5s, restartAfter: 2s}
