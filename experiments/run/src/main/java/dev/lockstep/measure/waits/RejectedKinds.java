package dev.lockstep.measure.waits;

import static dev.lockstep.measure.waits.StablePeriod.NEVER;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.DurationText;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.measure.Watchdog;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.OperationKind;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;

/**
 * The {@code never-served} rule of {@code progress}: a group never serves one kind of operation, and promptly fails it
 * while it serves other kinds. Overload cannot explain that, because no such operation was admitted, and neither can a
 * moderately slow node.
 *
 * <p>The failures must span {@code ProgressCheck.rejectionLimit}. A lone {@code slow} fault with factors up to 10 does not
 * excuse them.
 */
final class RejectedKinds {

    private final ProgressLimits limits;
    private final StablePeriod period;

    /** The kinds that the protocol supports, until their first success. */
    private final Map<OperationKind, Attempts> unserved = new EnumMap<>(OperationKind.class);

    private boolean hasServed;
    private boolean wasDisturbed;

    private static final class Attempts {
        /** The oldest pending operation, and those invoked after it. */
        final Queue<AwaitedOperation> invoked = new ArrayDeque<>();

        /** The failures that no fault explains. */
        int failures;

        /** The latest prompt ones in a serving group, and the time that they span within stable periods. */
        int rejections;

        long spanNanos;
        long lastNanos = NEVER;
        long firstNanos;
        int lastClient;
        String lastReason = "";
    }

    RejectedKinds(ProgressLimits limits, StablePeriod period) {
        this.limits = limits;
        this.period = period;
        for (OperationKind kind : OperationKind.values()) {
            if (Boolean.TRUE.equals(limits.supports(kind))) {
                unserved.put(kind, new Attempts());
            }
        }
    }

    /** Follows an event that ends a stable period. */
    void endPeriod(ProtocolEvent event) {
        wasDisturbed |= !(event instanceof FaultEvent change
                && change.fault() instanceof NodeFault.Slow slow
                && slow.hasModerateFactors());
        unserved.values().forEach(attempts -> attempts.lastNanos = NEVER);
    }

    /** Follows the invocation or completion of an operation. */
    void follow(long timeNanos, AwaitedOperation operation, OperationKind kind, ProtocolEvent event) {
        hasServed |= event instanceof ClientEvent.Succeeded;
        Attempts attempts = unserved.get(kind);
        if (attempts == null) {
            return;
        }
        if (event instanceof ClientEvent.Invoked) {
            attempts.invoked.add(operation);
        } else if (event instanceof ClientEvent.Failed failed) {
            fail(timeNanos, operation.client, attempts, failed.reason());
        } else if (event instanceof ClientEvent.Abandoned abandoned) {
            fail(timeNanos, operation.client, attempts, abandoned.reason());
        } else {
            unserved.remove(kind);
        }
    }

    private void fail(long timeNanos, int client, Attempts attempts, String reason) {
        while (!attempts.invoked.element().isAwaited()) {
            attempts.invoked.remove();
        }
        long oldestNanos = attempts.invoked.element().startNanos;
        if (wasDisturbed && (oldestNanos < period.owedNanos() || !period.owesProgressTo(client))) {
            return;
        }
        attempts.failures++;
        attempts.lastClient = client;
        attempts.lastReason = reason;
        if (!hasServed || timeNanos - oldestNanos > limits.promptFailure().toNanos()) {
            attempts.rejections = 0;
            attempts.spanNanos = 0;
            attempts.lastNanos = NEVER;
            return;
        }
        attempts.firstNanos = attempts.rejections++ == 0 ? timeNanos : attempts.firstNanos;
        attempts.spanNanos += Math.max(0, timeNanos - attempts.lastNanos);
        attempts.lastNanos = timeNanos;
    }

    /** Returns whether some kind has been rejected in the current period. */
    boolean isRejecting() {
        return unserved.values().stream().anyMatch(attempts -> attempts.lastNanos != NEVER);
    }

    /** Requires an excuse for each kind that was rejected at least this often, and for longer than its limit. */
    void requireExcuses(int minRejections, Excuses excuses) {
        unserved.forEach((kind, attempts) -> {
            if (attempts.rejections >= minRejections
                    && attempts.spanNanos > limits.rejectionLimit().toNanos()) {
                String limit = "; they were rejected for " + DurationText.formatNanos(attempts.spanNanos)
                        + ", and the limit is " + DurationText.format(limits.rejectionLimit());
                InvariantViolation violation = new InvariantViolation(Watchdog.NAME, describe(kind, attempts) + limit)
                        .rule("never-served")
                        .nodes(attempts.lastClient);
                Overdue.Facts facts = new Overdue.Facts(-1, period.faultyReplicas(), 1, true, false, true);
                long fromNanos = attempts.firstNanos;
                new Overdue(
                                TimeLimit.STARVATION,
                                limits.rejectionLimit().toNanos(),
                                fromNanos,
                                fromNanos,
                                fromNanos + attempts.spanNanos,
                                facts,
                                () -> violation)
                        .requireThroughout(excuses);
            }
        });
    }

    /** Returns the verdict for failures that are too few, too brief or too slow for a violation. */
    Optional<Undecided> suspicion() {
        return unserved.entrySet().stream()
                .filter(entry -> hasServed && entry.getValue().failures > 0)
                .findFirst()
                .map(entry ->
                        new Undecided(Watchdog.NAME, "the whole run", 0, describe(entry.getKey(), entry.getValue())));
    }

    private static String describe(OperationKind kind, Attempts attempts) {
        return "no " + Wait.nameOf(kind)
                + " ever succeeded, although other operations did: " + attempts.failures + " failed, the last with \""
                + attempts.lastReason + "\"";
    }
}
