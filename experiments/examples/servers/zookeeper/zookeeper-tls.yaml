# Mutual TLS: SSLSocket between the servers, and Netty's SSLEngine for clients. Lockstep's docs/reference/tls.md creates the key.
name: zookeeper-tls
protocol: server
nodes: 3
clients: 2
options:
  variables: {version: 3.9.7}
  jars:
    - org.apache.zookeeper:zookeeper:${version}
    - io.dropwizard.metrics:metrics-core:4.1.12.1
    - org.xerial.snappy:snappy-java:1.1.10.5
    - target/classes
  mainClass: org.apache.zookeeper.server.quorum.QuorumPeerMain
  arguments: [/zoo.cfg]
  resources: {keys.jks: keys.jks}
  properties:
    keystore.pkcs12.keyPbeIterationCount: 1 # Netty encrypts the key in memory for each connection
    zookeeper.client.secure: true
    zookeeper.clientCnxnSocket: org.apache.zookeeper.ClientCnxnSocketNetty
    zookeeper.ssl.keyStore.location: keys.jks
    zookeeper.ssl.keyStore.password: password
    zookeeper.ssl.trustStore.location: keys.jks
    zookeeper.ssl.trustStore.password: password
    zookeeper.ssl.quorum.keyStore.location: keys.jks
    zookeeper.ssl.quorum.keyStore.password: password
    zookeeper.ssl.quorum.trustStore.location: keys.jks
    zookeeper.ssl.quorum.trustStore.password: password
  files:
    /data/myid: ${id+1}
    /zoo.cfg: |
      dataDir=/data
      secureClientPort=2181
      sslQuorum=true
      serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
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
workload:
  closedLoop: {thinkTime: 250ms, operations: {keys: {count: 5}, writes: {put: 0, append: 1}}}
duration: 60s
faults:
  # An earlier power failure loses the first snapshot, which ZooKeeper does not sync: see found/README.md.
  - crash: {node: leader, at: 35s, restartAfter: 4s, disk: LOSE_UNSYNCED}
  - kill: {node: leader, at: 43s, restartAfter: 4s}
  - isolate: {node: leader, at: 51s, lasts: 4s}
