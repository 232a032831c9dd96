# Server 2 keeps a write that was never committed. No disk loses anything.
name: snapshot-survives-truncation
protocol: server
nodes: 3
options:
  variables: {version: 3.9.7}
  jars:
    - org.apache.zookeeper:zookeeper:${version}
    - io.dropwizard.metrics:metrics-core:4.1.12.1
    - org.xerial.snappy:snappy-java:1.1.10.5
    - target/classes
  mainClass: org.apache.zookeeper.server.quorum.QuorumPeerMain
  arguments: [/zoo.cfg]
  files:
    /data/myid: ${id+1}
    /zoo.cfg: |
      dataDir=/data
      clientPort=2181
      admin.enableServer=false
      tickTime=200
      initLimit=10
      syncLimit=5
      snapCount=100
      preAllocSize=16
      server.${each.id+1}=${each.host}:2888:3888
  client: {className: org.example.zookeeper.ZooKeeperClient, timeout: 2s, bound: true}
  log:
    leader: Have quorum of supporters
clients: 3
workload:
  script:
    - {at: 3s, client: 2, kind: PUT, key: k0, value: committed}
    - {at: 5100ms, client: 2, kind: PUT, key: k0, value: uncommitted}
faults:
  # The leader, server 2, logs the second write alone.
  - crash: {node: 0, at: 5s, restartAfter: 5s, disk: KEEP}
  - crash: {node: 1, at: 5s, restartAfter: 3s, disk: KEEP}
  # It wins the next election, and is killed when it has written its snapshot.
  - trigger: {when: WRITE, nodes: [2], at: 8s, inject: [{kill: {node: self, at: 0s, restartAfter: 5s}}]}
duration: 17s
