# What 'lockstep bench' runs. A file of this form with other cases or bounds is run with --suite FILE; --targets FILE
# replaces bounds of single cases.
#
# What the bounds come from. Where a scenario names nothing else, a message takes 0.26 ms one way in the mean, and 0.64 ms at
# the 99th percentile; an fsync takes 0.53 and 1.04 ms. To receive or send a message takes 5 us of CPU and 3 ns per byte, and
# to apply an operation 40 us. The target of a latency is the sum of its hops and fsyncs, each at the 99th percentile, and a
# quarter more for CPU time and queueing; acceptable is twice the target, critical ten times, where nothing else is said.
# Times after faults come from the timeouts of the protocol. Where the load ends before the run does, all operations have
# time to succeed, so the share that did not is not a matter of when the run was cut off.
#
# 'alone: true' marks a case that takes minutes: it is run with the first seed only and with no other run beside it, so that
# its heap can be measured, and it is not part of --quick. Cases of one 'scaling' group differ in their number of nodes
# (and clients) only.
cases:

  # ---------------------------------------------------------------------------------------------------- coordination

  - name: raft-formation
    category: coordination
    description: five new servers in five regions elect a leader and commit its first entry
    # the first of five timers, uniform from 1 to 2 s, runs out by 1.45 s in 19 of 20 runs; then pre-vote, vote and first
    # entry take a round trip to two other regions each, 0.2 s at most; a split vote costs another timeout
    scenario:
      protocol: raft
      nodes: 5
      clients: 0
      network: {topology: {regions: {names: [us-east-1, us-west-2, eu-west-1, ap-northeast-1, sa-east-1]}}}
      duration: 10s
    target: [firstCommitSeconds<2.1s]
    acceptable: [firstCommitSeconds<4.1s]
    critical: [firstCommitSeconds<8s]

  - name: broadcast-formation
    category: coordination
    description: a thousand nodes join an overlay one after the other, then broadcast over it
    # a random graph with five neighbours each has a diameter of log4 n + log4 ln n + 2 = 9 or so (Bollobas and de la Vega,
    # 1982); the overlay is built by walks from a contact, and its tree need not follow the shortest ways
    scenario:
      protocol: broadcast
      nodes: 1000
      clients: 10
      workload: {openLoop: {start: 15s, rate: 2, stop: 20s, operations: {readShare: 0}}}
      duration: 25s
    target: [nodesAlone<=0, reliability>=1, succeeded>=100%, lastDeliveryHops<=9]
    acceptable: [nodesAlone<=0, reliability>=0.999, lastDeliveryHops<=18]
    critical: [nodesAlone<=1, reliability>=0.99]

  - name: raft-election
    category: coordination
    description: the leader of five servers crashes while nobody asks for anything; how long there is no leader
    # the first of four timers, uniform from 1 to 2 s after the last heartbeat, runs out by 1.53 s in 19 of 20 runs; a split
    # vote costs another timeout
    scenario:
      protocol: raft
      nodes: 5
      clients: 0
      faults: [crash: {node: leader, at: 4s}]
      duration: 12s
    target: [longestLeaderlessSeconds<1.6s, elections<=2]
    acceptable: [longestLeaderlessSeconds<3.6s, elections<=3]
    critical: [longestLeaderlessSeconds<6s]

  - name: raft-replication
    category: coordination
    description: entries of 100 bytes, half of them writes, to three servers
    # client, leader, follower and back: 4 hops are 2.6 ms, and two fsyncs of 1.04 ms in a row if one was under way
    scenario: {protocol: raft, nodes: 3, clients: 3, workload: {openLoop: {rate: 1000}}, duration: 8s}
    target: [steady.p99<5.8ms, succeeded>=99.9%]
    acceptable: [steady.p99<11.6ms, succeeded>=99.8%]
    critical: [steady.p99<58ms, succeeded>=99%]

  - name: raft-leadership-transfer
    category: coordination
    description: the leader hands over to another server under load
    # TimeoutNow, a vote round and the first entry: 5 hops and two fsyncs
    scenario:
      protocol: raft
      nodes: 3
      clients: 3
      options: {initialState: {term: 1, leader: 0, logLengths: []}}
      workload: {openLoop: {rate: 500, stop: 7s}}
      administration: [{at: 4s, action: {transferLeadership: {to: 1}}}]
      duration: 10s
    target: [longestLeaderlessSeconds<6.6ms, elections=1, succeeded>=100%]
    acceptable: [longestLeaderlessSeconds<66ms, elections=1, succeeded>=100%]
    critical: [longestLeaderlessSeconds<2s, succeeded>=99%]

  - name: raft-failover
    category: coordination
    description: the leader crashes under load, and comes back three seconds later
    # the first of two timers, uniform from 1 to 2 s after the last heartbeat, runs out by 1.78 s in 19 of 20 runs; then
    # clients find the new leader within 0.05 s; a split vote costs another timeout
    scenario:
      protocol: raft
      nodes: 3
      clients: 3
      workload: {openLoop: {rate: 500, stop: 10s}}
      faults: [crash: {node: leader, at: 4s, restartAfter: 3s}]
      duration: 15s
    target: [outageMaxSeconds<1.85s, succeeded>=100%]
    acceptable: [outageMaxSeconds<3.9s, succeeded>=100%]
    critical: [outageMaxSeconds<6s, succeeded>=99%]

  - name: pbft-failover
    category: coordination
    description: the primary crashes under load; the others change the view
    # backups get each request from its client, and give the primary up 1 s later; the next view takes three hops. If
    # that primary fails as well, backups wait twice as long
    scenario:
      protocol: pbft
      nodes: 4
      clients: 4
      workload: {openLoop: {rate: 500, stop: 15s}}
      faults: [crash: {node: 0, at: 4s, restartAfter: 3s}]
      duration: 25s
    target: [outageMaxSeconds<1.1s, viewChangeSecondsMax<10ms, succeeded>=100%]
    acceptable: [outageMaxSeconds<3.2s, succeeded>=100%]
    critical: [outageMaxSeconds<8s, succeeded>=99%]

  - name: raft-state-transfer
    category: coordination
    description: a server that was down for 4,000 entries gets a snapshot while the others go on
    # clients see nothing of it: the latency is that of replication
    scenario:
      protocol: raft
      nodes: 3
      clients: 3
      options: {snapshots: {everyEntries: 500, trailingEntries: 100}, initialState: {term: 1, leader: 0, logLengths: []}}
      workload: {openLoop: {rate: 1000, stop: 9s, operations: {readShare: 0}}}
      faults: [crash: {node: 2, at: 2s, restartAfter: 4s}]
      duration: 12s
    target: [snapshotsInstalled>=1, steady.p99<5.8ms, succeeded>=100%]
    acceptable: [snapshotsInstalled>=1, steady.p99<11.6ms, succeeded>=100%]
    critical: [steady.p99<58ms, succeeded>=99%]

  - name: pbft-state-transfer
    category: coordination
    description: a replica that was down for several checkpoints gets the state while the others go on
    # clients see nothing of it: the latency is that of ordering
    scenario:
      protocol: pbft
      nodes: 4
      clients: 4
      workload: {openLoop: {rate: 1000, stop: 9s, operations: {readShare: 0}}}
      faults: [crash: {node: 3, at: 2s, restartAfter: 4s}]
      duration: 14s
    target: [stateTransfers>=1, steady.p99<7.9ms, succeeded>=100%]
    acceptable: [stateTransfers>=1, steady.p99<15.8ms, succeeded>=100%]
    critical: [steady.p99<79ms, succeeded>=99%]

  # --------------------------------------------------------------------------------------------------------- latency

  - name: pbft-replication
    category: latency
    description: requests of 100 bytes to four replicas
    # request, pre-prepare, prepare, commit, reply: 5 hops are 3.2 ms; what replicas say waits for their disks, three times
    # up to 1.04 ms
    scenario: {protocol: pbft, nodes: 4, clients: 4, workload: {openLoop: {rate: 1000}}, duration: 8s}
    target: [steady.p99<7.9ms, succeeded>=99.9%]
    acceptable: [steady.p99<15.8ms, succeeded>=99.8%]
    critical: [steady.p99<79ms, succeeded>=99%]

  - name: raft-across-regions
    category: latency
    description: five servers in five regions, with clients in each
    # the farthest client is 0.15 s from the leader, whose quorum is two regions away: about 0.3 s + 0.2 s
    scenario:
      protocol: raft
      nodes: 5
      clients: 5
      network: {topology: {regions: {names: [us-east-1, us-west-2, eu-west-1, ap-northeast-1, sa-east-1]}}}
      workload: {openLoop: {rate: 500, stop: 15s}}
      duration: 18s
    target: [steady.p99<600ms, succeeded>=100%]
    acceptable: [steady.p99<1.2s, succeeded>=100%]
    critical: [steady.p99<3s, succeeded>=99%]

  - name: pbft-across-regions
    category: latency
    description: four replicas in four regions, with clients in each
    # five hops, of which three wait for the third of four regions: about 0.1 s each
    scenario:
      protocol: pbft
      nodes: 4
      clients: 4
      network: {topology: {regions: {names: [us-east-1, us-west-2, eu-west-1, ap-northeast-1]}}}
      workload: {openLoop: {rate: 500, stop: 15s}}
      duration: 18s
    target: [steady.p99<600ms, succeeded>=100%]
    acceptable: [steady.p99<1.2s, succeeded>=100%]
    critical: [steady.p99<3s, succeeded>=99%]

  - name: anti-entropy-latency
    category: latency
    description: replicas answer from their own map, and exchange what is new once a second
    # two hops are 1.3 ms. For 2 % of the time, a replica stores the writes of the others, and those of one period take 20 ms.
    # The replicas are equal log3 10 + ln ln 10 + 1 = 4 periods of 1 s after the last write (Karp et al., FOCS 2000)
    scenario:
      protocol: anti-entropy
      nodes: 10
      clients: 10
      workload: {openLoop: {rate: 1000, stop: 6s}}
      duration: 16s
    target: [latency.p95<1.6ms, latency.p99<22ms, succeeded>=100%, lastDifferentSeconds<10s]
    acceptable: [latency.p95<3.2ms, latency.p99<44ms, succeeded>=100%, lastDifferentSeconds<14s]
    critical: [latency.p95<16ms, succeeded>=99%]

  # ------------------------------------------------------------------------------------------------------ throughput

  - name: raft-throughput
    category: throughput
    description: 6,000 writes per second to three servers
    # a write takes the leader 51 us and a share of its batch: it is busy for under half of the time. In the least of four
    # seconds there arrive 6,000 less 3.5 deviations of a Poisson count, or more
    scenario:
      protocol: raft
      nodes: 3
      clients: 8
      workload: {openLoop: {rate: 6000, operations: {readShare: 0}}}
      duration: 5s
    target: [operationsPerSecondHeld>=5720, succeeded>=99.9%, steady.p99<5.8ms]
    acceptable: [operationsPerSecondHeld>=5400, succeeded>=99%, steady.p99<58ms]
    critical: [operationsPerSecondHeld>=3000, succeeded>=50%]

  - name: pbft-throughput
    category: throughput
    description: 5,000 writes per second to four replicas
    # in the least of four seconds there arrive 5,000 less 3.5 deviations of a Poisson count, or more
    scenario:
      protocol: pbft
      nodes: 4
      clients: 8
      workload: {openLoop: {rate: 5000, operations: {readShare: 0}}}
      duration: 5s
    target: [operationsPerSecondHeld>=4750, succeeded>=99.9%, steady.p99<7.9ms]
    acceptable: [operationsPerSecondHeld>=4500, succeeded>=99%, steady.p99<79ms]
    critical: [operationsPerSecondHeld>=2500, succeeded>=50%]

  - name: anti-entropy-throughput
    category: throughput
    description: 20,000 operations per second to a hundred replicas
    # each replica works off its 200 without asking the others. It also stores their writes, which takes up to 0.4 s per period
    scenario: {protocol: anti-entropy, nodes: 100, clients: 20, workload: {openLoop: {rate: 20000, stop: 3s}}, duration: 11s}
    target: [operationsPerSecond>=19500, latency.p50<1.6ms, latency.p99<0.4s, succeeded>=99.9%]
    acceptable: [operationsPerSecond>=18000, latency.p50<3.2ms, latency.p99<0.8s, succeeded>=99%]
    critical: [operationsPerSecond>=10000, succeeded>=50%]

  # ----------------------------------------------------------------------------------------------------- scalability

  # Raft: 512 writes are always under way. To receive, apply and answer one takes the leader 51 us; to copy its 150 bytes to
  # a follower 0.45 us, and a batch 10 us more for each follower. With all of them in one batch, a round takes
  # 512 x (51 us + (n - 1) x 0.45 us) + (n - 1) x 10 us + 1.6 ms for hops and fsync: 18,500, 17,100, 9,900 and 1,900
  # operations per second with 1, 10, 100 and 1,000 servers. The target is three quarters of that, acceptable a half,
  # critical a tenth.

  - name: raft-1-server
    category: scalability
    description: what one server gives to 512 clients that wait for their answers
    scaling: raft
    scenario:
      protocol: raft
      nodes: 1
      clients: 8
      options: {initialState: {term: 1, leader: 0, logLengths: []}}
      workload: {closedLoop: {outstanding: 64, operations: {readShare: 0}}}
      duration: 2s
    target: [operationsPerSecond>=13900]
    acceptable: [operationsPerSecond>=9250]
    critical: [operationsPerSecond>=1850]

  - name: raft-10-servers
    category: scalability
    description: what ten servers give to 512 clients that wait for their answers
    scaling: raft
    scenario:
      protocol: raft
      nodes: 10
      clients: 8
      options: {initialState: {term: 1, leader: 0, logLengths: []}}
      workload: {closedLoop: {outstanding: 64, operations: {readShare: 0}}}
      duration: 2s
    target: [operationsPerSecond>=12800]
    acceptable: [operationsPerSecond>=8550]
    critical: [operationsPerSecond>=1710]

  - name: raft-100-servers
    category: scalability
    description: what a hundred servers give to 512 clients that wait for their answers
    scaling: raft
    scenario:
      protocol: raft
      nodes: 100
      clients: 8
      options: {initialState: {term: 1, leader: 0, logLengths: []}}
      workload: {closedLoop: {outstanding: 64, operations: {readShare: 0}}}
      duration: 2s
    target: [operationsPerSecond>=7400]
    acceptable: [operationsPerSecond>=4950]
    critical: [operationsPerSecond>=990]

  - name: raft-1000-servers
    category: scalability
    description: what a thousand servers give to 512 clients that wait for their answers
    scaling: raft
    scenario:
      protocol: raft
      nodes: 1000
      clients: 8
      options: {initialState: {term: 1, leader: 0, logLengths: []}}
      workload: {closedLoop: {outstanding: 64, operations: {readShare: 0}}}
      duration: 2s
    target: [operationsPerSecond>=1400]
    acceptable: [operationsPerSecond>=950]
    critical: [operationsPerSecond>=190]

  # PBFT: as many requests are under way, in 16 batches of 32. To receive, execute and answer one takes the primary 53 us, and
  # a batch 4 (n - 1) messages of 5 us each and as many codes of 1 us: at most 32 / (32 x 53 us + n x 26 us) = 17,800, 15,200
  # and 9,500 operations per second with 4, 16 and 64 replicas. The target is half of that, as three rounds and the disks
  # keep the primary waiting; acceptable a quarter, critical a twentieth.

  - name: pbft-4-replicas
    category: scalability
    description: what four replicas give to 512 clients that wait for their answers
    scaling: pbft
    scenario:
      protocol: pbft
      nodes: 4
      clients: 8
      workload: {closedLoop: {outstanding: 64, operations: {readShare: 0}}}
      duration: 2s
    target: [operationsPerSecond>=8900]
    acceptable: [operationsPerSecond>=4450]
    critical: [operationsPerSecond>=890]

  - name: pbft-16-replicas
    category: scalability
    description: what sixteen replicas give to 512 clients that wait for their answers
    scaling: pbft
    scenario:
      protocol: pbft
      nodes: 16
      clients: 8
      workload: {closedLoop: {outstanding: 64, operations: {readShare: 0}}}
      duration: 2s
    target: [operationsPerSecond>=7600]
    acceptable: [operationsPerSecond>=3800]
    critical: [operationsPerSecond>=760]

  - name: pbft-64-replicas
    category: scalability
    description: what sixty-four replicas give to 512 clients that wait for their answers
    scaling: pbft
    scenario:
      protocol: pbft
      nodes: 64
      clients: 8
      workload: {closedLoop: {outstanding: 64, operations: {readShare: 0}}}
      duration: 2s
    target: [operationsPerSecond>=4750]
    acceptable: [operationsPerSecond>=2375]
    critical: [operationsPerSecond>=475]

  # Anti-entropy: each replica has a client that asks for something about once a second; replicas answer from their own map,
  # so n of them give n operations per second, and each is as good as one of ten; an empty map and tree take 1.6 kB of heap.
  # The runs outlast the load until the writes have spread, because a baseline cannot compare unfinished delivery times

  - name: anti-entropy-10
    category: scalability
    description: ten replicas, each with a client that asks once a second
    scaling: anti-entropy
    scenario:
      protocol: anti-entropy
      nodes: 10
      clients: 10
      options: {treeDepth: 1}
      workload: {closedLoop: {outstanding: 1, thinkTime: 1s, stop: 5s, operations: {keys: {count: 100}}}}
      window: {from: 2s, until: 5s} # whole rounds, because all clients ask at the same time
      duration: 16s
    target: [operationsPerSecond>=9.5, latency.p99<1.6ms]
    acceptable: [operationsPerSecond>=9, latency.p99<3.2ms]
    critical: [operationsPerSecond>=5]

  - name: anti-entropy-100
    category: scalability
    description: a hundred replicas, each with a client that asks once a second
    scaling: anti-entropy
    scenario:
      protocol: anti-entropy
      nodes: 100
      clients: 100
      options: {treeDepth: 1}
      workload: {closedLoop: {outstanding: 1, thinkTime: 1s, stop: 5s, operations: {keys: {count: 100}}}}
      window: {from: 2s, until: 5s} # whole rounds, because all clients ask at the same time
      duration: 16s
    target: [operationsPerSecond>=95, scalingEfficiency>=0.95, latency.p99<1.6ms]
    acceptable: [operationsPerSecond>=90, scalingEfficiency>=0.9, latency.p99<3.2ms]
    critical: [operationsPerSecond>=50]

  - name: anti-entropy-1000
    category: scalability
    description: a thousand replicas, each with a client that asks once a second
    scaling: anti-entropy
    scenario:
      protocol: anti-entropy
      nodes: 1000
      clients: 1000
      options: {treeDepth: 1}
      workload: {closedLoop: {outstanding: 1, thinkTime: 1s, stop: 5s, operations: {keys: {count: 100}}}}
      window: {from: 2s, until: 5s} # whole rounds, because all clients ask at the same time
      duration: 16s
    target: [operationsPerSecond>=950, scalingEfficiency>=0.95, latency.p99<1.6ms]
    acceptable: [operationsPerSecond>=900, scalingEfficiency>=0.9, latency.p99<3.2ms]
    critical: [operationsPerSecond>=500]

  - name: anti-entropy-10000
    category: scalability
    description: ten thousand replicas, each with a client that asks once a second
    scaling: anti-entropy
    scenario:
      protocol: anti-entropy
      nodes: 10000
      clients: 10000
      options: {treeDepth: 1}
      workload: {closedLoop: {outstanding: 1, thinkTime: 1s, stop: 5s, operations: {keys: {count: 100}}}}
      window: {from: 2s, until: 5s} # whole rounds, because all clients ask at the same time
      duration: 16s
    target: [operationsPerSecond>=9500, scalingEfficiency>=0.95, latency.p99<1.6ms, heapBytesPerNode<=3000]
    acceptable: [operationsPerSecond>=9000, scalingEfficiency>=0.9, latency.p99<3.2ms, heapBytesPerNode<=6000]
    critical: [operationsPerSecond>=5000]

  # A rumor that everybody pushes and pulls once in a cycle is everywhere after log3 n + O(ln ln n) cycles
  # (Karp et al., FOCS 2000); the target has 2 ln ln n. With 1 + log2 n + ln n + ln 1000 cycles it is everywhere but with a
  # chance of 1 in 1,000 even if it is only pushed (Pittel, 1987): acceptable. A node drops it after 20 cycles, long after
  # all have it, because the traffic of a rumor that never dies out is only a lower bound

  - name: rumor-1000-nodes
    category: scalability
    description: how many cycles a rumor takes to a thousand nodes
    scenario:
      protocol: rumor
      nodes: 1000
      clients: 0
      options: {exchange: PUSH_PULL, response: BLIND, removal: COUNTER, k: 20}
      duration: 40s
    target: [deliveryRatio>=1, tLastCycles<=11]
    acceptable: [deliveryRatio>=1, tLastCycles<=25]
    critical: [deliveryRatio>=0.999]

  - name: rumor-10000-nodes
    category: scalability
    description: how many cycles a rumor takes to ten thousand nodes
    scenario:
      protocol: rumor
      nodes: 10000
      clients: 0
      options: {exchange: PUSH_PULL, response: BLIND, removal: COUNTER, k: 20}
      duration: 40s
    target: [deliveryRatio>=1, tLastCycles<=13]
    acceptable: [deliveryRatio>=1, tLastCycles<=31]
    critical: [deliveryRatio>=0.999]

  # ---------------------------------------------------------------------------------------------------------- faults

  - name: raft-loss
    category: faults
    description: one message in a hundred is lost between all nodes
    # the connection sends what was lost again after 0.2 s, and after 0.4 s more if it is lost again; what was sent later
    # waits behind it. Few wait for two such losses, and few of a thousand for three
    scenario:
      protocol: raft
      nodes: 3
      clients: 3
      network: {loss: 0.01}
      workload: {openLoop: {rate: 500, stop: 10s}}
      duration: 15s
    target: [steady.p99<0.7s, succeeded>=100%]
    acceptable: [steady.p99<1.5s, succeeded>=100%]
    critical: [steady.p99<3.1s, succeeded>=99%]

  - name: pbft-loss
    category: faults
    description: one message in a hundred is lost between all nodes
    # the connection sends what was lost again after 0.2 s, and after 0.4 s more if it is lost again; what was sent later
    # waits behind it. Few wait for two such losses, and few of a thousand for three
    scenario:
      protocol: pbft
      nodes: 4
      clients: 4
      network: {loss: 0.01}
      workload: {openLoop: {rate: 500, stop: 10s}}
      duration: 18s
    target: [steady.p99<0.7s, succeeded>=100%]
    acceptable: [steady.p99<1.5s, succeeded>=100%]
    critical: [steady.p99<3.1s, succeeded>=99%]

  - name: rumor-loss
    category: faults
    description: a rumor among a thousand nodes while three messages in ten are lost
    # a contact gives a push with a chance of 0.7 and a pull with 0.49, so a rumor grows by 2.19 a cycle, and who has not
    # heard of it stays so with a chance of 0.51 / e^0.7 = 0.25: ln 1000 / ln 2.19 + ln 1000 / ln 4 = 14 cycles
    scenario:
      protocol: rumor
      nodes: 1000
      clients: 0
      network: {ordering: DATAGRAM, loss: 0.3}
      options: {exchange: PUSH_PULL, response: BLIND, removal: COUNTER, k: 20}
      duration: 60s
    target: [deliveryRatio>=1, tLastCycles<=16]
    acceptable: [deliveryRatio>=1, tLastCycles<=36]
    critical: [deliveryRatio>=0.999]

  - name: raft-partition
    category: faults
    description: the leader and another server of five are cut off from the other three for three seconds
    # the first of three timers, uniform from 1 to 2 s after the last heartbeat, runs out by 1.63 s in 19 of 20 runs; clients
    # ask the old leader again after 1 s, and look for the new one
    scenario:
      protocol: raft
      nodes: 5
      clients: 5
      options: {initialState: {term: 1, leader: 0, logLengths: []}}
      workload: {openLoop: {rate: 500, stop: 12s}}
      faults: [partition: {at: 3s, lasts: 3s, groups: [[0, 1], [2, 3, 4]]}]
      duration: 17s
    target: [outageMaxSeconds<1.8s, recoveryMaxSeconds<3s, succeeded>=100%]
    acceptable: [outageMaxSeconds<3.8s, recoveryMaxSeconds<6s, succeeded>=100%]
    critical: [outageMaxSeconds<6s, succeeded>=99%]

  - name: pbft-partition
    category: faults
    description: the primary is cut off from the other three replicas for ten seconds
    # as if it had crashed: backups give it up after 1 s
    scenario:
      protocol: pbft
      nodes: 4
      clients: 4
      workload: {openLoop: {rate: 300, stop: 18s}}
      faults: [partition: {at: 3s, lasts: 10s, groups: [[0], [1, 2, 3]]}]
      duration: 26s
    target: [outageMaxSeconds<1.1s, succeeded>=100%]
    acceptable: [outageMaxSeconds<3.2s, succeeded>=100%]
    critical: [outageMaxSeconds<8s, succeeded>=99%]

  - name: anti-entropy-partition
    category: faults
    description: a hundred replicas are cut in halves for ten seconds while both are written to
    # writes end at 14 s and the halves can meet from 15 s on; from then on it is the epidemic of the rumor cases:
    # 11 periods in the target, and 1 + log2 100 + ln 100 + ln 1000 = 20 that suffice but with a chance of 1 in 1,000
    scenario:
      protocol: anti-entropy
      nodes: 100
      clients: 100
      options: {treeDepth: 2}
      workload: {openLoop: {rate: 200, stop: 14s, operations: {keys: {count: 100}}}}
      faults:
        - partition:
            at: 5s
            lasts: 10s
            groups:
              - [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29,
                 30, 31, 32, 33, 34, 35, 36, 37, 38, 39, 40, 41, 42, 43, 44, 45, 46, 47, 48, 49]
              - [50, 51, 52, 53, 54, 55, 56, 57, 58, 59, 60, 61, 62, 63, 64, 65, 66, 67, 68, 69, 70, 71, 72, 73, 74, 75, 76,
                 77, 78, 79, 80, 81, 82, 83, 84, 85, 86, 87, 88, 89, 90, 91, 92, 93, 94, 95, 96, 97, 98, 99]
      duration: 50s
    target: [succeeded>=99.9%, lastDifferentSeconds<26s]
    acceptable: [succeeded>=99.9%, lastDifferentSeconds<35s]
    critical: [succeeded>=99%, lastDifferentSeconds<50s]

  - name: swim-crash
    category: faults
    description: five of a hundred members crash; how soon one and all know, and whether anybody else is taken for dead
    # the first probe that fails ends 2 periods of 1 s after the crash in the mean (Das et al., 2002, 3.1), with a deviation
    # of 1 / sqrt(5); the last of five may take 1 + ln 100 = 6 periods. Then it is suspected for 4 log10 100 = 8 periods at
    # least, and the news needs some ln 100 = 5 periods
    scenario:
      protocol: swim
      nodes: 100
      clients: 0
      network: {ordering: DATAGRAM}
      faults:
        - crash: {node: 10, at: 10s}
        - crash: {node: 30, at: 12s}
        - crash: {node: 50, at: 14s}
        - crash: {node: 70, at: 16s}
        - crash: {node: 90, at: 18s}
      duration: 60s
    target: [firstProbeFailedMeanSeconds<2.9s, lastDetectionMaxSeconds<20s, falsePositives<=0]
    acceptable: [firstProbeFailedMeanSeconds<4s, lastDetectionMaxSeconds<30s, falsePositives<=0]
    critical: [crashesDetected>=5, crashesPartlyDetected<=0]

  - name: broadcast-crash
    category: faults
    description: a twentieth of two hundred nodes crash at once while messages are broadcast
    # HyParView's paper: with a tenth of the nodes gone, those that are left stay connected and all get what is sent later;
    # the tree asks for what it missed after 0.5 s
    scenario:
      protocol: broadcast
      nodes: 200
      clients: 10
      workload: {openLoop: {start: 10s, rate: 5, stop: 20s, operations: {readShare: 0}}}
      faults:
        - crash: {node: 3, at: 15s}
        - crash: {node: 23, at: 15s}
        - crash: {node: 43, at: 15s}
        - crash: {node: 63, at: 15s}
        - crash: {node: 83, at: 15s}
        - crash: {node: 103, at: 15s}
        - crash: {node: 123, at: 15s}
        - crash: {node: 143, at: 15s}
        - crash: {node: 163, at: 15s}
        - crash: {node: 183, at: 15s}
      duration: 30s
    target: [reliability>=0.999, nodesAlone<=0]
    acceptable: [reliability>=0.99, nodesAlone<=0]
    critical: [reliability>=0.9]

  - name: raft-slow-follower
    category: faults
    description: what one follower of four sends is late by 200 ms
    # the others are a quorum: the latency is that of replication
    scenario:
      protocol: raft
      nodes: 5
      clients: 5
      options: {initialState: {term: 1, leader: 0, logLengths: []}}
      workload: {openLoop: {rate: 500, stop: 9s}}
      faults: [degrade: {at: 2s, from: [4], delay: 200ms}]
      duration: 10s
    target: [steady.p99<5.8ms, succeeded>=100%]
    acceptable: [steady.p99<11.6ms, succeeded>=100%]
    critical: [steady.p99<500ms, succeeded>=99%]

  - name: pbft-slow-replica
    category: faults
    description: what one of four replicas sends is late by 200 ms
    # the others are a quorum, so most see the latency of ordering; but each result that was read comes from one replica, and
    # its digest from the others, so a quarter of the reads wait for the slow one
    scenario:
      protocol: pbft
      nodes: 4
      clients: 4
      workload: {openLoop: {rate: 500, stop: 9s}}
      faults: [degrade: {at: 2s, from: [3], delay: 200ms}]
      duration: 10s
    target: [steady.p50<7.9ms, steady.p99<205ms, succeeded>=100%]
    acceptable: [steady.p50<15.8ms, steady.p99<410ms, succeeded>=100%]
    critical: [steady.p99<2.1s, succeeded>=99%]

  - name: pbft-equivocation
    category: faults
    description: the primary tells one of four replicas another order than the rest
    # the other two agree with the primary; the victim makes no progress by itself, and asks after the status interval of 0.5 s
    scenario:
      protocol: pbft
      nodes: 4
      clients: 4
      workload: {openLoop: {rate: 300, stop: 10s}}
      faults: [byzantine: {node: 0, at: 3s, behaviour: equivocate, victims: [3]}]
      duration: 18s
    target: [outageMaxSeconds<1.1s, succeeded>=100%]
    acceptable: [outageMaxSeconds<2.1s, succeeded>=100%]
    critical: [outageMaxSeconds<4.1s, succeeded>=99%]

  - name: pbft-silent-primary
    category: faults
    description: the primary sends nothing any more
    # as if it had crashed: backups give it up after 1 s
    scenario:
      protocol: pbft
      nodes: 4
      clients: 4
      workload: {openLoop: {rate: 300, stop: 15s}}
      faults: [byzantine: {node: 0, at: 3s, behaviour: silent}]
      duration: 24s
    target: [outageMaxSeconds<1.1s, succeeded>=100%]
    acceptable: [outageMaxSeconds<3.2s, succeeded>=100%]
    critical: [outageMaxSeconds<8s, succeeded>=99%]

  # ---------------------------------------------------------------------------------------------------------- stress

  # Burst and spike: an overload is worked off at the rate that is left beside the usual load. Recovery lasts from the end of
  # the peak until no more operations are under way than in the second before it.

  - name: raft-burst
    category: stress
    description: 1,000 operations per second become 12,000 for 10 s, which three servers can carry
    # below what the leader can do: nothing should pile up, and the bound of 30 s is far away
    scenario:
      protocol: raft
      nodes: 3
      clients: 8
      workload: {openLoop: {rate: {spike: {base: 1000, peak: 12000, at: 5s, lasts: 10s}}, stop: 50s}}
      duration: 55s
    target: [peakRecoverySeconds<30s, succeeded>=99.9%]
    acceptable: [succeeded>=99%]
    critical: [succeeded>=80%]

  - name: pbft-burst
    category: stress
    description: 1,000 operations per second become 15,000 for 10 s, about what four replicas can carry
    # at most as much as the primary can do: what piles up is worked off in some seconds
    scenario:
      protocol: pbft
      nodes: 4
      clients: 8
      workload: {openLoop: {rate: {spike: {base: 1000, peak: 15000, at: 5s, lasts: 10s}}, stop: 50s}}
      duration: 55s
    target: [peakRecoverySeconds<30s, succeeded>=99.9%]
    acceptable: [succeeded>=99%]
    critical: [succeeded>=80%]

  - name: anti-entropy-burst
    category: stress
    description: 1,000 operations per second become 12,000 for 10 s, which ten replicas can carry
    scenario:
      protocol: anti-entropy
      nodes: 10
      clients: 10
      workload: {openLoop: {rate: {spike: {base: 1000, peak: 12000, at: 5s, lasts: 10s}}, stop: 50s}}
      duration: 55s
    target: [peakRecoverySeconds<30s, succeeded>=99.9%]
    acceptable: [succeeded>=99%]
    critical: [succeeded>=80%]

  - name: raft-spike
    category: stress
    description: 1,000 operations per second become 24,000 for a second, more than the leader can do
    # the leader does 19,000: the 5,000 that are left take it 5,000 / 18,000 = 0.28 s
    scenario:
      protocol: raft
      nodes: 3
      clients: 8
      workload: {openLoop: {rate: {spike: {base: 1000, peak: 24000, at: 3s, lasts: 1s}}, stop: 12s}}
      duration: 14s
    target: [peakRecoverySeconds<0.42s, succeeded>=100%]
    acceptable: [peakRecoverySeconds<0.84s, succeeded>=99%]
    critical: [peakRecoverySeconds<8s, succeeded>=50%]

  - name: pbft-spike
    category: stress
    description: 1,000 operations per second become 30,000 for a second, more than the primary can do
    # the primary does 17,800 at most, and half of that at least: the rest takes it 12,200 / 16,800 to 21,100 / 7,900 = 0.7 to
    # 2.7 s
    scenario:
      protocol: pbft
      nodes: 4
      clients: 8
      workload: {openLoop: {rate: {spike: {base: 1000, peak: 30000, at: 3s, lasts: 1s}}, stop: 12s}}
      duration: 14s
    target: [peakRecoverySeconds<2.7s, succeeded>=100%]
    acceptable: [peakRecoverySeconds<5.4s, succeeded>=99%]
    critical: [peakRecoverySeconds<8s, succeeded>=50%]

  # Peak: 100,000 messages per second of 1 KiB values for 300 s, whatever the protocol makes of them: messages between nodes,
  # and those to and from clients. More than 99 % must succeed, with a p99 below 100 ms.

  - name: raft-peak
    category: stress
    description: 1,000 servers, 57 writes/s of 1 KiB, for each of which 2,000 messages are on the wire; 300 s
    # a write takes 999 AppendEntries and as many answers; some share a batch. The leader is busy for three quarters of the time
    alone: true
    scenario:
      protocol: raft
      nodes: 1000
      clients: 10
      options:
        snapshots: {everyEntries: 1000, trailingEntries: 500}
        initialState: {term: 1, leader: 0, logLengths: []}
      workload: {openLoop: {rate: 57, stop: 301s, operations: {readShare: 0, valueSize: 1KiB}}}
      duration: 305s
    target: [messages>=30000000, succeeded>99%, latency.p99<100ms]
    acceptable: [messages>=30000000, succeeded>97%, latency.p99<500ms]
    critical: [succeeded>80%]

  - name: pbft-peak
    category: stress
    description: 31 replicas, 54 writes/s of 1 KiB, for each of which 1,920 messages are on the wire; 300 s
    # a batch takes 2 n (n - 1) messages, so 1,000 replicas would have two million for each; ten of 31 may be faulty
    alone: true
    scenario:
      protocol: pbft
      nodes: 31
      clients: 10
      workload: {openLoop: {rate: 54, stop: 301s, operations: {readShare: 0, valueSize: 1KiB}}}
      duration: 305s
    target: [messages>=30000000, succeeded>99%, latency.p99<100ms]
    acceptable: [messages>=30000000, succeeded>97%, latency.p99<500ms]
    critical: [succeeded>80%]

  - name: anti-entropy-peak
    category: stress
    description: 1,000 replicas, 49,000 operations/s of 1 KiB, each a request and an answer, beside exchanges; 300 s
    # the load ends at 301 s; replicas are equal within the 1 + 11 and 25 periods of the rumor cases
    alone: true
    scenario:
      protocol: anti-entropy
      nodes: 1000
      clients: 1000
      workload: {openLoop: {rate: 49000, stop: 301s, operations: {keys: {count: 100}, valueSize: 1KiB}}}
      duration: 330s
    target: [messages>=30000000, succeeded>99%, latency.p99<100ms, lastDifferentSeconds<313s]
    acceptable: [messages>=30000000, succeeded>97%, latency.p99<500ms, lastDifferentSeconds<326s]
    critical: [succeeded>80%]

  # Sustained: 10,000 messages per second of 512-byte values for 24 h, 864 million in all. Neither the heap nor latency may grow
  # by 5 %, nor throughput fall by as much.

  - name: raft-sustained
    category: stress
    description: 100 servers, 52 writes/s of 512 bytes, for each of which 200 messages are on the wire; 24 h
    alone: true
    scenario:
      protocol: raft
      nodes: 100
      clients: 10
      options: {snapshots: {everyEntries: 500, trailingEntries: 500}}
      workload: {openLoop: {rate: 52, operations: {readShare: 0, valueSize: 512B}}}
      duration: 24h
      eventLimit: 10000000000
    target: [messages>=864000000, succeeded>99%, heapGrowthShare<5%, throughputDegradationShare<5%, latencyDegradationShare<5%]
    acceptable:
      [messages>=864000000, succeeded>97%, heapGrowthShare<10%, throughputDegradationShare<10%, latencyDegradationShare<10%]
    critical: [succeeded>80%, heapGrowthShare<50%]

  - name: pbft-sustained
    category: stress
    description: 16 replicas, 20 writes/s of 512 bytes, for each of which 512 messages are on the wire; 24 h
    # 100 replicas would have 20,000 messages for each batch
    alone: true
    scenario:
      protocol: pbft
      nodes: 16
      clients: 10
      workload: {openLoop: {rate: 20, operations: {readShare: 0, valueSize: 512B}}}
      duration: 24h
      eventLimit: 10000000000
    target: [messages>=864000000, succeeded>99%, heapGrowthShare<5%, throughputDegradationShare<5%, latencyDegradationShare<5%]
    acceptable:
      [messages>=864000000, succeeded>97%, heapGrowthShare<10%, throughputDegradationShare<10%, latencyDegradationShare<10%]
    critical: [succeeded>80%, heapGrowthShare<50%]

  - name: anti-entropy-sustained
    category: stress
    description: 100 replicas, 5,000 operations/s of 512 bytes, each a request and an answer, beside exchanges; 24 h
    alone: true
    scenario:
      protocol: anti-entropy
      nodes: 100
      clients: 100
      options: {period: 10s}
      workload: {openLoop: {rate: 5000, operations: {keys: {count: 100}, valueSize: 512B}}}
      duration: 24h
      eventLimit: 10000000000
    target: [messages>=864000000, succeeded>99%, heapGrowthShare<5%, throughputDegradationShare<5%, latencyDegradationShare<5%]
    acceptable:
      [messages>=864000000, succeeded>97%, heapGrowthShare<10%, throughputDegradationShare<10%, latencyDegradationShare<10%]
    critical: [succeeded>80%, heapGrowthShare<50%]

  # ----------------------------------------------------------------------------------------------------------- scale

  # What much work takes of this machine: the table of long runs says CPU time and heap. Grades are about the protocols alone, as
  # in the cases above.

  - name: raft-5-servers
    category: scale
    description: 5 servers in one data centre, 10,000 operations/s; 2 min
    alone: true
    scenario:
      protocol: raft
      clients: 50
      network: {topology: {mesh: {delay: 1ms}}}
      workload: {openLoop: {rate: 10000}}
      duration: 2m
    target: [succeeded>=99.9%, steady.p99<13ms]
    acceptable: [succeeded>=99%]
    critical: [succeeded>=80%]

  - name: raft-5-servers-long
    category: scale
    description: the same for 20 min, beside which start and compiling are little
    alone: true
    scenario:
      protocol: raft
      clients: 50
      network: {topology: {mesh: {delay: 1ms}}}
      workload: {openLoop: {rate: 10000}}
      duration: 20m
    target: [succeeded>=99%]
    acceptable: [succeeded>=97%]
    critical: [succeeded>=80%]

  - name: raft-5-regions
    category: scale
    description: five servers in five regions, 2,000 operations/s with three faults; 10 min
    alone: true
    scenario:
      protocol: raft
      clients: 5
      options: {replication: {batchDelay: 10ms}}
      network: {topology: {regions: {names: [us-east-1, us-west-2, eu-west-1, ap-northeast-1, sa-east-1]}}}
      workload: {openLoop: {rate: 2000, start: 5s, stop: 595s, operations: {keys: {count: 1000}}}}
      faults:
        - crash: {node: leader, at: 2m, restartAfter: 30s}
        - oneWay: {at: 4m, lasts: 30s, from: [leader]}
        - degrade: {at: 7m, lasts: 1m, loss: 0.02}
      duration: 10m
    target: [succeeded>=99%]
    acceptable: [succeeded>=97%]
    critical: [succeeded>=80%]

  - name: raft-101-servers
    category: scale
    description: 101 servers over five regions, 2,000 operations/s; 20 s
    alone: true
    scenario:
      protocol: raft
      nodes: 101
      network: {topology: {regions: {names: [us-east-1, us-west-2, eu-west-1, ap-northeast-1, sa-east-1]}}}
      workload: {openLoop: {rate: 2000, start: 5s}}
      duration: 20s
    target: [succeeded>=95%]
    acceptable: [succeeded>=90%]
    critical: [succeeded>=50%]

  - name: raft-1001-servers
    category: scale
    description: the same with 1,001 servers
    alone: true
    scenario:
      protocol: raft
      nodes: 1001
      network: {topology: {regions: {names: [us-east-1, us-west-2, eu-west-1, ap-northeast-1, sa-east-1]}}}
      workload: {openLoop: {rate: 2000, start: 5s}}
      duration: 20s
    target: [succeeded>=95%]
    acceptable: [succeeded>=90%]
    critical: [succeeded>=50%]

  - name: raft-100-servers-sustained
    category: scale
    description: the load of raft-sustained; a tenth of a day
    alone: true
    scenario:
      protocol: raft
      nodes: 100
      clients: 10
      options: {snapshots: {everyEntries: 500, trailingEntries: 500}}
      workload: {openLoop: {rate: 52, operations: {readShare: 0, valueSize: 512B}}}
      duration: 144m
    target: [succeeded>=99%]
    acceptable: [succeeded>=97%]
    critical: [succeeded>=80%]

  - name: raft-1000-servers-peak
    category: scale
    description: the load of raft-peak; 30 s
    alone: true
    scenario:
      protocol: raft
      nodes: 1000
      clients: 10
      options:
        snapshots: {everyEntries: 1000, trailingEntries: 500}
        initialState: {term: 1, leader: 0, logLengths: []}
      workload: {openLoop: {rate: 57, operations: {readShare: 0, valueSize: 1KiB}}}
      duration: 30s
    target: [succeeded>=99%]
    acceptable: [succeeded>=97%]
    critical: [succeeded>=80%]

  - name: raft-1000-groups
    category: scale
    description: 1,000 clusters of five servers in one simulation, 100,000 operations/s in all; 10 s
    alone: true
    scenario:
      protocol: raft
      nodes: 5000
      clients: 1000
      groups: 1000
      workload: {openLoop: {rate: 100000, start: 5s}}
      duration: 10s
    target: [succeeded>=99.9%]
    acceptable: [succeeded>=99%]
    critical: [succeeded>=80%]

  - name: pbft-4-busy
    category: scale
    description: 4 replicas with fifty operations under way; 30 s
    alone: true
    scenario:
      protocol: pbft
      nodes: 4
      clients: 50
      workload: {closedLoop: {outstanding: 1}}
      duration: 30s
    target: [succeeded>=99.9%]
    acceptable: [succeeded>=99%]
    critical: [succeeded>=80%]

  - name: pbft-64-busy
    category: scale
    description: the same with 64 replicas; 5 s
    alone: true
    scenario:
      protocol: pbft
      nodes: 64
      clients: 50
      workload: {closedLoop: {outstanding: 1}}
      duration: 5s
    target: [succeeded>=99%]
    acceptable: [succeeded>=95%]
    critical: [succeeded>=80%]

  - name: pbft-1000-replicas
    category: scale
    description: 1,000 replicas, for each batch of which two million messages are on the wire; 8 s
    # to sign, send and receive a thousand messages in each phase takes a replica some 10 ms
    alone: true
    scenario:
      protocol: pbft
      nodes: 1000
      clients: 5
      workload: {openLoop: {rate: 1, operations: {readShare: 0}}}
      duration: 8s
    target: [succeeded>=80%]
    acceptable: [succeeded>=50%]
    critical: [succeeded>=20%]

  - name: rumor-1000000-nodes
    category: scale
    description: a rumor among 1,000,000 nodes over five regions
    alone: true
    scenario:
      protocol: rumor
      nodes: 1000000
      clients: 0
      network:
        ordering: DATAGRAM
        topology: {regions: {names: [us-east-1, us-west-2, eu-west-1, ap-northeast-1, sa-east-1]}}
      options: {exchange: PUSH_PULL, response: BLIND, removal: NEVER, timing: PERIODIC, period: 1s}
      duration: 20s
    # push-pull reaches a million nodes within log3 n + ln ln n + O(1) periods, some 15 + 3
    target: [reachedAll>=1, tLastSeconds<18]
    acceptable: [reachedAll>=1]
    critical: [residue<0.001]

  - name: swim-10000-members
    category: scale
    description: 10,000 members that watch each other; 10 min
    alone: true
    scenario:
      protocol: swim
      nodes: 10000
      clients: 0
      network: {ordering: DATAGRAM, loss: 0.01}
      faults: [crash: {node: 17, at: 30s}]
      duration: 10m
    target: [falsePositives<=0]
    acceptable: [falsePositives<=10]
    critical: [falsePositives<=100, crashesDetected>=1, crashesPartlyDetected<=0]
