# A follower loses its leader while it syncs a write.
name: ack-after-disconnect
protocol: server
nodes: 3
options:
  variables: {version: 3.7.2}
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
    forbidden: [NullPointerException]
clients: 1
disk: {fsync: 50ms}
workload:
  script:
    - {at: 2s, client: 0, kind: PUT, key: k0, value: a}
    - {at: 4s, client: 0, kind: PUT, key: k0, value: b}
faults:
  - trigger: {when: WRITE, nodes: [0], at: 4s, lasts: 1s, delay: 10ms, inject: [{resetConnection: {node: self, at: 0s}}]}
duration: 6s
