package dev.lockstep.workload;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.NamedText;
import dev.lockstep.data.Quantities;
import dev.lockstep.data.TextFiles;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.Automatic;
import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A workload that replays recorded operations at their timestamps, whether or not earlier ones have completed.
 *
 * @param csv an inline CSV table or the name of a CSV file, which is read on construction so that a run does not depend
 *     on it. It needs a time column, such as {@code at_s}. Optional columns are {@code client}, {@code kind},
 *     {@code key}, {@code bytes} and {@code op_count}. Missing fields are sampled from {@code operations}, except that
 *     clients are assigned round-robin and a write with only a key is a put. Default: one operation at the start
 * @param start when clients start invoking operations. With {@code auto}, the load waits for the cluster
 * @param stop when clients stop invoking operations, or null to continue until the run ends
 * @param operations the mix that supplies the fields missing from the trace
 * @param spreadOver the resolution of coarse timestamps: operations with the same time are evenly spaced over this
 *     interval, or up to the next timestamp if that is earlier; null to invoke them at once
 * @param speed how many times as fast as recorded the trace is replayed: 2 halves all of its times, including
 *     {@code spreadOver}, but not {@code start} and {@code stop}; null for 1
 * @param unset internal: whether {@code start} is {@code auto}
 */
public record Trace(
        String csv,
        @Automatic Duration start,
        @Nullable Duration stop,
        OperationMix operations,
        @Nullable Duration spreadOver,
        @Nullable Double speed,
        @Internal UnsetFields unset)
        implements Workload {

    private static final String SOURCE = "lines of the scenario";
    private static final String COLUMN = "at_s";
    /**
     * Up to one duplicate timestamp per this many operations is considered coincidental and does not distort the load.
     */
    private static final int RARE_TIES = 100;

    /** Returns the defaults for the fields other than {@code csv}: the default mix, once the cluster serves. */
    public static Trace defaults() {
        return new Trace(
                COLUMN + "\n0\n",
                Duration.ofSeconds(1),
                null,
                OperationMix.defaults(),
                null,
                null,
                UnsetFields.automatic(Workloads.START));
    }

    /** Reads the file if {@code csv} names one, and validates the rows and the time window. */
    @Internal
    public Trace {
        csv = TraceFile.check(TextFiles.linesOrFile("csv", csv, SOURCE));
        Workload.requireWindow(start, stop);
        if (spreadOver != null) {
            Quantities.requirePositive("spreadOver", spreadOver);
        }
        if (speed != null) {
            Quantities.requirePositive("speed", speed);
        }
    }

    /** Creates a trace whose operations are invoked exactly at their timestamps. */
    public Trace(String csv, Duration start, @Nullable Duration stop, OperationMix operations) {
        this(csv, start, stop, operations, null, null, UnsetFields.NONE);
    }

    /** Returns a copy that spaces operations with the same timestamp evenly over {@code interval}. */
    public Trace spreadingOver(Duration interval) {
        return new Trace(csv, start, stop, operations, interval, speed, unset);
    }

    /** Returns a copy that is replayed {@code factor} times as fast as it was recorded. The factor must be positive. */
    public Trace withSpeed(double factor) {
        return new Trace(csv, start, stop, operations, spreadOver, factor, unset);
    }

    /** Returns a copy that starts at the given time of the run, whether or not the cluster serves by then. */
    public Trace startingAt(Duration time) {
        return new Trace(csv, time, stop, operations, spreadOver, speed, UnsetFields.NONE);
    }

    /** Returns a copy that stops invoking operations at the given time of the run. */
    public Trace until(Duration time) {
        return new Trace(csv, start, time, operations, spreadOver, speed, unset);
    }

    /** Returns a copy with the given operation mix, such as {@link Workloads#uniformKeys}. */
    public Trace withOperations(OperationMix mix) {
        return new Trace(csv, start, stop, mix, spreadOver, speed, unset);
    }

    @Internal
    @Override
    public boolean awaitsCluster() {
        return unset.contains(Workloads.START);
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void requireGroups(int groups) {
        throw new IllegalArgumentException("groups=" + groups
                + " must be 1 with a trace and routing=CLIENT, because the keys of a trace are given");
    }

    @Override
    public void requireClients(int clients) {
        TraceLines lines = lines();
        if (lines.highestClient() >= clients && clients > 0) {
            throw new IllegalArgumentException("trace.csv, line " + lines.highestClientLine() + ": client="
                    + lines.highestClient() + " must be below clients=" + clients + ": the first client is 0");
        }
    }

    @Override
    public void requireWithin(Duration runTime) {
        if (invoked(runTime) == 0) {
            Duration first = start.plusNanos(rows().get(0).atNanos());
            throw new IllegalArgumentException("trace.csv must have an operation before the "
                    + (stop == null || stop.compareTo(runTime) > 0
                            ? "end of the run, duration="
                            : "stop of the workload, stop=")
                    + DurationText.format(end(runTime)) + ", but the first one is at " + DurationText.format(first)
                    + ", with start=" + DurationText.format(start)
                    + (speed == null ? "" : " and speed=" + speed));
        }
    }

    @Override
    public List<String> notes(Duration runTime) {
        List<String> notes = new ArrayList<>(lines().notes());
        notes.addAll(Ycsb.scanNotes(operations));
        int all = lines().rows().size();
        int simultaneous = lines().simultaneous();
        if (spreadOver == null && simultaneous > all / RARE_TIES) {
            long resolution = lines().resolutionNanos();
            notes.add(simultaneous + " of " + all + " operations of the trace have the same time as the one before and"
                    + " are invoked in bursts; if the timestamps are rounded, set trace.spreadOver to their resolution"
                    + (resolution == 0 ? "" : ", apparently " + DurationText.format(Duration.ofNanos(resolution))));
        }
        int late = all - invoked(runTime);
        if (late > 0) {
            notes.add(late + " of " + all + " operations of the trace are not invoked: they come after the end, at "
                    + DurationText.format(end(runTime)));
        }
        return notes;
    }

    private int invoked(Duration runTime) {
        return scheduled().countBefore(end(runTime).minus(start).toNanos());
    }

    private Duration end(Duration runTime) {
        return stop == null || stop.compareTo(runTime) > 0 ? runTime : stop;
    }

    /** Returns the time from the start until no operation is left, at the trace's speed. */
    Duration length() {
        List<TraceRow> recorded = lines().rows();
        double nanos = (double) recorded.getLast().atNanos() + (spreadOver == null ? 0 : spreadOver.toNanos());
        return Duration.ofNanos(TraceLines.scaled(nanos, speed == null ? 1 : speed));
    }

    /** Returns the operations in time order. */
    List<TraceRow> rows() {
        return scheduled().rows();
    }

    TraceLines scheduled() {
        TraceLines spread = spreadOver == null ? lines() : lines().spreadOver(spreadOver.toNanos());
        return speed == null ? spread : spread.atSpeed(speed);
    }

    /** Returns the parsed trace. */
    TraceLines lines() {
        return TraceFile.parse(new NamedText(SOURCE, csv));
    }

    /** Returns the time of the first row from the start of the workload. */
    @Internal
    public long firstRowNanos() {
        return rows().get(0).atNanos();
    }
}
