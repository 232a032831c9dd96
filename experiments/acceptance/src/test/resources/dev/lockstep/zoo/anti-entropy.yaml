habitats:
  - scenario: gossip-anti-entropy-under-faults
    set: [eventLimit=3000000]
mutants:
  - name: last-one-wins
    fault: takes whatever comes, also if it has something newer
    known: model of Demers et al. 1987, section 1.2
    edits:
      - in: gossip/antientropy/ReplicaMap
        replace: "boolean isNewer = entry.isNewerThan(before == null ? null : KeyVersion.of(before));"
        by: boolean isNewer = before == null || before.contentHash() != entry.contentHash();
  - name: deletes-without-a-certificate
    fault: removes what is deleted, and keeps nothing that says so
    known: model of Demers et al. 1987, section 2; scylladb/scylladb issue 3560
    edits:
      - in: gossip/antientropy/ReplicaMap
        replace: table.put(entry);
        by: "if (entry.isCertificate()) { table.remove(entry.key()); } else { table.put(entry); }"
  - name: digest-without-versions
    fault: takes two maps for equal that have the same values in other versions
    known: model of Demers et al. 1987, section 1.3
    edits:
      - in: gossip/antientropy/Entry
        replace: .add(version.timeNanos()) .add(version.node())
        by: ""
  - name: digest-of-the-past
    fault: leaves what was replaced in its digest
    known: model of Demers et al. 1987, section 1.3
    edits:
      - in: gossip/antientropy/ReplicaMap
        replace: if (before != null) {
        by: if (before != null && before.isCertificate()) {
  - name: keeps-what-is-newer
    fault: neither sends what it has newer, nor asks for what it has older
    known: model of Demers et al. 1987, section 1.3
    edits:
      - in: gossip/antientropy/Difference
        replace: if (mine.isNewerThan(other)) {
        by: if (other == null) {
      - in: gossip/antientropy/Difference
        replace: if (mine == null || (!mine.isNewerThan(other) && mine.contentHash() != other.hash())) {
        by: if (mine == null) {
  - name: version-from-the-clock-alone
    fault: acknowledges a write whose version is below the stored one, and drops it
    known: model of Demers et al. 1987, section 1.1
    edits:
      - in: gossip/antientropy/ReplicaMap
        replace: "new Version(Math.max(clockNanos, newestNanos + 1), node)"
        by: "new Version(clockNanos, node)"
  - name: append-overwrites
    fault: all replicas agree on a value that lacks earlier appends
    known: model of Demers et al. 1987, section 1.1
    edits:
      - in: gossip/antientropy/AntiEntropyNode
        replace: "found == null ? append.value() : found.append(append.value())"
        by: "append.value()"
  - name: fan-out-above-peers
    fault: picks more peers than there are
    known: model of a fan-out that exceeds the cluster
    edits:
      - in: gossip/PeerChoice
        replace: 'view.length : cluster.replicas() - 1);'
        by: 'view.length : requested);'
  - name: recovers-no-deletions
    fault: skips death certificates when it reads its log
    known: model of a commit log with periodic syncs
    edits:
      - in: gossip/antientropy/EntryLog
        replace: "batch.entries().forEach(map::restore);"
        by: "batch.entries().stream().filter(entry -> !entry.isCertificate()).forEach(map::restore);"
  - name: sync-without-the-disk
    fault: completes a sync that never reached the disk
    known: model of a commit log with periodic syncs
    edits:
      - in: gossip/antientropy/EntryLog
        replace: "context.storage().sync(new Synced());"
        by: "context.send(context.id(), new Synced());"
  - name: never-syncs
    fault: leaves its log in the page cache
    known: model of a commit log with periodic syncs
    edits:
      - in: gossip/antientropy/AntiEntropyNode
        replace: "log.sync(context);"
        by: ""
  - name: certificate-expires-early
    fault: a death certificate expires after half of its lifetime
    known: model of Demers et al., section 2.1
    edits:
      - in: gossip/antientropy/Certificates
        replace: return !neverExpire() && certificate.activatedNanos() + lifetime.toNanos() <= clockNanos;
        by: return !neverExpire() && certificate.activatedNanos() + lifetime.toNanos() / 2 <= clockNanos;
