# A partitioned leader serves LINEARIZABLE reads while its successor accepts writes. It also runs with lockstep real.
name: ratis-stale-read
protocol: server
nodes: 3
clients: 2
options:
  variables: {version: 3.2.2, reads: LINEARIZABLE}
  jars:
    - org.apache.ratis:ratis-server:${version}
    - org.apache.ratis:ratis-grpc:${version}
    - org.apache.ratis:ratis-metrics-default:${version}
    - ../target/classes
  mainClass: org.example.servers.RatisStore
  arguments: ['${host}']
  properties:
    peers: $[${each.host}]
    raft.grpc.server.port: 6000
    raft.server.storage.dir: data
    raft.server.read.option: ${reads}
    raft.server.rpc.timeout.min: 2s
    raft.server.rpc.timeout.max: 4s
    raft.client.rpc.request.timeout: 300ms
  client: {className: org.example.servers.RatisStore, timeout: 6s, connections: 16}
  log: {leader: from CANDIDATE to LEADER}
network: {ordering: DATAGRAM}
workload: {openLoop: {start: 10s, rate: 10, operations: {keys: {count: 1}, readShare: 0.8}}}
duration: 70s
faults:
  - partition: {at: 25s, lasts: 7s, groups: [[leader, 3], [0, 1, 2, 4]]}
  - partition: {at: 40s, lasts: 7s, groups: [[leader, 3], [0, 1, 2, 4]]}
  - partition: {at: 55s, lasts: 7s, groups: [[leader, 3], [0, 1, 2, 4]]}
