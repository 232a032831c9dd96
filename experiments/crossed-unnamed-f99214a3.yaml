name: unnamed
description: ""
protocol: echo
options:
  breakAfter: 0
  throwAfter: 0
nodes: 1
clients: 2
groups: 1
network:
  topology:
    mesh:
      delay: 20us
  ordering: IN_ORDER
  loss: 0.0
  corruption: 0.0
  duplication:
    probability: 0.0
    extraDelay:
      exponential:
        mean: 10ms
  reordering:
    probability: 0.0
    extraDelay:
      exponential:
        mean: 10ms
  retransmission:
    margin: 200ms
    longest: 1m
    attempts: 6
costs:
  receiveMessage: 20ms
  receiveByteNanos: 0.0
  sendMessage: 0s
  sendByteNanos: 0.0
  timeout: 0s
  apply: 0s
  snapshotKib: 0s
  digest: 0s
  makeMac: 0s
  checkMac: 0s
  sign: 0s
  checkSignature: 0s
disk:
  fsync: 20ms
  writeByteNanos: 20.0
workload:
  closedLoop:
    outstanding: 1
    thinkTime: 0s
    start: 0s
    operations:
      keys:
        count: 10000
        choice: UNIFORM
        skew: 0.99
        hotSpot:
          keys: 0.2
          operations: 0.8
      readShare: 0.5
      writes:
        put: 1.0
        append: 0.0
        compareAndSet: 0.0
        delete: 0.0
        insert: 0.0
      valueSize: 100B
administration: []
faults: []
duration: 5s
eventLimit: auto
shuffleTies: false
checks:
  invariants: true
  watchdog: auto
  linearizability: auto
