package dev.lockstep.report;

import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.measure.WindowRequests;
import dev.lockstep.measure.latency.LatencyStatistic;
import dev.lockstep.results.NoteText;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.scenario.MachineUse;
import dev.lockstep.scenario.NodeUse;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.WindowResult;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The values that a report shows for a run: those of its measurement window, or of the whole run if the result has none. */
public record MeasuredRun(RunResult result) {

    public WindowRequests requests() {
        WindowResult window = result.window();
        return window != null
                ? window.requests()
                : new WindowRequests(
                        result.operations(),
                        0,
                        result.wholeRunOperationsPerSecond(),
                        result.wholeRunLatency(),
                        result.latencyHistogram(),
                        result.wholeRunLatencyByGroup(),
                        result.operationsByKind(),
                        null,
                        ImmutableSortedMap.of(),
                        ImmutableSortedMap.of());
    }

    /** Returns the utilization of at least the busiest replicas. */
    List<NodeUse> nodes() {
        WindowResult window = result.window();
        return window == null || window.busiestNodes().isEmpty() ? result.nodes() : window.busiestNodes();
    }

    List<MachineUse> machines() {
        WindowResult window = result.window();
        return window != null && window.machines() != null
                ? window.machines()
                : Objects.requireNonNullElse(result.machines(), List.of());
    }

    /** Formats a statistic of the latency, given in milliseconds, and says if it is only a lower bound. */
    String latency(LatencyStatistic statistic, DoubleFunction<String> format) {
        return (result.lowerBounds().contains(statistic.metric()) ? ReportNumbers.ABOVE : "")
                + format.apply(statistic.of(requests().latency()));
    }

    /** Describes the main percentiles and the unserved requests. */
    String latencyText() {
        WindowRequests requests = requests();
        if (requests.latency().count() == 0) {
            return "not measured: no operation succeeded";
        }
        String text = Stream.of(LatencyStatistic.P50, LatencyStatistic.P90, LatencyStatistic.P99, LatencyStatistic.MAX)
                .map(statistic -> statistic.name().toLowerCase(Locale.ROOT) + " "
                        + latency(statistic, ReportNumbers::hundredths) + " ms")
                .collect(Collectors.joining(", "));
        return result.window() == null || requests.unserved() == 0
                ? text
                : text + "; "
                        + NumberFormats.significant(
                                100.0 * requests.unserved() / requests.latency().count(), 3)
                        + " % unanswered or failed";
    }

    /** Names the regions of the leaders in the window, if the replicas span regions. */
    Optional<String> leaderText() {
        return Optional.ofNullable(result.leaderRegions())
                .map(regions -> regions.size() == 1
                        ? "in " + regions.firstKey()
                        : regions.entrySet().stream()
                                .map(region -> region.getKey() + " for "
                                        + NumberFormats.significant(100 * region.getValue(), 2) + " %")
                                .collect(Collectors.joining(", ", "in ", " of the time")));
    }

    /** Describes the window, if the result has one. */
    Optional<String> windowText() {
        return Optional.ofNullable(result.window())
                .map(window -> window.wholeRun()
                        ? NoteText.EMPTY_WINDOW
                        : String.format(
                                Locale.ROOT,
                                "%,.2f s to %,.2f s, for latency, throughput and costs",
                                window.fromSeconds(),
                                window.untilSeconds()));
    }
}
