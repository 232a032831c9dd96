# Three bookies, and ZooKeeper on node 3.
name: bookkeeper
protocol: server
nodes: 4
clients: 2
options:
  variables: {version: 4.17.2}
  jars:
    - org.apache.bookkeeper:bookkeeper-server:${version}
    - io.dropwizard.metrics:metrics-core:4.1.12.1
    - org.xerial.snappy:snappy-java:1.1.10.5
    - target/classes
  mainClass: org.example.servers.LedgerStore
  arguments: ['${id}']
  properties: {zookeeper: 'node-3:2181', zookeeper.admin.enableServer: false, zookeeper.preAllocSize: 16}
  files:
    bookie.conf: |
      metadataServiceUri=zk+hierarchical://node-3:2181/ledgers
      advertisedAddress=${host}
      journalDirectories=/journal
      journalPreAllocSizeMB=1
      ledgerDirectories=/ledgers
  client: {className: org.example.servers.LedgerStore, timeout: 5s}
overrides:
  - {nodes: [3], options: {mainClass: org.apache.zookeeper.server.ZooKeeperServerMain, arguments: ['2181', /data]}}
network: {ordering: DATAGRAM}
workload: {closedLoop: {start: 8s, thinkTime: 250ms, operations: {keys: {count: 3}}}}
duration: 35s
faults:
  - kill: {node: 1, at: 12s, restartAfter: 12s}
