# The templates of EveryFieldScenarios, by name. Numbers, durations, sizes, booleans and enums are varied automatically.
# List here only what is absent or empty by default, the alternatives of sealed types, and values that depend on each other.
process-faults:
  protocol: raft
  description: "quotes \", commas, and\na second line"
  workload: {openLoop: {rate: {ramp: {from: 10, to: 30, over: 2s}}, stop: 5s, operations: {valueSize: {uniform: {min: 10B, max: 90B}}}}}
  faults:
    - crash: {node: leader, at: 3s, restartAfter: 100ms}
    - kill: {node: 1, at: 2s, restartAfter: 100ms}
    - stop: {node: 2, at: 1s, restartAfter: 100ms}
    - crash: {node: 3, at: 1s}
    - restart: {node: 3, at: 2s}
    - reboot: {node: 3, at: 4s, takes: 100ms}
    - pause: {node: 0, at: 1s, lasts: 100ms}
    - slow: {node: 0, at: 2s, lasts: 1s, cpuFactor: 2}
    - clock: {node: 1, at: 3s, lasts: 1s, step: 10ms}
    - memoryPressure: {node: 2, at: 3s, lasts: 1s}
    - overload: {at: 4s, lasts: 100ms, nodes: [0, 1]}
    - overload: {at: 5s, lasts: 100ms, count: 2}
  checks: {watchdog: 30s, recovery: 20s, linearizability: true, undecided: REPORT, nodeFailures: CRASH, restartFailedAfter: 1s}
memory:
  protocol: raft
  workload: {openLoop: {rate: 20, stop: 5s}}
  # a low limit makes each inspection cheaper, and an explored run can have thousands
  memory: {limit: 64KiB, restartAfter: 100ms}
  overrides: [{nodes: [1], memory: {limit: 16KiB}}]
  checks: {leaks: true}
lock:
  protocol: raft
  checks: {mutualExclusion: {}}
known-failures:
  protocol: raft
  checks: {known: [{name: BUG-1, message: two leaders, check: election-safety}]}
application-checks:
  protocol: raft
  checks:
    custom: [{type: dev.lockstep.stored.EveryFieldScenarios$IdleInvariant, settings: {limit: 1}}]
    mutualExclusion: {acquired: locked, released: unlocked, fencing: true, used: written}
    delivery: {sent: published, received: consumed, within: 2s}
fault-model:
  protocol: raft
  duration: 8s
  workload: {openLoop: {rate: 20, stop: 5s}}
  randomFaults: {from: 1s, healAt: 4s}
  faultModel:
    faults: [pause, kill, partition, clock]
    except: [kill]
    nodes: [replicas]
    maxDown: {replicas: 1}
    inMemory: [clients]
    exits: [{nodes: [0], status: 0, log: done, restartAfter: 1s}]
    clockDrift: 0.01
disk-faults:
  protocol: raft
  preload: {records: 10}
  shuffleTies: true
  disk: {fsync: {gamma: {scale: 100us, shape: 2}}}
  workload: {closedLoop: {thinkTime: {normal: {mean: 100ms, standardDeviation: 10ms}}, stop: 5s, joinOver: 1s, operations: {keys: {count: 10}, preloaded: true}}}
  faults:
    - diskErrors: {node: 0, at: 3s, lasts: 100ms}
    - diskFull: {node: 1, at: 3s, lasts: 100ms}
    - diskHang: {node: 2, at: 3s, lasts: 100ms}
    - stall: {node: 2, at: 2s, lasts: 100ms}
    - restoreBackup: {node: 3, at: 3s, age: 1s}
    - restoreBackup: {node: 2, at: 4s, takenAt: 3s}
    - restoreBackup: {node: [0, 1, 2], at: 500ms, takenAt: 500ms, restartAfter: 100ms}
    - corruptDisk: {node: 0, at: 4s, restartAfter: 100ms}
    - corruptDisk: {node: 1, at: 5s, cell: vote}
  checks: {nodeFailures: VIOLATION, undecided: FAIL}
