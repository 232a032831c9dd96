name: aeron
protocol: server
nodes: 3
clients: 2
options:
  variables: {version: 1.46.7}
  jars: ['io.aeron:aeron-all:${version}', target/classes]
  mainClass: org.example.servers.AeronStore
  arguments: ['${id}', '${each.host}']
  properties:
    aeron.dir: /aeron
    aeron.dir.delete.on.start: true
    aeron.threading.mode: SHARED
    aeron.term.buffer.length: 64k
    aeron.ipc.term.buffer.length: 64k
    aeron.archive.segment.file.length: 256k
    aeron.cluster.log.channel: aeron:udp?term-length=64k
    aeron.cluster.ingress.channel: aeron:udp?term-length=64k
    aeron.cluster.leader.heartbeat.timeout: 1s
  client:
    className: org.example.servers.AeronClient
    settings: {members: '$[${each.host}]', egress: 'aeron:udp?endpoint=${host}:0'}
  log: {leader: Became LEADER}
  finalReads: 2s
network: {ordering: DATAGRAM}
workload: {closedLoop: {start: 3s, thinkTime: 250ms, operations: {keys: {count: 3}}}}
duration: 14s
faults:
  - isolate: {node: leader, at: 5s, lasts: 4s}
