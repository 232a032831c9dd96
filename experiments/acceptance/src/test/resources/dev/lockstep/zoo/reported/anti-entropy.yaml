mutants:
  - name: stale-entry-wakes-no-certificate
    fault: a dormant certificate that an obsolete entry wakes is neither logged nor announced
    known: akkadotnet/akka.net pull 8484, where a lagging peer resurrects what was removed
    edits:
      - in: gossip/antientropy/AntiEntropyNode
        replace: changes.add(Objects.requireNonNull(map.find(entry.key())));
        by: ""
