# Server 0 receives a snapshot, loses it in a power failure, and serves an empty tree.
name: received-snapshot-not-synced
protocol: server
nodes: 3
options:
  variables: {version: 3.4.12}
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
  client: {className: org.example.zookeeper.ZooKeeperClient, timeout: 2s}
  log:
    leader: Have quorum of supporters
clients: 1
workload:
  script:
    - {at: 4s, client: 0, kind: PUT, key: k0, value: a}
    - {at: 5s, client: 0, kind: PUT, key: k0, value: b}
    - {at: 10s, client: 0, kind: PUT, key: k1, value: c}
faults:
  - kill: {node: 0, at: 2s, restartAfter: 5s}
  - crash: {node: 0, at: 12s, restartAfter: 1s, disk: LOSE_UNSYNCED}
duration: 16s
