package dev.lockstep.scorecard;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.host.Observer;
import dev.lockstep.measure.Deadline;
import dev.lockstep.measure.availability.SuccessTimeline;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records what clients observe in a {@link FaultExperiment}. Each result is null if it is unknown. */
final class ClientAudit implements Observer {

    private static final long NEVER = Long.MAX_VALUE;
    /** Stale reads in this final fraction of the load may have continued after it ended. */
    private static final double TOO_LATE = 0.1;

    /** The resolution of the throughput timeline. */
    private static final double RESOLUTION_SECONDS = 0.1;
    /** A wait longer than this multiple of the highest pre-fault latency counts as an outage. */
    private static final int OUTAGE_FACTOR = 3;

    private static final class Write {
        final Value value;
        long acknowledgedNanos = NEVER;
        /** The start time of the last read under load that missed this write. */
        long lastMissedNanos;

        boolean isReadBack;
        boolean isLost;

        Write(Value value) {
            this.value = value;
        }
    }

    private record Invocation(Operation operation, long nanos) {}

    private final boolean isWriteOnce;
    private final long loadStartNanos;
    private final long faultNanos;
    private final long healedNanos;
    private final long loadStopNanos;
    private final Deadline deadline;
    private final Map<Long, Invocation> pending = new HashMap<>();
    private final Map<String, Write> writes = new LinkedHashMap<>();
    private final SuccessTimeline genuineSuccesses;

    private int omittedClient = -1;
    private long invokedInFault;
    private long servedInFault;
    private long readsInFault;
    private long forgedInFault;
    private long lastReadNanos;
    private long ordinaryLatencyNanos;
    private long firstInvokedNanos = NEVER;
    private long resumedNanos = NEVER;

    /** Creates an audit. Read results are examined only if the workload writes each key at most once. */
    ClientAudit(Schedule schedule, boolean isWriteOnce, SuccessTimeline genuineSuccesses) {
        this.genuineSuccesses = genuineSuccesses;
        this.isWriteOnce = isWriteOnce;
        loadStartNanos = schedule.loadStart().toNanos();
        faultNanos = schedule.faultStart().toNanos();
        healedNanos = schedule.healed().toNanos();
        loadStopNanos = schedule.loadStop().toNanos();
        deadline = Deadline.of(schedule.deadline());
    }

