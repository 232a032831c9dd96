# Both sides of a partition accept updates of a map. When they merge, the updates of one side are discarded.
name: hazelcast-lost-update
protocol: server
nodes: 3
clients: 2
options:
  variables: {version: 3.8.3}
  jars: ['com.hazelcast:hazelcast-client:${version}', ../target/classes]
  mainClass: com.hazelcast.core.server.StartServer
  properties:
    hazelcast.config: member.xml
    hazelcast.phone.home.enabled: false
    hazelcast.partition.count: 7
    hazelcast.heartbeat.interval.seconds: 1
    hazelcast.max.no.heartbeat.seconds: 3
    hazelcast.merge.first.run.delay.seconds: 3
    hazelcast.merge.next.run.delay.seconds: 3
  files:
    member.xml: |
      <hazelcast xmlns="http://www.hazelcast.com/schema/config">
        <network>
          <join>
            <multicast enabled="false"/>
            <tcp-ip enabled="true"><members>$[${each.host}:5701]</members></tcp-ip>
          </join>
        </network>
      </hazelcast>
  client: {className: org.example.servers.HazelcastMap, timeout: 5s, bound: true}
network: {ordering: DATAGRAM}
workload: {closedLoop: {start: 16s, thinkTime: 250ms, operations: {keys: {count: 3}, writes: {put: 0, append: 1}}}}
# Otherwise the first stale read would end the run.
checks: {linearizability: false}
duration: 50s
faults:
  - partition: {at: 20s, lasts: 12s, groups: [[0, 3], [1, 2, 4]]}
