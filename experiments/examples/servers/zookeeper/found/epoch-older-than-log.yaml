# A power failure of the leader soon after its election. The server can never start again.
name: epoch-older-than-log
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
    - {at: 3s, client: 0, kind: PUT, key: k0, value: a}
    - {at: 40s, client: 0, kind: PUT, key: k0, value: b}
    - {at: 41s, client: 0, kind: PUT, key: k0, value: c}
faults:
  - kill: {node: 2, at: 35s, restartAfter: 3s}
  - crash: {node: leader, at: 43s, restartAfter: 1s, disk: LOSE_UNSYNCED}
duration: 46s
