# Half of four voters commit writes. The other half then elects a deposed leader that has an uncommitted removal. Seed 1.
name: half-of-the-voters-commit
protocol: microraft
nodes: 4
clients: 2
options: {leaderHeartbeatPeriod: 1s, leaderHeartbeatTimeout: 2s}
workload: {closedLoop: {thinkTime: 100ms, operations: {keys: {count: 3}}}}
administration:
  - {at: 3s, action: {transferLeadership: {server: 0}}}
  - {at: 4.01s, action: {removeServer: {server: 3}}}
faults:
  # only node 0 stores the removal, and later it reaches only node 1
  - partition: {at: 4s, groups: [[0], [2, 3]]}
  - partition: {at: 4s, lasts: 6s, groups: [[0], [1]]}
  # node 2 wins the next term with the vote of node 1, which receives none of its entries
  - dropMessages: {type: PreVoteRequest, at: 4s, from: [1, 3]}
  - dropMessages: {type: AppendEntriesRequest, at: 4s, from: [2], to: [1]}
  # clients now see only the log of node 0
  - partition: {at: 10s, groups: [[0, 1, 4, 5], [2, 3]]}
duration: 22s
checks: {linearizability: true}
