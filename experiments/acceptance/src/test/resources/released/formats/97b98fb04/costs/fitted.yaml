format: lockstep-costs
formatVersion: 1
lockstepVersion: 0.1.0-SNAPSHOT+97b98fb
fittedFor: raft
runtimeRevision: 6
costs:
  receiveMessage: 31.5us
  receiveByteNanos: 2.4
  sendMessage: 31.5us
  sendByteNanos: 2.4
  timeout: 1us
  apply: 61us
  snapshotKib: 1us
  digest: 1us
  makeMac: 1us
  checkMac: 1us
  sign: 30us
  checkSignature: 90us
  handle:
    ClientRequest: 71.1us
    ReadRequest: 15us
disk:
  fsync: 738us
  writeByteNanos: 1.8
topology:
  mesh:
    delay: 239us
    clientDelay: 180us
alternatives:
- label: higher message cost
  costs:
    receiveMessage: 58.1us
    receiveByteNanos: 8.55
    sendMessage: 58.1us
    sendByteNanos: 8.55
    timeout: 1us
    apply: 4.42us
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
    fsync: 903us
    writeByteNanos: 1.35
  topology:
    mesh:
      delay: 156us
      clientDelay: 185us
- label: higher write handling
  costs:
    receiveMessage: 7.77us
    receiveByteNanos: 2.4
    sendMessage: 7.77us
    sendByteNanos: 2.4
    timeout: 1us
    apply: 4.56us
    snapshotKib: 1us
    digest: 1us
    makeMac: 1us
    checkMac: 1us
    sign: 30us
    checkSignature: 90us
    handle:
      ClientRequest: 256us
      ReadRequest: 30.1us
  disk:
    fsync: 564us
    writeByteNanos: 1.8
  topology:
    mesh:
      delay: 333us
      clientDelay: 224us
- label: higher fsync
  costs:
    receiveMessage: 9.38us
    receiveByteNanos: 2.4
    sendMessage: 9.38us
    sendByteNanos: 2.4
    timeout: 1us
    apply: 27.5us
    snapshotKib: 1us
    digest: 1us
    makeMac: 1us
    checkMac: 1us
    sign: 30us
    checkSignature: 90us
    handle:
      ClientRequest: 18us
      ReadRequest: 4.52us
  disk:
    fsync: 1.12ms
    writeByteNanos: 1.8
  topology:
    mesh:
      delay: 154us
      clientDelay: 223us
leaveOneOutError: 1.08
worstLeaveOneOutError: 1.43
nextMeasurement: "1,000 writers of 256 B on the leader of 3 (for writes) or 1 linearizable reader of 1,000,000 B on the leader of 3 (for large values) or 1,000 linearizable readers of 256 B on the leader of 3 (for reads)"
warnings:
- "calibrate warned: no point shows the limit of the CPU, so capacity is a guess and may be outside the range; measure with more clients"
