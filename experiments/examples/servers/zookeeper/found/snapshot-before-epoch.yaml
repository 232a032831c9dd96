# A follower with a slow disk is killed while it syncs a snapshot from the leader. It can never start again.
name: snapshot-before-epoch
seed: 3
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
disk: {fsync: {logNormal: {median: 100us, p90: 250us}}, writeByteNanos: 1}
workload: {script: []}
faults:
  - kill: {node: 0, at: 1s, restartAfter: 3s}
  - kill: {node: leader, at: 2s, restartAfter: 100ms}
  - slow: {node: 0, at: 4s, lasts: 1s, diskFactor: 3600}
  - kill: {node: 0, at: 4.55s, restartAfter: 1s}
duration: 7s
