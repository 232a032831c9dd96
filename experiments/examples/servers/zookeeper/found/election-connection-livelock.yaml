# Server 1 never rejoins. As shrunk by explore; it depends on the seed and on JDK 25.
name: election-connection-livelock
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
    forbidden: [Digests are not matching, NullPointerException]
seed: 12
clients: 2
network: {topology: {mesh: {delay: {uniform: {min: 175us, max: 3.5ms}}}}, congestionControl: NONE}
costs: {apply: 1us, receiveByteNanos: 0.5, sendByteNanos: 0.5}
disk: {fsync: 700us, writeByteNanos: 1}
workload:
  script:
    - {at: 1.355616484s, client: 0, kind: APPEND, key: k0, value: "0-4;", size: 20B}
    - {at: 1.428765678s, client: 1, kind: PUT, key: k0, value: "1-3;", size: 20B}
    - {at: 2.089957186s, client: 1, kind: PUT, key: k0, value: "1-5;", size: 20B}
    - {at: 2.740079098s, client: 0, kind: PUT, key: k0, value: "0-7;", size: 20B}
    - {at: 6.898440602s, client: 0, kind: APPEND, key: k0, value: "0-15;", size: 20B}
    - {at: 8.016731817s, client: 0, kind: PUT, key: k0, value: "0-22;", size: 20B}
    - {at: 9.14587935s, client: 0, kind: PUT, key: k0, value: "0-25;", size: 20B}
    - {at: 15.242788366s, client: 1, kind: PUT, key: k0, value: "1-39;", size: 20B}
    - {at: 16.999061475s, client: 1, kind: APPEND, key: k0, value: "1-46;", size: 20B}
    - {at: 18.07172476s, client: 0, kind: PUT, key: k0, value: "0-42;", size: 20B}
    - {at: 19.038431505s, client: 0, kind: APPEND, key: k0, value: "0-47;", size: 20B}
    - {at: 23.328778877s, client: 1, kind: APPEND, key: k0, value: "1-61;", size: 20B}
    - {at: 24.454242969s, client: 1, kind: PUT, key: k0, value: "1-63;", size: 20B}
    - {at: 25.014289417s, client: 1, kind: PUT, key: k0, value: "1-64;", size: 20B}
    - {at: 30.68251141s, client: 1, kind: PUT, key: k0, value: "1-74;", size: 20B}
    - {at: 38.395022894s, client: 0, kind: PUT, key: k0, value: "0-68;", size: 20B}
    - {at: 43.139411707s, client: 1, kind: APPEND, key: k0, value: "1-96;", size: 20B}
    - {at: 44.849890868s, client: 1, kind: APPEND, key: k0, value: "1-99;", size: 20B}
    - {at: 46.362493731s, client: 0, kind: PUT, key: k0, value: "0-82;", size: 20B}
    - {at: 48.641673s, client: 0, kind: PUT, key: k0, value: "0-86;", size: 20B}
    - {at: 50.526851487s, client: 1, kind: PUT, key: k0, value: "1-109;", size: 20B}
    - {at: 58.333870399s, client: 0, kind: PUT, key: k0, value: "0-103;", size: 20B}
    - {at: 59.47023376s, client: 0, kind: PUT, key: k0, value: "0-105;", size: 20B}
faults:
  - {clock: {node: leader, at: 18.18621538s, lasts: 1.481184615s, driftPartsPerMillion: 198.0}}
  - {corruptDisk: {node: 0, at: 19.194s, restartAfter: 474.4ms}}
  - {corruptDisk: {node: 2, at: 16.751s, restartAfter: 114.5ms, position: 0.0}}
  - {corruptDisk: {node: 1, at: 17.772s, restartAfter: 110.3ms}}
  - {corruptDisk: {node: 2, at: 17.812s, restartAfter: 1.8564s}}
  - {pause: {node: leader, at: 18.141s, lasts: 18ms}}
duration: 59.7474s
