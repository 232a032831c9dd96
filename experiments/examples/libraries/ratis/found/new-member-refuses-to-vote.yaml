# Both servers restart while the second is being added. The group never has a leader again.
name: new-member-refuses-to-vote
protocol: ratis
options: {initialVoters: 1, rpcTimeout: 300ms, stepDownWait: 300ms, clientTimeout: 300ms}
nodes: 2
clients: 1
network: {ordering: DATAGRAM}
disk: {fsync: {logNormal: {median: 100us, p90: 250us}}, writeByteNanos: 1}
workload: {closedLoop: {thinkTime: 100ms}}
administration: [{at: 1s, action: {addServer: {server: 1}}}]
faults:
  - trigger:
      when: EMIT
      type: MembersChanged
      node: 0
      at: 1s
      lasts: 1s
      inject:
        - {crash: {node: 0, restartAfter: 100ms, disk: KEEP}}
        - {crash: {node: 1, restartAfter: 100ms, disk: KEEP}}
duration: 9s
checks: {liveness: {from: 3s, within: 5s}}
