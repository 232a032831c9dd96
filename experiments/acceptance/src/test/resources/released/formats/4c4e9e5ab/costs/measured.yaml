format: lockstep-costs
formatVersion: 1
lockstepVersion: 0.1.0-SNAPSHOT+4c4e9e5
protocol: raft
machinery: "a thread per replica, messages in memory, payloads"
java: 17.0.15+6-Debian-1deb12u1
isDisturbed: true
costs:
  receiveMessage: 0s
  receiveByteNanos: 0.0
  sendMessage: 0s
  sendByteNanos: 0.0
  timeout: 1us
  apply: 1us
  snapshotKib: 1us
  digest: 1.44us
  makeMac: 2.78us
  checkMac: 2.81us
  sign: 929us
  checkSignature: 848us
  handle:
    ClientRequest: 0s
    ReadRequest: 0s
disk:
  fsync:
    quantiles:
    - probability: 0.0
      value: 403us
    - probability: 0.1
      value: 983us
    - probability: 0.25
      value: 1.66ms
    - probability: 0.5
      value: 2.11ms
    - probability: 0.75
      value: 3.96ms
    - probability: 0.9
      value: 6.52ms
    - probability: 0.95
      value: 6.72ms
    - probability: 0.98
      value: 6.72ms
    - probability: 0.99
      value: 6.72ms
    - probability: 0.995
      value: 6.72ms
    - probability: 0.998
      value: 6.72ms
    - probability: 0.999
      value: 6.72ms
    - probability: 0.9995
      value: 6.72ms
    - probability: 0.9999
      value: 6.72ms
  writeByteNanos: 13.9
fsyncCpu: 252us
process:
  cores: 2
  wakesLate:
    quantiles:
    - probability: 0.0
      value: 26.6us
    - probability: 0.1
      value: 26.8us
    - probability: 0.25
      value: 26.8us
    - probability: 0.5
      value: 30.1us
    - probability: 0.75
      value: 33.8us
    - probability: 0.9
      value: 406us
    - probability: 0.95
      value: 406us
    - probability: 0.98
      value: 406us
    - probability: 0.99
      value: 406us
    - probability: 0.995
      value: 406us
    - probability: 0.998
      value: 406us
    - probability: 0.999
      value: 406us
    - probability: 0.9995
      value: 406us
    - probability: 0.9999
      value: 406us
  replicaWakeUp: 36.1us
  clients:
    wakeUp: 69.9us
    callback: 4.2us
  observers:
    wakeUp: 0s
    callback: 1.04us
