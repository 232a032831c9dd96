# A power failure soon after the disk was formatted leaves bootstrap.checkpoint empty, and the server cannot start again.
name: kafka-bootstrap-not-synced
protocol: server
nodes: 3
clients: 2
options:
  variables: {version: 4.1.1}
  jars: ['org.apache.kafka:kafka_2.13:${version}', ../target/classes]
  mainClass: org.example.servers.KafkaLog
  arguments: [server.properties]
  files:
    server.properties: |
      node.id=${id}
      process.roles=broker,controller
      log.dirs=data
      controller.quorum.voters=$[${each.id}@${each.host}:9093]
      controller.listener.names=CONTROLLER
      listeners=PLAINTEXT://${host}:9092,CONTROLLER://${host}:9093
      default.replication.factor=3
      min.insync.replicas=2
      log.flush.interval.messages=1
      log.index.size.max.bytes=4096
      log.cleaner.enable=false
      broker.session.timeout.ms=3000
      broker.heartbeat.interval.ms=500
      replica.lag.time.max.ms=3000
      controller.quorum.request.timeout.ms=1000
  client:
    className: org.example.servers.KafkaLog
    timeout: 5s
    settings: {acks: all, linger.ms: 0, request.timeout.ms: 1500, enable.metrics.push: false}
  log: {leader: Leader log-0 with topic id .* starts at leader epoch}
network: {ordering: DATAGRAM}
workload: {closedLoop: {start: 5s, thinkTime: 250ms, operations: {keys: {count: 5}, writes: {put: 0, append: 1}}}}
duration: 15s
faults:
  - crash: {node: 1, at: 8s, restartAfter: 1s, disk: LOSE_UNSYNCED}
