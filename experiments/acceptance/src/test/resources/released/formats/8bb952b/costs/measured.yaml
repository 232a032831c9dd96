protocol: raft
machinery: "a thread per replica, messages in memory"
java: 17.0.15+6-Debian-1deb12u1
isDisturbed: true
costs:
  receiveMessage: 27ns
  receiveByteNanos: 0.00155
  sendMessage: 31ns
  sendByteNanos: 0.00276
  timeout: 4.28us
  apply: 26ns
  snapshotKib: 1us
  digest: 253ns
  makeMac: 383ns
  checkMac: 383ns
  sign: 1.3ms
  checkSignature: 1ms
  handle:
    AppendEntries: 281ns
    Appended: 167ns
    ClientRequest: 10ns
    LogSynced: 146ns
    PreVote: 2.2us
    ReadRequest: 0s
    RequestPreVote: 1.07us
    RequestVote: 1.77us
    Vote: 2.92us
disk:
  fsync:
    quantiles:
    - probability: 0.0
      value: 279us
    - probability: 0.1
      value: 590us
    - probability: 0.25
      value: 1.63ms
    - probability: 0.5
      value: 3.98ms
    - probability: 0.75
      value: 5.11ms
    - probability: 0.9
      value: 7.96ms
    - probability: 0.95
      value: 8.65ms
    - probability: 0.98
      value: 8.98ms
    - probability: 0.99
      value: 11.4ms
    - probability: 0.995
      value: 11.4ms
    - probability: 0.998
      value: 11.4ms
    - probability: 0.999
      value: 11.4ms
    - probability: 0.9995
      value: 11.4ms
    - probability: 0.9999
      value: 11.4ms
  writeByteNanos: 2.58
fsyncCpu: 177us
process:
  cores: 2
  wakesLate:
    quantiles:
    - probability: 0.0
      value: 344ns
    - probability: 0.1
      value: 11.4us
    - probability: 0.25
      value: 16us
    - probability: 0.5
      value: 37.4us
    - probability: 0.75
      value: 70.1us
    - probability: 0.9
      value: 1.56ms
    - probability: 0.95
      value: 2.15ms
    - probability: 0.98
      value: 4.16ms
    - probability: 0.99
      value: 6.85ms
    - probability: 0.995
      value: 7.37ms
    - probability: 0.998
      value: 8.85ms
    - probability: 0.999
      value: 8.98ms
    - probability: 0.9995
      value: 8.98ms
    - probability: 0.9999
      value: 8.98ms
  replicaWakeUp: 18.9us
  clients:
    wakeUp: 19.7us
    callback: 2.19us
  observers:
    wakeUp: 30us
    callback: 334ns