link-faults:
  protocol: raft
  network:
    topology: {mesh: {delay: {uniform: {min: 1ms, max: 2ms}}, clientDelay: {pareto: {scale: 1ms, shape: 3}}}}
    burstLoss: {}
    model: {type: dev.lockstep.stored.EveryFieldScenarios$IdleLinks, settings: {limit: 3}}
    congestionControl: CUBIC
    maxWindow: 64KiB
    slowStartAfterIdle: false
    jitter: {extraDelay: {weibull: {scale: 1ms, shape: 2}}}
    bandwidth: {}
  workload: {openLoop: {rate: {stairs: {from: 10, step: 10, steps: 3, every: 1s}}, gaps: {uniform: {min: 1ms, max: 9ms}}, operations: {valueSize: {exponential: {mean: 50B}}}}}
  faults:
    - partition: {at: 3s, lasts: 100ms, groups: [[0], [1, 2]]}
    - isolate: {node: follower, at: 3s, lasts: 200ms}
    - oneWay: {at: 2s, lasts: 100ms, from: [0], to: [1]}
    - degrade: {at: 2s, lasts: 1s, from: [1], to: [2], delay: {empirical: {samples: [1ms, 3ms]}}}
    - dropMessages: {type: AppendEntries, at: 3s, lasts: 100ms, from: [0], to: [2]}
    - delayMessages: {type: AppendEntries, at: 3s, lasts: 1s, from: [2], to: [0], delay: {mixture: [{weight: 1, of: 1ms}, {weight: 2, of: 5ms}]}}
    - roundPartitions: {at: 4s, lasts: 100ms, nodes: [0, 1, 2]}
    - trigger: {when: EMIT, type: LeaderElected, nodes: [0, 1], lasts: 3s, inject: [isolate: {node: self, lasts: 100ms}]}
    - heal: {at: 5s}
  checks: {undecided: REPORT, nodeFailures: VIOLATION, liveness: {within: 20s}, synchronousHop: 1s}
membership:
  protocol: raft
  nodes: 5
  options: {membership: {initialServers: 3, changes: JOINT_CONSENSUS}, leaderPriorities: [1, 1, 1, 1, 1], requests: {forwarding: true, timeout: 1s, members: [0, 1]}}
  workload:
    script:
      - {at: 2s, client: 0, kind: PUT, value: "1", size: 10B}
      - {at: 3s, client: 1, kind: COMPARE_AND_SET, value: "true", expected: "1"}
  administration:
    - {at: 2s, action: {transferLeadership: {to: 1}}}
    - {at: 2500ms, action: {addServer: {server: 3}}}
    - {at: 3s, action: {addLearner: {server: 4}}}
    - {at: 3500ms, action: {removeServer: {server: 0}}}
    - {at: 4s, action: {changeVoters: {voters: [1, 2, 4]}}}
machines:
  protocol: raft
  nodes: 12
  groups: 4
  clients: 4
  machines: {count: 4, placement: {2: [2]}}
  workload: {openLoop: {rate: 20, operations: {keys: {choice: ZIPFIAN}, writes: {insert: 1}}}}
  network: {topology: {mesh: {delay: 1ms, localDelay: 10us}}}
  controllers: [leaderBalancing: {}]
  administration: [{at: 3s, group: 1, action: {transferLeadership: {to: 1}}}]
  faults: [kill: {machine: 1, at: 1s, lasts: 2s}, pause: {node: leader, group: 1, at: 4s, lasts: 100ms}, isolate: {machine: leader, at: 5s, lasts: 100ms}]
