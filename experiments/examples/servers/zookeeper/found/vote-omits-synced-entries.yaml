# The leader is killed while a follower with a slow disk catches up. That follower is elected, and an acknowledged write is lost.
name: vote-omits-synced-entries
seed: 3
protocol: server
nodes: 3
options:
  variables: {version: 3.8.6}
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
disk: {fsync: {logNormal: {median: 100us, p90: 250us}}, writeByteNanos: 1}
workload:
  script:
    - {at: 1s, client: 0, kind: PUT, key: k0, value: a}
    - {at: 6s, client: 0, kind: GET, key: k0}
    - {at: 8s, client: 0, kind: PUT, key: k0, value: b}
    - {at: 18s, client: 0, kind: GET, key: k0}
    - {at: 21s, client: 0, kind: GET, key: k0}
faults:
  - kill: {node: 0, at: 2s, restartAfter: 9s}
  - kill: {node: 1, at: 9s, restartAfter: 5s}
  - slow: {node: 0, at: 11s, lasts: 2s, diskFactor: 3600}
  - kill: {node: leader, at: 11.7s, restartAfter: 8s}
duration: 24s
