package dev.lockstep.preset;

import com.google.common.base.Splitter;
import java.util.Set;
import java.util.TreeSet;

/** Parses etcd's {@code initial-cluster}: pairs of a name and a URL, in which a member appears once for each URL. */
final class InitialCluster {

    private InitialCluster() {}

    /**
     * Counts the members. One that joined lists only those that existed then, and kubeadm's first member lists only itself.
     *
     * @param state the value of {@code initial-cluster-state}, or the empty string
     */
    static Preset.Members members(String text, String state) {
        Set<String> names = new TreeSet<>();
        for (String pair : Splitter.on(',').trimResults().omitEmptyStrings().split(text)) {
            int equals = pair.indexOf('=');
            if (equals < 1) {
                throw invalid(text);
            }
            names.add(pair.substring(0, equals).strip());
        }
        if (names.isEmpty()) {
            throw invalid(text);
        }
        boolean mayBePartial = state.strip().equalsIgnoreCase("existing") || (state.isEmpty() && names.size() == 1);
        return new Preset.Members("initial-cluster", names.size(), mayBePartial);
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException("settings.initial-cluster=" + text
                + " must be NAME=URL pairs separated by commas, in quotes inside {...}");
    }
}