controllers:
  protocol: raft
  options:
    initialState: {term: 1, leader: 0, logLengths: [1, 1, 1, 1]}
    electionTimeoutMin: 1s
    electionTimeoutMax: 2s
    heartbeatInterval: 150ms
    searchInterval: 50ms
    requests: {maxBackoff: 4s}
  controllers:
    - tuning: {goal: latency.p99, over: [replication.maxBatchEntries]}
    - adaptiveLoad: {}
    - custom: {type: dev.lockstep.stored.EveryFieldScenarios$IdleController, settings: {limit: 1}}
    - recorded:
        every: 1s
        name: earlier
        decisions:
          - {at: 2s, controller: earlier, note: all, options: {replication.pipelineEntries: "1024"}, loadFactor: 2, actions: [{group: 0, action: {transferLeadership: {to: 1}}}]}
          - {at: 3s, controller: earlier, note: leaders, leaders: [2]}
          - {at: 5s, controller: earlier, note: thrown, failure: broken}
random:
  protocol: raft
  randomFaults: {from: 1s, healAt: 4s, lasts: 200ms}
  randomAdministration: {until: 4s, actions: 3}
  pauses: {every: 2s, lasts: {quantiles: [{probability: 0, value: 1ms}, {probability: 1, value: 9ms}]}}
  workload: {renewals: {period: 500ms, timeout: 1s, start: 1s, stop: 5s, load: {openLoop: {start: 1s, stop: 5s, rate: {spike: {base: 5, peak: 30, at: 2s, lasts: 1s}}}}}}
  deadline: 2s
  window: {from: 2s, until: 4s}
  eventLimit: 10000000
  runtimeRevision: 4
churn:
  protocol: raft
  churn: {nodes: 50%, every: 2s, lasts: 200ms, disk: LOSE_UNSYNCED, from: 1s, until: 4s}
files:
  protocol: raft
  options: {witnesses: [3], sessions: {timeout: 1h}}
  flowControl: false
  costs: costs.yaml
  network: {topology: {regions: {names: [east, west], clients: [east], placement: {1: east}, csv: regions.csv, links: [{between: [east, west], rate: 100Mbps, queue: 2MiB}]}}}
  workload: {trace: {csv: trace.csv, start: 500ms, stop: 5s, spreadOver: 1s, speed: 2}}
  overrides:
    - {nodes: [2], disk: {fsync: 1ms}, costs: {receiveMessage: 20us}}
    - {nodes: [0], from: 2s, live: true, options: {replication: {maxBatchEntries: 64}}}
preset:
  preset: etcd
  settings: {heartbeat-interval: 50, data-dir: data}
  preload: {size: 10kB}
  faults: [rollingRestart: {at: 2s, downtime: 100ms, gap: 100ms, healthTimeout: 1s}]
pbft:
  protocol: pbft
  options: {viewChangeTimeout: 1s, statusInterval: 500ms, clients: {replyQuorum: 2, retryTimeout: 1s}}
  process: {cores: 2, wakesLate: 10us, replicaWakeUp: 1us, clients: {wakeUp: 1us, callback: 1us}, observers: {wakeUp: 1us, callback: 1us}, collector: {everyCallbacks: 500, lasts: 1ms, clientWeight: 2}}
  workload:
    phases:
      - openLoop: {rate: {burst: {base: 5, peak: 20, every: 1s, lasts: 200ms}}, stop: 3s, operations: {valueSize: {logNormal: {median: 50B, p90: 90B}}}}
      - closedLoop: {start: 3s, thinkTime: 200ms, operations: {valueSize: {mixture: [{weight: 1, of: 10B}, {weight: 1, of: 50B}]}}}
  faults: [byzantine: {node: 0, at: 2s, lasts: 1s, behaviour: equivocate, victims: [3]}]
  randomFaults: {from: 4s, healAt: 5s, lasts: 100ms, crashes: 0}
rumor-graph: {protocol: rumor, options: {peers: {graph: {edgeList: "0 1\n1 2\n", format: EDGES}}}}
broadcast-graph: {protocol: broadcast, options: {graph: RING, graftTimeout: 200ms}}
pbft-reads: {protocol: pbft, options: {optimizations: {readOnly: true}}, checks: {watchdog: null}}
swim:
  protocol: swim
  options: {initialMembers: 3, suspicion: false, lifeguard: {dynamicSuspicion: false, buddies: false}, gossip: {interval: 200ms}, extensions: {userEvents: {enabled: true}}}
  administration: [{at: 1s, action: {join: {node: 3, contact: 0}}}, {at: 3s, action: {leave: {node: 1}}}]