    /** Leaves a client, given by its node id, out of the availability, because its load would hide a fall in that of the others. */
    void omitFromThroughput(int client) {
        omittedClient = client;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ClientEvent.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ClientEvent.Invoked invoked) {
            pending.put(invoked.operationId(), new Invocation(invoked.operation(), timeNanos));
            if (timeNanos >= faultNanos && node != omittedClient) {
                firstInvokedNanos = Math.min(firstInvokedNanos, timeNanos);
            }
            invokedInFault += isCounted(timeNanos) && node != omittedClient ? 1 : 0;
            if (invoked.operation() instanceof KeyValueOperation.Put put) {
                writes.put(put.key(), new Write(put.value()));
            }
        } else if (event instanceof ClientEvent completed) {
            Invocation invocation = pending.remove(completed.operationId());
            if (invocation != null
                    && completed instanceof ClientEvent.Succeeded succeeded
                    && succeed(invocation, succeeded.outcome().value(), timeNanos)
                    && node != omittedClient) {
                genuineSuccesses.observe(timeNanos, node, event);
                noteFirstResponse(invocation.nanos, timeNanos);
                servedInFault += isCounted(invocation.nanos) && deadline.isMet(invocation.nanos, timeNanos) ? 1 : 0;
            }
        }
    }

    /** At a low rate, an outage is too short to show in the throughput, but it delays the first response. */
    private void noteFirstResponse(long invokedNanos, long timeNanos) {
        long latencyNanos = timeNanos - invokedNanos;
        if (timeNanos < faultNanos) {
            ordinaryLatencyNanos = Math.max(ordinaryLatencyNanos, latencyNanos);
        } else if (invokedNanos >= faultNanos && resumedNanos == NEVER) {
            long waitedNanos = timeNanos - firstInvokedNanos;
            resumedNanos = waitedNanos > OUTAGE_FACTOR * ordinaryLatencyNanos ? timeNanos : faultNanos;
        }
    }

    /** Returns whether an operation's whole deadline falls within the fault, so that healing cannot rescue it. */
    private boolean isCounted(long invokedNanos) {
        return invokedNanos >= faultNanos && invokedNanos + deadline.nanos() <= healedNanos;
    }

    /** Records a successful operation. Returns false if its result is a value that no client wrote. */
    private boolean succeed(Invocation invocation, @Nullable Value result, long timeNanos) {
        if (invocation.operation instanceof KeyValueOperation.Put put) {
            Objects.requireNonNull(writes.get(put.key())).acknowledgedNanos = timeNanos;
        }
        return !(isWriteOnce && invocation.operation instanceof KeyValueOperation.Get get)
                || read(writes.get(get.key()), result, invocation.nanos);
    }

    private boolean read(@Nullable Write write, @Nullable Value result, long invokedNanos) {
        boolean isFound = write != null && write.value.equals(result);
        boolean isGenuine = isFound || result == null;
        if (isCounted(invokedNanos)) {
            readsInFault++;
            forgedInFault += isGenuine ? 0 : 1;
        } else if (invokedNanos < loadStopNanos) {
            lastReadNanos = Math.max(lastReadNanos, invokedNanos);
        }
        if (write != null && write.acknowledgedNanos < invokedNanos) {
            if (invokedNanos >= loadStopNanos) {
                write.isReadBack = true;
                write.isLost = !isFound;
            } else if (!isFound) {
                write.lastMissedNanos = Math.max(write.lastMissedNanos, invokedNanos);
            }
        }
        return isGenuine;
    }

    /**
     * Returns the fraction of operations during the fault that succeeded within the deadline, without a forged result.
     */
    @Nullable
    Double servedShare() {
        return invokedInFault == 0 ? null : (double) servedInFault / invokedInFault;
    }

    /**
     * Returns the time from the start of the fault until throughput recovers, counting only operations without a forged
     * result.
     */
    @Nullable
    Double recoverySeconds() {
        Double seconds = genuineSuccesses.recoverySeconds(faultNanos, resumedNanos, loadStartNanos, loadStopNanos);
        return seconds != null && seconds < RESOLUTION_SECONDS ? Double.valueOf(0) : seconds;
    }

    boolean isThroughputLost() {
        return genuineSuccesses.isLost(faultNanos, resumedNanos, loadStartNanos, loadStopNanos);
    }

    /** Returns the fraction of successful reads during the fault whose result no client wrote. */
    @Nullable
    Double forgedShare() {
        return readsInFault == 0 ? null : (double) forgedInFault / readsInFault;
    }

    /**
     * Returns the number of acknowledged writes that the read-back did not find, or null unless it read all of them.
     */
    @Nullable
    Long lostWrites() {
        List<Write> acknowledged = acknowledgedBefore(loadStopNanos).toList();
        if (acknowledged.isEmpty() || !acknowledged.stream().allMatch(write -> write.isReadBack)) {
            return null;
        }
        return acknowledged.stream().filter(write -> write.isLost).count();
    }

    /** Returns the time from healing to the last read that missed an earlier, surviving write, or 0 if no read did. */
    @Nullable
    Double convergenceSeconds() {
        long lastMissedNanos = acknowledgedBefore(healedNanos)
                .filter(write -> !write.isLost)
                .mapToLong(write -> write.lastMissedNanos)
                .reduce(healedNanos, Math::max);
        boolean isSettled = lastReadNanos - lastMissedNanos > TOO_LATE * (loadStopNanos - healedNanos);
        return isSettled ? (lastMissedNanos - healedNanos) / NANOS_PER_SECOND : null;
    }

    private Stream<Write> acknowledgedBefore(long nanos) {
        return writes.values().stream().filter(write -> write.acknowledgedNanos < nanos);
    }
}
