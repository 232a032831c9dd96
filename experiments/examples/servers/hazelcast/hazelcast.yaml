# The partition is that of ../hazelcast-3/found/hazelcast-lost-update.yaml: each side has a client.
# Broken: --set options.variables.cpMembers=0 selects the unsafe mode, which does not use Raft.
name: hazelcast
protocol: server
nodes: 3
clients: 2
options:
  variables: {version: 5.3.8, cpMembers: 3}
  jars: ['com.hazelcast:hazelcast:${version}', target/classes]
  mainClass: com.hazelcast.core.server.HazelcastMemberStarter
  properties:
    hazelcast.config: member.yaml
    hazelcast.phone.home.enabled: false
    hazelcast.partition.count: 7
    hazelcast.heartbeat.interval.seconds: 1
    hazelcast.max.no.heartbeat.seconds: 3
    hazelcast.merge.first.run.delay.seconds: 3
    hazelcast.merge.next.run.delay.seconds: 3
  files:
    member.yaml: |
      hazelcast:
        network:
          join:
            tcp-ip: {enabled: true, member-list: [$["${each.host}:5701"]]}
        cp-subsystem:
          cp-member-count: ${cpMembers}
          # Otherwise Hazelcast repeats an operation whose outcome is unknown.
          fail-on-indeterminate-operation-state: true
          raft-algorithm: {leader-election-timeout-in-millis: 1000, leader-heartbeat-period-in-millis: 300}
  client: {className: org.example.servers.HazelcastReferences, timeout: 5s, bound: true}
network: {ordering: DATAGRAM}
workload: {closedLoop: {start: 16s, thinkTime: 250ms, operations: {keys: {count: 3}, writes: {put: 0, append: 1}}}}
duration: 50s
# A CP member has no disk here, and does not rejoin its group after a restart.
faultModel: {inMemory: [replicas], except: [crash, kill, stop, reboot]}
faults:
  - partition: {at: 20s, lasts: 12s, groups: [[0, 3], [1, 2, 4]]}
