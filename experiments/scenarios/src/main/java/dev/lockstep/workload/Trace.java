package dev.lockstep.workload;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.NamedText;
import dev.lockstep.data.Quantities;
import dev.lockstep.data.TextFiles;
import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Operations that somebody wrote down, at their times, whether or not earlier ones are done.
 *
 * @param csv lines with a time and more; or the name of a file of such lines, which is read here, so that the value is
 *     complete in itself and a run does not depend on a file. One line names the columns: {@code at_s}, seconds from the
 *     start of the workload, or {@code at_ms} and the like, or dates or times since 1970, which count from the earliest;
 *     and any of {@code client}, counted from 0; {@code kind}, one of get, put, append, delete, cas; {@code key};
 *     {@code bytes}, size of the value. What a column or cell leaves open comes from {@code operations}; a client that is
 *     left open is the next one in turn, and a write of which only the key is given is a put. See
 *     {@link dev.lockstep.data.Table} for the forms that the lines may have
 * @param start see {@link Workload#start()}
 * @param stop see {@link Workload#stop()}
 * @param operations what the clients ask for where the lines do not say
 * @param spreadOver the resolution of coarse timestamps: operations with the same time are evenly spaced over this interval,
 *     or up to the next timestamp if that is earlier; null to invoke them at once
 */
public record Trace(
        String csv,
        Duration start,
        @Nullable Duration stop,
        OperationMix operations,
        @Nullable Duration spreadOver) implements Workload {

    private static final String SOURCE = "lines of the scenario";
    private static final String COLUMN = "at_s";
    /** Up to one equal timestamp in this many operations is coincidence, and does not distort the load. */
    private static final int RARE_TIES = 100;

    /** What a trace gets that names only its lines: the default mix, from one second on. */
    public static Trace defaults() {
        return new Trace(COLUMN + "\n0\n", Duration.ofSeconds(1), null, OperationMix.defaults());
    }

    /** Reads the file if one is named, and checks lines and window. */
    @Internal
    public Trace {
        csv = TraceFile.check(TextFiles.linesOrFile("csv", csv, SOURCE));
        Workload.requireWindow(start, stop);
        if (spreadOver != null) {
            Quantities.requirePositive("spreadOver", spreadOver);
        }
    }

    /** A trace whose operations are invoked exactly at their timestamps. */
    public Trace(String csv, Duration start, @Nullable Duration stop, OperationMix operations) {
        this(csv, start, stop, operations, null);
    }

    /** A copy that spaces operations with the same timestamp evenly over this interval. */
    public Trace spreadingOver(Duration interval) {
        return new Trace(csv, start, stop, operations, interval);
    }

    /** A copy that starts at this time of the run. */
    public Trace startingAt(Duration time) {
        return new Trace(csv, time, stop, operations, spreadOver);
    }

    /** A copy that invokes no operations from this time of the run on. */
    public Trace until(Duration time) {
        return new Trace(csv, start, time, operations, spreadOver);
    }

    /** A copy with other operations, such as {@link Workloads#uniformKeys}. */
    public Trace withOperations(OperationMix mix) {
        return new Trace(csv, start, stop, mix, spreadOver);
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void requireGroups(int groups) {
        throw new IllegalArgumentException(
                "groups=" + groups + " must be 1 with a trace, because a trace does not assign keys to groups");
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
                    + ", with start=" + DurationText.format(start));
        }
    }

    @Override
    public List<String> notes(Duration runTime) {
        List<String> notes = new ArrayList<>(lines().notes());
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

    /** The operations, in the order of time. */
    List<TraceRow> rows() {
        return scheduled().rows();
    }

    private TraceLines scheduled() {
        return spreadOver == null ? lines() : lines().spreadOver(spreadOver.toNanos());
    }

    /** What the lines say. */
    TraceLines lines() {
        return TraceFile.parse(new NamedText(SOURCE, csv));
    }
}
