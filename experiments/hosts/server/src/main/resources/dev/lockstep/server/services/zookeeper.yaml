# A ZooKeeper ensemble. Sessions can time out after 2 to 20 ticks.
nodes: 3
variables: {version: 3.9.7, tickTime: 200, settings: ''}
jars:
  - org.apache.zookeeper:zookeeper:${version}
  - io.dropwizard.metrics:metrics-core:4.1.12.1
  - org.xerial.snappy:snappy-java:1.1.10.5
mainClass: org.apache.zookeeper.server.quorum.QuorumPeerMain
arguments: [/zoo.cfg]
files:
  /data/myid: ${id+1}
  /zoo.cfg: |
    dataDir=/data
    clientPort=2181
    admin.enableServer=false
    tickTime=${tickTime}
    initLimit=10
    syncLimit=5
    preAllocSize=16
    server.${each.id+1}=${each.host}:2888:3888
    ${settings}
log: {leader: Have quorum of supporters}
address: $[${each.host}:2181]
timeout: 2s
