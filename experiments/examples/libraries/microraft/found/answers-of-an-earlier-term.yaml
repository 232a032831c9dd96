# Answers to queries of an earlier term come late. Seed 4.
name: answers-of-an-earlier-term
protocol: microraft
options: {leaderHeartbeatTimeout: 2s}
nodes: 4
clients: 3
network: {ordering: DATAGRAM}
workload: {openLoop: {arrivals: CONSTANT, rate: 30.0, start: 200ms, operations: {keys: {count: 1}}}}
faults:
  - {degrade: {at: 21s, to: [3], delay: 6s}}
  - {crash: {node: 1, at: 27.1s}}
  - {crash: {node: 0, at: 22s, restartAfter: 10ms}}
  - {isolate: {node: 2, at: 27.1s}}
duration: 28s
