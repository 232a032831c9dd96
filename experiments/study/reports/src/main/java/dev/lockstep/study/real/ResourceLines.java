package dev.lockstep.study.real;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.node.Internal;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceSample;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the per-second resource usage of a run as CSV. Unknown values are left empty. */
@Internal
public final class ResourceLines {

    private ResourceLines() {}

    /** Returns a header line and one line per second. */
    public static List<String> of(List<ResourceSample> samples) {
        List<String> lines = new ArrayList<>();
        lines.add("seconds,"
                + Arrays.stream(ResourceFigure.values())
                        .map(ResourceFigure::column)
                        .collect(Collectors.joining(",")));
        for (ResourceSample sample : samples) {
            lines.add(sample.atNanos() / NANOS_PER_SECOND + ","
                    + Arrays.stream(ResourceFigure.values())
                            .map(figure -> sample.figures().get(figure))
                            .map(value -> value == null ? "" : value.toString())
                            .collect(Collectors.joining(",")));
        }
        return lines;
    }
}
