# Power fails directly after an election. The servers forget their votes and elect another leader for the same term.
name: vote-lost-in-power-failure
protocol: ratis
nodes: 3
clients: 1
workload: {closedLoop: {thinkTime: 100ms}}
faults:
  - trigger:
      when: EMIT
      type: BecameLeader
      lasts: 1s
      inject:
        - {crash: {node: 0, restartAfter: 100ms, disk: LOSE_UNSYNCED}}
        - {crash: {node: 1, restartAfter: 100ms, disk: LOSE_UNSYNCED}}
        - {crash: {node: 2, restartAfter: 100ms, disk: LOSE_UNSYNCED}}
duration: 2s