transports:
  protocol: swim
  network: {ordering: DATAGRAM}
  options: {extensions: {tcpFallback: true, userEvents: {enabled: true}}}
  faults:
    - partition: {at: 1s, lasts: 1s, groups: [[0], [1, 2]], transport: DATAGRAM}
    - isolate: {node: 1, at: 2s, lasts: 1s, transport: STREAM}
    - oneWay: {at: 3s, lasts: 1s, from: [0], transport: DATAGRAM}
    - degrade: {at: 2s, lasts: 1s, bandwidth: 20kbps, transport: DATAGRAM}
    - dropMessages: {type: Ack, at: 3s, lasts: 1s, transport: DATAGRAM}
    - delayMessages: {type: TcpPing, at: 3s, lasts: 1s, delay: 5ms, transport: STREAM}
rumor: {protocol: rumor, logicalProcesses: 2}
anti-entropy: {protocol: anti-entropy, options: {persistence: MEMORY}}
gossip: {protocol: gossip}
broadcast: {protocol: broadcast}
gossipsub: {protocol: gossipsub}
gossipsub-graph: {protocol: gossipsub, options: {graph: RING, dOut: 1}}
unequal-links:
  protocol: raft
  network: {bandwidth: {upload: 50Mbps, download: 200Mbps, turn: 1ms}}
  overrides: [{nodes: [0], bandwidth: {rate: 100Mbps}}, {nodes: [1], bandwidth: {upload: 10Mbps, download: 20Mbps}}]
queue:
  protocol: queue
  nodes: 2
  options: {capacity: 10, serviceTime: 100us}
  workload: {openLoop: {rate: 1200}}
  faults: [pause: {node: 0, at: 5s, lasts: 1s}]
  duration: 12s
server:
  protocol: server
  nodes: 1
  options:
    jars: [classes]
    voters: [0]
    variables: {recovers: true}
    mainClass: Server
    arguments: [7000]
    properties: {fixed: "${recovers}"}
    jvmOptions: [-Xmx1g, --add-opens=java.base/java.lang=ALL-UNNAMED]
    environment: {SERVER_ID: "${id}"}
    spinLimit: 2s
    files: {server.conf: "id=${id}\n"}
    resources: {copy.class: Server.class}
    client: {className: Client, settings: {port: 7000}}
    log: {leader: leading, forbidden: [corrupted], events: {elected: leading}}
  overrides: [{nodes: [0], from: 2s, options: {jars: [classes], arguments: [7001]}}]
  workload:
    phases:
      - closedLoop: {thinkTime: 300ms, stop: 4s, operations: {keys: {count: 3}}}
      - script: [{at: 4500ms, client: 0, kind: GET, server: 0}]
  faults: [resetConnection: {node: 0, at: 2s, peers: [1]}, kill: {node: 0, at: 3s, restartAfter: 100ms},
    slowThreads: {node: 0, at: 1s, lasts: 1s, threads: "main|Thread.*"}]
kinds:
  protocol: server
  nodes: 3
  options:
    jars: [classes]
    service: store
    kinds:
      store: {mainClass: Server, arguments: [7000], address: "${each.host}:7000", timeout: 1s, log: {leader: leading}}
      cache:
        nodes: 2
        jars: [classes]
        variables: {recovers: true}
        mainClass: Server
        arguments: [7001]
        properties: {fixed: "${recovers}"}
        jvmOptions: [-Xmx1g]
        environment: {STORE: "${store.address}"}
        files: {server.conf: "id=${id}\n"}
        resources: {copy.class: Server.class}
    client: {className: Client, settings: {port: 7000}}
  workload: {closedLoop: {thinkTime: 300ms, operations: {keys: {count: 3}}}}
  faults: [kill: {node: any cache, at: 3s, restartAfter: 100ms}]
