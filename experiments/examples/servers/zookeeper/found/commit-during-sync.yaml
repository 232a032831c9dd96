# A follower rejoins under load, and receives a commit before it is up to date.
name: commit-during-sync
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
clients: 2
network: {topology: {mesh: {delay: 8ms}}}
workload:
  openLoop: {rate: 50, start: 1s, operations: {keys: {count: 5}, readShare: 0}}
faults:
  - kill: {node: 0, at: 3s, restartAfter: 100ms}
  - kill: {node: 0, at: 4s, restartAfter: 100ms}
  - kill: {node: 0, at: 5s, restartAfter: 100ms}
duration: 7s
