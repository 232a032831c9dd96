# Kafka brokers that are also the KRaft controllers. Every topic is replicated to all of them.
nodes: 3
variables: {version: 4.1.1, partitions: 2, settings: ''}
jars: ['org.apache.kafka:kafka_2.13:${version}']
mainClass: kafka.Kafka
arguments: [/server.properties]
files:
  # Replaces kafka-storage.sh format.
  /data/meta.properties: |
    version=1
    cluster.id=bG9ja3N0ZXAtY2x1c3Rlcg
    node.id=${id}
  /server.properties: |
    node.id=${id}
    process.roles=broker,controller
    log.dirs=/data
    controller.quorum.voters=$[${each.id}@${each.host}:9093]
    controller.listener.names=CONTROLLER
    controller.quorum.request.timeout.ms=1000
    listeners=PLAINTEXT://${host}:9092,CONTROLLER://${host}:9093
    num.partitions=${partitions}
    default.replication.factor=${servers}
    min.insync.replicas=${majority}
    offsets.topic.num.partitions=1
    offsets.topic.replication.factor=${servers}
    transaction.state.log.num.partitions=1
    transaction.state.log.replication.factor=${servers}
    transaction.state.log.min.isr=${majority}
    group.initial.rebalance.delay.ms=0
    log.flush.interval.messages=1
    log.index.size.max.bytes=4096
    log.cleaner.enable=false
    broker.session.timeout.ms=3000
    broker.heartbeat.interval.ms=500
    replica.lag.time.max.ms=3000
    ${settings}
log: {leader: Becoming the active controller}
address: $[${each.host}:9092]
timeout: 5s
