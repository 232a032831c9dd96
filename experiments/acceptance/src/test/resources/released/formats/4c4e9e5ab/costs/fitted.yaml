format: lockstep-costs
formatVersion: 1
lockstepVersion: 0.1.0-SNAPSHOT+4c4e9e5
fittedFor: raft
runtimeRevision: 10
costs:
  receiveMessage: 33.1us
  receiveByteNanos: 2.4
  sendMessage: 33.1us
  sendByteNanos: 2.4
  timeout: 1us
  apply: 72.1us
  snapshotKib: 1us
  digest: 1us
  makeMac: 1us
  checkMac: 1us
  sign: 30us
  checkSignature: 90us
  handle:
    ClientRequest: 75.9us
    ReadRequest: 14.9us
disk:
  fsync: 840us
  writeByteNanos: 1.8
topology:
  mesh:
    delay: 167us
    clientDelay: 173us
alternatives:
- label: higher message cost
  costs:
    receiveMessage: 58.7us
    receiveByteNanos: 8.55
    sendMessage: 58.7us
    sendByteNanos: 8.55
    timeout: 1us
    apply: 4.45us
    snapshotKib: 1us
    digest: 1us
    makeMac: 1us
    checkMac: 1us
    sign: 30us
    checkSignature: 90us
    handle:
      ClientRequest: 4.43us
      ReadRequest: 4.5us
  disk:
    fsync: 891us
    writeByteNanos: 1.35
  topology:
    mesh:
      delay: 157us
      clientDelay: 186us
- label: higher apply
  costs:
    receiveMessage: 9.89us
    receiveByteNanos: 0.396
    sendMessage: 9.89us
    sendByteNanos: 0.396
    timeout: 1us
    apply: 136us
    snapshotKib: 1us
    digest: 1us
    makeMac: 1us
    checkMac: 1us
    sign: 30us
    checkSignature: 90us
    handle:
      ClientRequest: 14us
      ReadRequest: 7.75us
  disk:
    fsync: 1.48ms
    writeByteNanos: 1.78
  topology:
    mesh:
      delay: 17.9us
      clientDelay: 165us
- label: higher write handling
  costs:
    receiveMessage: 7.75us
    receiveByteNanos: 2.4
    sendMessage: 7.75us
    sendByteNanos: 2.4
    timeout: 1us
    apply: 4.62us
    snapshotKib: 1us
    digest: 1us
    makeMac: 1us
    checkMac: 1us
    sign: 30us
    checkSignature: 90us
    handle:
      ClientRequest: 257us
      ReadRequest: 30.5us
  disk:
    fsync: 573us
    writeByteNanos: 1.8
  topology:
    mesh:
      delay: 326us
      clientDelay: 224us
- label: higher fsync
  costs:
    receiveMessage: 13.2us
    receiveByteNanos: 2.4
    sendMessage: 13.2us
    sendByteNanos: 2.4
    timeout: 1us
    apply: 35us
    snapshotKib: 1us
    digest: 1us
    makeMac: 1us
    checkMac: 1us
    sign: 30us
    checkSignature: 90us
    handle:
      ClientRequest: 17.9us
      ReadRequest: 4.54us
  disk:
    fsync: 1.11ms
    writeByteNanos: 1.8
  topology:
    mesh:
      delay: 154us
      clientDelay: 215us
leaveOneOutError: 1.16
worstLeaveOneOutError: 1.22
nextMeasurement: "1 linearizable reader of 1,000,000 B on the leader of 3 (for large values) or 1,000 writers of 256 B on the leader of 3 (for writes) or 1,000 linearizable readers of 256 B on the leader of 3 (for reads)"
warnings:
- "calibrate warned: no point shows the limit of the CPU, so capacity is a guess and may be outside the range; measure with more clients"
measuredSizes:
  minBytes: 256
  maxBytes: 256
