package dev.lockstep.results;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.measure.availability.Availability;
import dev.lockstep.metric.Metrics;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.notes.CrossedLimit;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.scenario.notes.RunNote.Kind;
import dev.lockstep.scenario.notes.RunNotes;
import dev.lockstep.scenario.real.PayloadPlan;
import dev.lockstep.sweep.RunFigures;
import java.util.List;
import java.util.stream.Stream;

/** Words each {@link RunNote}, in the same way for one run and for several. */
@Internal
public final class NoteText {
    public static final String PREFIX = "note: ";

    /** The report of one run says these in its lines on latency, outages, faults and the leader. */
    private static final ImmutableSet<Kind> SAID_ELSEWHERE =
            Sets.immutableEnumSet(Kind.UNSERVED, Kind.OPEN_OUTAGE, Kind.NODE_EXIT, Kind.FIXED_LEADER);

    private static final String P50 = RunFigures.LATENCY_P50;
    private static final String P99 = RunFigures.LATENCY_P99;
    private static final String THROUGHPUT = RunFigures.OPERATIONS_PER_SECOND;

    public static final String EMPTY_WINDOW = "empty, so latency, throughput and costs cover the whole run";

    private NoteText() {}

    /** Returns the notes of a run and its scenario, without a prefix. */
    public static List<String> of(Scenario scenario, RunResult result) {
        return Stream.concat(
                        scenario.notes().stream(), texts(RunNotes.of(result).all(), ShownMetrics.ALL))
                .toList();
    }

    /** Returns the lines for the report of one run, whose line on availability says if writes were down. */
    public static List<String> lines(RunResult result, ShownMetrics shown) {
        return lines(
                RunNotes.of(result).all().stream()
                        .filter(note -> !isWriteOutage(note))
                        .toList(),
                shown);
    }

    public static boolean isWriteOutage(RunNote note) {
        return note.kind() == Kind.WRITES_DOWN || note.kind() == Kind.WRITES_STILL_DOWN;
    }

    public static List<String> lines(List<RunNote> notes) {
        return lines(notes, ShownMetrics.ALL);
    }

    private static List<String> lines(List<RunNote> notes, ShownMetrics shown) {
        return texts(notes, shown).map(text -> PREFIX + text).toList();
    }

    private static Stream<String> texts(List<RunNote> notes, ShownMetrics shown) {
        return notes.stream()
                .filter(note -> !SAID_ELSEWHERE.contains(note.kind()))
                .map(note -> text(note, false, "", "", shown));
    }

