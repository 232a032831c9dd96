name: narrow
description: ""
protocol: raft
options:
  electionTimeoutMin: 1s
  electionTimeoutMax: 2s
  heartbeatInterval: 150ms
  elections:
    preVote: true
    checkQuorum: true
    stickiness: true
    leadershipTransfer: true
    preferLongestConnected: false
    adaptive:
      enabled: false
      floor: 50ms
      deviations: 2.0
      spread: 4.0
      arrivalProbability: 0.999
      minSamples: 10
      maxSamples: 100
  persistence: BACKGROUND
  replication:
    batchDelay: 0s
    maxBatchEntries: 1
    maxBatchBytes: 1048576
    pipelineEntries: 1
    pipelineBytes: 33554432
    silentHeartbeats: 3
    parallelDiskWrite: true
    pipelineMessages: 0
    exitOnLostLog: false
    separateConnections: false
    workerThreads: false
  snapshots:
    everyEntries: 10000
    everyLogBytes: 20971520
    timesLastSnapshot: 4.0
    trailingEntries: 5000
    chunkBytes: 1048576
    incremental: false
    windowChunks: 32
    bytesPerSecond: 0
    blocking: false
  sessions:
    capacity: 10000
    timeout: 0s
  reads:
    mode: READ_INDEX
    clockDriftBound: 0.1
  retryTimeout: 1s
  searchInterval: 50ms
  giveUpAfter: 0s
  membership:
    initialServers: 0
    changes: SINGLE_SERVER
    ownTermFirst: true
    catchUpRounds: 10
  initialState:
    term: 1
    leader: 0
    logLengths: []
  tickTimers: false
  leaderPriorities: []
  requests:
    forwarding: false
    members: []
    timeout: 0s
    maxUncommitted: 0
    maxBackoff: 0s
    deduplicateAcrossTerms: false
    atMostOnce: false
  witnesses: []
  quiescence:
    enabled: false
    idleAfter: 1s
    probeInterval: 1s
    missedProbes: 3
  guards:
    reconfiguration: NONE
    maxLearners: 0
    minLearnerShare: 0.0
    compactEveryEntries: 0
    compactionPause: 0s
    maxRequestBytes: 0
    quotaBytes: 0
    maxApplyBacklog: 0
    maxQueuedMessages: 0
    maxQueuedSnapshots: 0
nodes: 3
clients: 3
groups: 1
network:
  topology:
    mesh:
      delay: 20ms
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
  closedLoop:
    outstanding: 10
    thinkTime: 0s
    start: 3s
    operations:
      keys:
        count: 10000
        choice: UNIFORM
        skew: 0.99
        hotSpot:
          keys: 0.2
          operations: 0.8
      readShare: 0.0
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
