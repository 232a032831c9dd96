# A power failure soon after an election, and further ones while the next starts repair its damage.
name: epoch-file-left-empty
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
    - {at: 39s, client: 0, kind: PUT, key: k0, value: b}
faults:
  - kill: {node: 2, at: 35s, restartAfter: 3s}
  - crash: {node: 0, at: 42s, restartAfter: 1s, disk: LOSE_UNSYNCED}
  - trigger: {when: WRITE, nodes: [0], at: 43s, lasts: 5s, times: 8, inject: [{crash: {node: self, at: 0s, restartAfter: 100ms, disk: TORN_TAIL}}]}
duration: 50s
