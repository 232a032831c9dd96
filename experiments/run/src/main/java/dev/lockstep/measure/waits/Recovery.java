package dev.lockstep.measure.waits;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.DurationText;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A bounded liveness check: every operation invoked after the last fault has healed must succeed within a time bound.
 * Byzantine clients are exempt. A violation is detected at the first event after the bound, or at the end of the run.
 * The check is undecided if no such operation succeeded or reached its deadline, except in an idle group while other
 * groups were served.
 *
 * <p>It is also undecided if the run ends while a backlog drains, or while an operation has used over half of its time, because that
 * one might never succeed. With a bound of 5 s, a wait of 3 s is undecided, and one of 2 s is not.
 *
 * <p>The {@code operation-overdue} rule of {@code recovery} and {@code liveness}: an operation stays pending beyond its
 * deadline.
 */
public final class Recovery implements Invariant {

    /** The name of the check. */
    @Internal
    public static final String NAME = "recovery";

    /**
     * What a deadline that is derived from the protocol's bound allows for.
     *
     * @param backlog the operations whose success restarts the deadline of another
     * @param failuresUntil operations invoked before this time may fail, because their clients give up during recovery
     * @param hasRejections whether the protocol rejects requests by design, so that one may fail if its client is served later
     */
    @Internal
    public record Allowance(TimeLimit limit, Backlog.Order backlog, Duration failuresUntil, boolean hasRejections) {

        /** For a deadline that the scenario sets. */
        public static final Allowance NONE = new Allowance(TimeLimit.SET, Backlog.Order.NONE, Duration.ZERO, false);
    }

    /** An operation that has been pending for less than this at the end is merely in flight. */
    private static final long MIN_STALL_NANOS = 1_000_000_000;

    private final Allowance allowance;
    private final Backlog backlog;
    private final long healedNanos;
    private final Predicate<AwaitedOperation> precedesHealing;
    private final long boundNanos;
    private final ClientWaits waits = new ClientWaits();

    /** The clients that have invoked an operation. */
    private final BitSet clients = new BitSet();

    /** The clients that have not been served since a rejection by design. */
    private final BitSet rejected = new BitSet();

    private final AnySuccess anySuccess;
    private final Excuses excuses;

    private long invoked;
    private long succeeded;
    private long endNanos;

    /** When an overdue operation was last excused, and the bound started again. */
    private long excusedNanos;

