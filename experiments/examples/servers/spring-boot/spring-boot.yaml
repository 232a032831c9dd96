name: spring-boot
protocol: server
nodes: 1
clients: 2
options:
  variables: {version: 4.2.1}
  jars: ['org.springframework.boot:spring-boot-starter-web:${version}', target/classes]
  mainClass: org.example.servers.SpringStore
  client: {className: org.example.servers.SpringClient}
network: {ordering: DATAGRAM}
workload: {closedLoop: {start: 3s, thinkTime: 250ms, operations: {keys: {count: 3}}}}
duration: 15s
faults:
  - kill: {node: 0, at: 6s, restartAfter: 2s}
