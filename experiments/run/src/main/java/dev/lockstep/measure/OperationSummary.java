package dev.lockstep.measure;

import dev.lockstep.host.SummaryLog;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the metrics need to know about one operation. The object is reused, so a listener must not retain it. */
@Internal
public final class OperationSummary {

    @Internal
    public enum Status {
        PENDING,
        SUCCEEDED,
        FAILED,
        ABANDONED
    }

    private static final Status[] STATUSES = Status.values();
    private static final int READ_ONLY = 1 << 2;
    private static final int HAS_PHASES = 1 << 3;

    @Internal
    public long id;

    /** The index of the client that invoked the operation. */
    @Internal
    public int invoker;

    @Internal
    public long startNanos;

    @Internal
    public String kind = "";

    /** A string. It is cast only when needed, because the cast loads an object that is rarely in the cache. */
    private @Nullable Object key;

    @Internal
    public boolean isReadOnly;

    @Internal
    public Status status = Status.PENDING;

    /** The reason of a failed or abandoned operation, or the path of a successful read if the protocol names one. */
    @Nullable
    @Internal
    public String detail;

    /** Whether {@link #phaseEndsNanos} is known. */
    boolean hasPhases;

    /** The end of each phase except the last. */
    final long[] phaseEndsNanos;

    OperationSummary(int phaseEnds) {
        phaseEndsNanos = new long[phaseEnds];
    }

    /** Describes a pending operation. */
    void setRequest(int client, Operation operation, long invokedNanos) {
        invoker = client;
        startNanos = invokedNanos;
        kind = operation.kind();
        key = operation instanceof KeyValueOperation keyed ? keyed.key() : null;
        isReadOnly = operation.isReadOnly();
        status = Status.PENDING;
        detail = null;
        hasPhases = false;
    }

    void setCompletion(ClientEvent completion) {
        id = completion.operationId();
        if (completion instanceof ClientEvent.Failed failed) {
            status = Status.FAILED;
            detail = failed.reason();
        } else if (completion instanceof ClientEvent.Abandoned abandoned) {
            status = Status.ABANDONED;
            detail = abandoned.reason();
        } else {
            status = Status.SUCCEEDED;
        }
    }

    /** Returns the key of a key-value operation, or null. */
    @Nullable
    @Internal
    public String key() {
        return (String) key;
    }

    @Internal
    public boolean isSuccess() {
        return status == Status.SUCCEEDED;
    }

    void writeTo(SummaryLog log) {
        log.addLong(id);
        log.addLong(startNanos);
        int flags = status.ordinal() | (isReadOnly ? READ_ONLY : 0) | (hasPhases ? HAS_PHASES : 0);
        log.addLong((long) invoker << Integer.SIZE | flags);
        for (int phase = 0; hasPhases && phase < phaseEndsNanos.length; phase++) {
            log.addLong(phaseEndsNanos[phase]);
        }
        log.addObject(kind);
        log.addObject(key);
        log.addObject(detail);
    }

    void readFrom(SummaryLog.Fields fields) {
        id = fields.nextLong();
        startNanos = fields.nextLong();
        long packed = fields.nextLong();
        invoker = (int) (packed >> Integer.SIZE);
        status = STATUSES[(int) packed & (READ_ONLY - 1)];
        isReadOnly = (packed & READ_ONLY) != 0;
        hasPhases = (packed & HAS_PHASES) != 0;
        for (int phase = 0; hasPhases && phase < phaseEndsNanos.length; phase++) {
            phaseEndsNanos[phase] = fields.nextLong();
        }
        kind = (String) Objects.requireNonNull(fields.nextObject());
        key = fields.nextObject();
        detail = (String) fields.nextObject();
    }
}
