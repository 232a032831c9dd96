# Three partitions. A server catches up from a snapshot, is elected, and synchronizes a follower from its log, which has a gap.
# As shrunk by explore; it depends on the seed.
name: log-gap-after-snapshot
seed: 71
protocol: server
nodes: 3
options:
  variables: {version: 3.10.0}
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
    forbidden: [Digests are not matching]
clients: 1
network: {latency: 250us, congestionControl: NONE}
costs: {apply: 1us, receiveByteNanos: 0.5, sendByteNanos: 0.5}
disk: {fsync: {logNormal: {median: 100us, p90: 250us}}, writeByteNanos: 1}
workload:
  script:
    - {at: 1us, client: 0, kind: PUT, key: k0, value: "v0;"}
    - {at: 300ms, client: 0, kind: PUT, key: k0, value: "v7;"}
    - {at: 400ms, client: 0, kind: GET, key: k0}
    - {at: 500ms, client: 0, kind: GET, key: k0}
faults:
  - isolate: {node: 2, at: 500ms, lasts: 2s}
  - isolate: {node: 0, at: 2s, lasts: 2s}
  - isolate: {node: 1, at: 5s}
duration: 6s
