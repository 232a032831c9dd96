# Server 2 syncs a snapshot from the leader, rewrites it when it is elected, and loses it in a power failure.
# The election is over 30 seconds after the snapshot, so that all earlier writes are on disk.
# k0 is written twice, because the first request fails on some seeds.
name: snapshot-rewritten-in-place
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
  client: {className: org.example.zookeeper.ZooKeeperClient, timeout: 2s}
  log:
    leader: Have quorum of supporters
clients: 1
workload:
  script:
    - {at: 3s, client: 0, kind: PUT, key: k0, value: a}
    - {at: 5s, client: 0, kind: PUT, key: k0, value: b}
    - {at: 44s, client: 0, kind: PUT, key: k1, value: c}
faults:
  - kill: {node: 2, at: 1s, restartAfter: 7s}
  - kill: {node: leader, at: 40s, restartAfter: 2s}
  - crash: {node: 2, at: 47s, restartAfter: 3s, disk: LOSE_UNSYNCED}
duration: 52s
