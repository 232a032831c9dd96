package dev.lockstep.results;

import java.util.List;
import java.util.stream.Stream;

/** The metrics that an output shows, and on which its notes may therefore remark. */
@FunctionalInterface
public interface ShownMetrics {

    ShownMetrics ALL = names -> true;

    static ShownMetrics of(List<String> shown) {
        return names -> Stream.of(names).anyMatch(shown::contains);
    }

    boolean hasAny(String... names);

    /** Returns the text if one of the metrics that it is about is shown, or else the empty string. */
    default String remark(String text, String... about) {
        return hasAny(about) ? text : "";
    }
}