    /**
     * Returns the text of a note. It always states what happened in the runs, but the consequence only for a metric that is shown.
     *
     * @param varies whether other runs had a lower value
     * @param runs a phrase such as {@code " in 3 runs"}, or the empty string
     * @param each the same for a count, which must not read as their sum: {@code " per run, in 3 runs"}
     */
    static String text(RunNote note, boolean varies, String runs, String each, ShownMetrics shown) {
        String subject = note.subject();
        String upTo = varies ? "up to " : "";
        String value = NumberFormats.significant(note.value(), 2);
        long count = Math.round(note.value());
        return switch (note.kind()) {
            case INVALID_TIMINGS -> subject + runs + ", so the timings are invalid";
            case THROTTLED -> subject + " in " + upTo + Math.round(100 * note.value()) + " % of its periods" + runs;
            case SCHEDULING_DELAY ->
                subject + " for " + upTo + Math.round(100 * note.value()) + " % of the time" + runs;
            case COARSE_TIMER -> subject + runs + ": each may last up to " + value + " ms longer";
            case COARSE_CPU_CLOCK -> subject + " of " + value + " ms" + runs + "; raise the load or the duration";
            case PAYLOADS_TOO_LARGE -> PayloadPlan.warning(count, runs);
            case SHARED_PAYLOADS ->
                upTo + Math.round(100 * note.value()) + " % of the heap per replica is computed" + runs
                        + ", because its values could not be copied; the JVM's heap and GC pauses are not measured";
            case OMITTED_PAYLOADS ->
                "the values had no bytes" + runs + ", so the replicas lack " + upTo + Math.round(100 * note.value())
                        + " % of their heap";
            case HISTORY_ON_HEAP ->
                "the checks' history added to the live heap and the GC pauses" + runs
                        + ", because the temporary directory is too small or unwritable; set java.io.tmpdir";
            case TOO_SHORT ->
                "the load is too short for a measurement window" + runs
                        + ", so the metrics include the start-up; let it last until " + count + "s";
            case HIDDEN_OVERLOAD ->
                "the runs are too short to detect a backlog of " + upTo + Math.round(100 * note.value())
                        + " % of the requests at this capacity" + runs;
            case WRITES_DOWN -> "writes were down for up to " + value + " s while reads were served" + runs;
            case WRITES_STILL_DOWN ->
                "writes were down for " + upTo + value + " s while reads were served" + runs
                        + ", and were down at the end";
            case UNSERVED ->
                upTo + NumberFormats.significant(100 * note.value(), 3) + " % of the requests were unanswered or failed"
                        + runs + censored(note.value(), shown);
            case OPEN_OUTAGE ->
                "an outage lasted to the end" + runs
                        + shown.remark(", so the downtime is a lower bound", Availability.DOWNTIME);
            case UNEQUAL_FAILOVER_LIMITS ->
                "the cells count different waits as downtime: outageThresholdSeconds ranges from " + subject + " to "
                        + NumberFormats.significant(note.value(), 3) + runs + ", and a shorter outage may not count";
            case STARTUP_IN_WINDOW -> "the window includes a start-up of " + upTo + value + " s" + runs;
            case LONG_STARTUP -> "the start-up took " + upTo + value + " s" + runs + ", before the window opened";
            case STARTUP_BACKLOG ->
                "a backlog from the start-up drained in the window" + runs
                        + shown.remark(", which raises latency and utilization", P50, P99);
            case TRACE_CUT ->
                "waiting for the cluster moved " + upTo + ReportNumbers.counted(count, "operation")
                        + " of the trace past the end of the load" + each;
            case FAULT_OUTSIDE_WINDOW ->
                upTo + ReportNumbers.counted(count, "fault") + " began outside the measurement window" + each
                        + shown.remark(", so latency and throughput may omit the impact", P50, P99, THROUGHPUT);
            case CROSSED_LIMIT -> CrossedLimit.valueOf(subject).note(runs);
            case OVERLOAD ->
                "a replica's " + subject + " is overloaded at the end" + runs + ", and not all requests were served";
            case RETRY_STORM ->
                "clients sent " + upTo + value
                        + " times as many messages per operation at the end as when this rate was served" + runs;
            case FULL_QUEUE ->
                "a full NIC queue dropped " + upTo + ReportNumbers.counted(count, "message") + each
                        + ", which only the protocol can resend; to buffer bursts, raise " + subject;
            case FULL_WINDOW ->
                "a full TCP receive window dropped " + upTo + ReportNumbers.counted(count, "message") + each
                        + ": a node had 16 MiB of messages that had arrived and were unread";
            case FULL_INBOX -> "a full inbox dropped " + upTo + ReportNumbers.counted(count, "message") + each;
            case FEW_REQUESTS ->
                (shown.hasAny(P99) ? "the p99 latency is the slowest of " : "the measurement window has ")
                        + (varies ? "at most " : "only ")
                        + ReportNumbers.counted(count, "request")
                        + each
                        + shown.remark(", and throughput and costs per operation are based on as few", THROUGHPUT);
            case SPLIT_OVERLAY ->
                "the overlay ended in " + upTo + ReportNumbers.counted(count, "part") + runs
                        + ", and no check requires a broadcast to reach another part";
            case UNMATCHED_LOG_EVENT ->
                "no line matched log.events." + subject + runs + ", so that event never occurred";
            case NODE_EXIT -> "a node exited by itself" + runs;
            case SPARSE_INSPECTION ->
                "far below memory.limit, sizes were inspected less often" + runs + ", so a brief peak may be missing";
            case FIXED_LEADER ->
                subject + runs + (shown.hasAny(P50, P99) ? ", so latency depends" : ", so the values may depend")
                        + " on the order of the regions";
            case OMITTED_WORKERS ->
                "replication.workerThreads added no threads" + runs
                        + ": on real threads or with 'process', a replica applies and transfers on its main thread";
            case SCENARIO -> subject + " (" + runs.strip() + ")";
            default -> throw new IllegalStateException(note + " is not listed");
        };
    }

    /** Returns what marks a row of a table whose values the note qualifies; empty if it only describes the run. */
    static String mark(RunNote.Kind kind) {
        return switch (kind) {
            case INVALID_TIMINGS -> "invalid";
            case THROTTLED -> "throttled";
            case SCHEDULING_DELAY -> "delayed";
            case COARSE_TIMER -> "coarse timer";
            case COARSE_CPU_CLOCK -> "few CPU ticks";
            case PAYLOADS_TOO_LARGE, SHARED_PAYLOADS, OMITTED_PAYLOADS -> "values without bytes";
            case HISTORY_ON_HEAP -> "checks on the heap";
            case TOO_SHORT, HIDDEN_OVERLOAD -> "too short";
            case WRITES_DOWN, WRITES_STILL_DOWN -> "writes down";
            case UNSERVED -> "unserved requests";
            case OPEN_OUTAGE -> "open outage";
            case STARTUP_IN_WINDOW, STARTUP_BACKLOG -> "start-up";
            case TRACE_CUT -> "trace cut";
            case FAULT_OUTSIDE_WINDOW -> "fault outside window";
            case CROSSED_LIMIT -> "limit crossed";
            case OVERLOAD, RETRY_STORM -> "overload";
            case FULL_QUEUE, FULL_WINDOW, FULL_INBOX -> "full queue";
            case SPLIT_OVERLAY -> "split overlay";
            case NODE_EXIT -> "node exit";
            case SPARSE_INSPECTION -> "sampled memory";
            case FIXED_LEADER -> "fixed leader";
            case OMITTED_WORKERS -> "no workers";
            default -> "";
        };
    }

    /** Names the usual statistics that fall on an unserved request. */
    private static String censored(double unserved, ShownMetrics shown) {
        if (unserved > 0.5 && shown.hasAny(P50)) {
            return shown.hasAny(P99) ? ", so p50 and p99 are lower bounds" : ", so p50 is a lower bound";
        }
        return unserved > 0.01
                ? shown.remark(", so p99 is a lower bound", P99)
                : shown.remark(
                        ", so the mean and maximum latency are lower bounds",
                        Metrics.LATENCY_MEAN.name(),
                        Metrics.LATENCY_MAX.name());
    }
}
