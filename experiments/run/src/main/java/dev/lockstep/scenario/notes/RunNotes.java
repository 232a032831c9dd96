package dev.lockstep.scenario.notes;

import dev.lockstep.data.Default;
import dev.lockstep.host.DropReason;
import dev.lockstep.measure.WindowRequests;
import dev.lockstep.measure.availability.Availability;
import dev.lockstep.memory.MemoryMetrics;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.WindowResult;
import dev.lockstep.scenario.notes.RunNote.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a {@link RunResult} that its notes derive from. They can be read from the stored results of any release,
 * without the protocol.
 */
@Internal
public record RunNotes(
        String stopped,
        @Default("[]") List<FaultWindow> faults,
        @Default("{}") SortedMap<String, Number> measures,
        @Default("{}") SortedMap<String, Long> drops,
        @Nullable WindowResult window,
        @Default("[]") List<String> lowerBounds,
        @Default("[]") List<RunNote> caveats,
        @Nullable SortedMap<String, Double> leaderRegions) {
    /** With fewer requests, the 99th percentile is the maximum. */
    public static final int REQUESTS_FOR_P99 = 100;

    public static RunNotes of(RunResult result) {
        return new RunNotes(
                result.stopped(),
                result.faults(),
                result.measures(),
                result.drops(),
                result.window(),
                result.lowerBounds(),
                result.caveats(),
                result.leaderRegions());
    }

    /** Returns the notes, most important first, without those of the scenario and of faults that had no effect. */
    public List<RunNote> all() {
        List<RunNote> notes = new ArrayList<>(caveats);
        notes.removeIf(note -> !note.kind().isListed());
        if (window != null) {
            addWindow(window, notes);
        }
        if (lowerBounds.contains(Availability.DOWNTIME) || lowerBounds.contains(Availability.LONGEST)) {
            notes.add(new RunNote(Kind.OPEN_OUTAGE, "", 0));
        }
        if (MemoryMetrics.areSampled(lowerBounds)) {
            notes.add(new RunNote(Kind.SPARSE_INSPECTION, "", 0));
        }
        addOverload(notes);
        notes.addAll(ofLogEvents(measures));

        notes.sort(Comparator.comparing(RunNote::kind));
        return notes;
    }

    /**
     * Returns a note if the percentiles are from very few requests. It is for results of several runs, whose tables do not
     * show that number.
     */
    public Optional<RunNote> fewRequests() {
        long requests = window == null ? 0 : window.requests().latency().count();
        return requests > 0 && requests < REQUESTS_FOR_P99
                ? Optional.of(new RunNote(Kind.FEW_REQUESTS, "", (double) requests))
                : Optional.empty();
    }

    /** Returns the note of this kind that was recorded when the run ended. */
    public Optional<RunNote> recorded(Kind kind) {
        return caveats.stream().filter(note -> note.kind() == kind).findFirst();
    }

    /** Returns a note for each log pattern that produced no event in a run with these metrics. */
    private static List<RunNote> ofLogEvents(Map<String, Number> metrics) {
        return metrics.entrySet().stream()
                .filter(metric -> metric.getKey().startsWith(ExternalSystem.LOG_EVENTS)
                        && metric.getValue().doubleValue() == 0)
                .map(metric -> new RunNote(
                        Kind.UNMATCHED_LOG_EVENT, metric.getKey().substring(ExternalSystem.LOG_EVENTS.length()), 0))
                .toList();
    }

    private void addWindow(WindowResult measured, List<RunNote> notes) {
        Double neededSeconds = measured.neededSeconds();
        if (neededSeconds != null && stopped.equals("TIME_LIMIT")) {
            notes.add(new RunNote(Kind.TOO_SHORT, "", neededSeconds));
        }
        WindowRequests requests = measured.requests();
        if (requests.unserved() > 0) {
            notes.add(new RunNote(
                    Kind.UNSERVED,
                    "",
                    requests.unserved()
                            / (double)
                                    (requests.unserved() + requests.operations().succeeded())));
        }
    }

    /** Adds the causes of an overload that utilization does not show. */
    private void addOverload(List<RunNote> notes) {
        CrossedLimit.in(measures::get).forEach(limit -> notes.add(new RunNote(Kind.CROSSED_LIMIT, limit.name(), 0)));
        addMetric(Kind.RETRY_STORM, "retryAmplification", notes);
        long dropped = drops.getOrDefault(DropReason.QUEUE_FULL.name(), 0L);
        for (Kind atReceiver : List.of(Kind.FULL_WINDOW, Kind.FULL_INBOX)) {
            dropped -= recorded(atReceiver).map(note -> (long) note.value()).orElse(0L);
        }
        if (dropped > 0) {
            String other =
                    measures.containsKey("regionLinkMaxShare") ? " or the queue of the link between regions" : "";
            notes.add(new RunNote(Kind.FULL_QUEUE, "network.bandwidth.queue" + other, (double) dropped));
        }
    }

    private void addMetric(Kind kind, String metric, List<RunNote> notes) {
        Number value = measures.get(metric);
        if (value != null) {
            notes.add(new RunNote(kind, "", value.doubleValue()));
        }
    }
}