    /**
     * Creates the check for one run.
     *
     * @param healed the time after which no fault is active
     * @param bound the maximum latency of an operation invoked from then on
     * @param anySuccess shared by the checks of all groups
     */
    @Internal
    public Recovery(Duration healed, Duration bound, Allowance allowance, AnySuccess anySuccess, Excuses excuses) {
        this.excuses = excuses;
        this.allowance = allowance;
        this.backlog = new Backlog(allowance.backlog, bound.toNanos());
        this.anySuccess = anySuccess;
        this.healedNanos = healed.toNanos();
        this.precedesHealing = operation -> operation.startNanos < healedNanos;
        this.boundNanos = bound.toNanos();
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Examined examined() {
        return succeeded == 0 && hasNoCorrectClient()
                ? Examined.nothing("every active client is Byzantine")
                : Examined.of(succeeded, "operations");
    }

    private boolean hasNoCorrectClient() {
        return !clients.isEmpty() && clients.stream().allMatch(waits::isByzantine);
    }

    @Override
    public boolean isDeferrable() {
        return !excuses.readsSimulation(allowance.limit);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        AwaitedOperation operation = waits.operationOf(timeNanos, event);
        check(timeNanos);
        excuses.follow(timeNanos, node, event);
        if (operation != null) {
            clients.set(node);
            if (timeNanos >= healedNanos) {
                followAfterHealing(timeNanos, operation, event);
            }
        }
        waits.follow(timeNanos, node, event, operation);
    }

    private void followAfterHealing(long timeNanos, AwaitedOperation operation, ProtocolEvent event) {
        boolean isOwed = operation.isAwaited() && operation.startNanos >= healedNanos;
        if (event instanceof ClientEvent.Invoked) {
            invoked++;
        } else if (event instanceof ClientEvent.Succeeded) {
            backlog.succeeded(Math.max(healedNanos, operation.startNanos), timeNanos);
            if (isOwed) {
                succeeded++;
                anySuccess.record();
                rejected.clear(operation.client());
            }
        } else if (isOwed && operation.startNanos >= allowance.failuresUntil.toNanos()) {
            if (allowance.hasRejections) {
                rejected.set(operation.client());
            } else {
                requireExcuse(operation, timeNanos - boundNanos, timeNanos, true, () -> failed(operation, event));
            }
        }
    }

    private void requireExcuse(
            AwaitedOperation operation,
            long fromNanos,
            long nowNanos,
            boolean hasFailed,
            Supplier<InvariantViolation> violation) {
        excuses.require(new Overdue(
                allowance.limit,
                boundNanos,
                operation.startNanos,
                fromNanos,
                nowNanos,
                new BitSet(),
                hasFailed,
                violation));
    }

    private InvariantViolation failed(AwaitedOperation operation, ProtocolEvent completion) {
        return violation("operation " + operation.id() + " did not succeed though all faults had healed at "
                        + DurationText.formatNanos(healedNanos) + ": " + completion)
                .rule("operation-failed")
                .nodes(operation.client())
                .operation(operation.id());
    }

    @Override
    public void finish(long endNanos) {
        this.endNanos = endNanos;
        check(endNanos);
    }

    @Override
    public List<Undecided> undecided() {
        String about = "operations invoked after " + DurationText.formatNanos(healedNanos);
        AwaitedOperation due = waits.skipWhile(precedesHealing);
        if (!excuses.undecided().isEmpty()) {
            return excuses.undecided();
        } else if (!rejected.isEmpty()) {
            return List.of(new Undecided(
                    NAME,
                    about,
                    invoked,
                    "the protocol sheds load, and client " + rejected.nextSetBit(0)
                            + " was not served after a rejection"));
        } else if (due != null && due.startNanos < endNanos - boundNanos) {
            return List.of(
                    new Undecided(NAME, about, waits.pending(), "a backlog was still draining when the run ended"));
        } else if (due != null
                && endNanos - due.startNanos
                        > Math.max(MIN_STALL_NANOS, Math.min(boundNanos, endNanos - healedNanos) / 2)
                && succeeded > 0) {
            String since = DurationText.formatNanos(due.startNanos);
            return List.of(new Undecided(
                    NAME,
                    about,
                    waits.pending(),
                    "the run ended before the deadline of one that is pending since " + since));
        }
        if (succeeded > 0 || hasNoCorrectClient() || (anySuccess.hasOccurred() && isIdle())) {
            return List.of();
        }
        String reason =
                "none succeeded or reached its deadline before the run ended at " + DurationText.formatNanos(endNanos);

        return List.of(new Undecided(name(), about, invoked, reason));
    }

    /** Returns whether the group was last seen serving, and has nothing in flight except very recent operations. */
    private boolean isIdle() {
        return !waits.all.isFailing()
                && waits.operations()
                        .allMatch(
                                operation -> operation.startNanos >= Math.max(healedNanos, endNanos - MIN_STALL_NANOS));
    }

    private void check(long timeNanos) {
        AwaitedOperation due = waits.skipWhile(precedesHealing);
        if (due == null) {
            return;
        }
        long fromNanos = Math.max(due.startNanos, excusedNanos);
        if (fromNanos < timeNanos - boundNanos && !backlog.isDrainingAheadOf(due.startNanos, timeNanos)) {
            requireExcuse(due, fromNanos, timeNanos, false, () -> late(due));
            excusedNanos = timeNanos;
        }
    }

    private InvariantViolation late(AwaitedOperation operation) {
        return violation("operation " + operation.id() + " of client " + operation.client() + ", invoked at "
                        + DurationText.formatNanos(operation.startNanos) + ", had not succeeded "
                        + DurationText.formatNanos(boundNanos) + " later, though all faults had healed at "
                        + DurationText.formatNanos(healedNanos))
                .rule("operation-overdue")
                .nodes(operation.client())
                .operation(operation.id());
    }
}
