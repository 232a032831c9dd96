package dev.lockstep.preset;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The minor versions of etcd, with the defaults and the names of settings in which they differ. */
@SuppressWarnings("ImmutableEnumChecker") // the lists are unmodifiable
enum EtcdVersion {
    V3_4("3.4", false, 100_000, List.of()),
    V3_5("3.5", true, 100_000, List.of("experimental-snapshot-catchup-entries")),
    V3_6("3.6", true, 10_000, List.of("snapshot-catchup-entries", "experimental-snapshot-catchup-entries"));

    private final String number;
    private final boolean preVote;
    private final int snapshotCount;
    private final List<String> catchUpSettings;

    EtcdVersion(String number, boolean preVote, int snapshotCount, List<String> catchUpSettings) {
        this.number = number;
        this.preVote = preVote;
        this.snapshotCount = snapshotCount;
        this.catchUpSettings = catchUpSettings;
    }

    /** Returns advice for a name such as {@code etcd-3.7} or {@code etcd-v3.5.21}, which is not that of a preset. */
    static Optional<String> adviceFor(String name) {
        Matcher given = Pattern.compile("(?i)etcd[-_ :]?v?(\\d{1,4})(?:\\.(\\d{1,4}))?.*")
                .matcher(name);
        if (!given.matches()) {
            return Optional.empty();
        }
        int major = Integer.parseInt(given.group(1));
        int minor = given.group(2) == null ? Integer.MAX_VALUE : Integer.parseInt(given.group(2));
        for (EtcdVersion version : values()) {
            if (version.number.equals(major + "." + minor)) {
                return Optional.of("did you mean " + version.presetName() + "?");
            }
        }
        return Optional.of(
                major < 3 || (major == 3 && minor < 4)
                        ? "did you mean " + V3_4.presetName() + "? It is the oldest"
                        : "did you mean " + values()[values().length - 1].presetName() + "? It is the newest");
    }

    String number() {
        return number;
    }

    String presetName() {
        return "etcd-" + number;
    }

    boolean defaultPreVote() {
        return preVote;
    }

    int defaultSnapshotCount() {
        return snapshotCount;
    }

    /** Returns the names of the setting for the entries that outlive a snapshot, or none if their number is fixed. */
    List<String> catchUpSettings() {
        return catchUpSettings;
    }
}
