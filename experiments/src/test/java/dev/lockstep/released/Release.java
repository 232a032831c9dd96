package dev.lockstep.released;

import java.util.List;

/** A released commit, with the runtime revisions that it introduced. */
record Release(String commit, int firstRevision, int latestRevision) {

    /** The releases that have revisions, oldest first. */
    static final List<Release> ALL = List.of(
            new Release("df2b22c", 1, 4),
            new Release("72a7814", 5, 5),
            new Release("97b98fb04", 6, 6),
            new Release("f70e39b19", 7, 7),
            new Release("149ff8f94", 8, 8),
            new Release("0644b355d", 9, 9));

    boolean isNewest() {
        return equals(ALL.get(ALL.size() - 1));
    }
}
