protocol: raft
preset: etcd
