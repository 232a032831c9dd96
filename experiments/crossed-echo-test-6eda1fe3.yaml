name: echo-test
description: ""
protocol: echo
options:
  breakAfter: 0
  throwAfter: 0
nodes: 3
clients: 2
groups: 1
network:
  topology:
    mesh:
      delay: 250us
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
  receiveMessage: 5us
  receiveByteNanos: 0.5
  sendMessage: 5us
  sendByteNanos: 0.5
  timeout: 1us
  apply: 1us
  snapshotKib: 1us
  digest: 1us
  makeMac: 1us
  checkMac: 1us
  sign: 30us
  checkSignature: 90us
disk:
  fsync:
    logNormal:
      median: 100us
      p90: 250us
  writeByteNanos: 1.0
workload:
  openLoop:
    arrivals: POISSON
    rate: 1000.0
    start: auto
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
duration: 2s
eventLimit: auto
shuffleTies: false
checks:
  invariants: true
  watchdog: auto
  linearizability: auto
