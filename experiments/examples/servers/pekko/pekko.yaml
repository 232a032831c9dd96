# A member is isolated, and then killed. It keeps its data only in memory, and joins again as a new member.
# Broken: --set options.variables.writes=local acknowledges writes that only that member has.
name: pekko
protocol: server
nodes: 3
clients: 3
options:
  variables: {version: 2.1.0, writes: majority}
  jars: ['org.apache.pekko:pekko-distributed-data_2.13:${version}', target/classes]
  mainClass: org.example.servers.PekkoStore
  arguments: ['${writes}']
  properties: {config.file: member.conf}
  files:
    member.conf: |
      pekko {
        actor.provider = cluster
        remote.artery.canonical.hostname = "${host}"
        remote.artery.canonical.port = 7355
        cluster.seed-nodes = [$["pekko://store@${each.host}:7355"]]
        cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
        coordinated-shutdown.exit-jvm = on
      }
  client: {className: org.example.servers.PekkoStore, timeout: 3s, bound: true}
checks: {linearizability: false}
network: {ordering: DATAGRAM}
workload: {closedLoop: {start: 10s, thinkTime: 250ms, operations: {keys: {count: 3}, writes: {put: 0, append: 1}}}}
duration: 35s
faultModel:
  inMemory: [replicas]
  # The split-brain resolver ends the members on the smaller side of a partition.
  exits: [{log: 'SBR is downing|Shutting down myself', restartAfter: 2s}]
faults:
  - isolate: {node: 2, at: 14s, lasts: 4s}
  - kill: {node: 2, at: 17s, restartAfter: 2s}
