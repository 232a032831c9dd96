package dev.lockstep.measure;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.DurationText;
import dev.lockstep.measure.waits.AnySuccess;
import dev.lockstep.measure.waits.AwaitedOperation;
import dev.lockstep.measure.waits.Backlog;
import dev.lockstep.measure.waits.ClientWaits;
import dev.lockstep.measure.waits.Wait;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A bounded liveness check: every operation invoked after the last fault has healed must succeed within a time bound.
 * Byzantine clients are exempt. A violation is detected at the first event after the bound, or at the end of the run.
 * The check is undecided if no such operation succeeded or reached its deadline, except in an idle group while other
 * groups were served.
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
     * @param laterFailures why a later failure is undecided instead of a violation, or null
     */
    @Internal
    public record Allowance(
            Backlog.Order backlog,
            Duration failuresUntil,
            @Nullable String laterFailures) {

        /** For a deadline that the scenario sets. */
        public static final Allowance NONE = new Allowance(Backlog.Order.NONE, Duration.ZERO, null);
    }

    private final Allowance allowance;
    private final Backlog backlog;
    private final long healedNanos;
    private final long boundNanos;
    private final ClientWaits waits = new ClientWaits();

    /** The clients that have invoked an operation. */
    private final BitSet clients = new BitSet();

    private final AnySuccess anySuccess;

    private long invoked;
    private long succeeded;
    private long endNanos;
    private long excusedFailures;

    /**
     * Creates the check for one run.
     *
     * @param healed the time after which no fault is active
     * @param bound the maximum latency of an operation invoked from then on
     */
    public Recovery(Duration healed, Duration bound) {
        this(healed, bound, Allowance.NONE, new AnySuccess());
    }

    /** Creates the check for one of several groups, which share {@code anySuccess}. */
    @Internal
    public Recovery(Duration healed, Duration bound, Allowance allowance, AnySuccess anySuccess) {
        this.allowance = allowance;
        this.backlog = new Backlog(allowance.backlog, bound.toNanos());
        this.anySuccess = anySuccess;
        this.healedNanos = healed.toNanos();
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
        return true;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        AwaitedOperation operation = waits.operationOf(timeNanos, event);
        check(timeNanos);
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
            }
        } else if (isOwed && operation.startNanos >= allowance.failuresUntil.toNanos()) {
            followFailure(operation.client(), (ClientEvent) event);
        }
    }

    private void followFailure(int node, ClientEvent completion) {
        if (allowance.laterFailures != null) {
            excusedFailures++;
        } else {
            throw violation("operation " + completion.operationId()
                            + " did not succeed though all faults had healed at "
                            + DurationText.formatNanos(healedNanos) + ": " + completion)
                    .rule("operation-failed")
                    .nodes(node)
                    .operation(completion.operationId());
        }
    }

    @Override
    public void finish(long endNanos) {
        this.endNanos = endNanos;
        check(endNanos);
    }

    @Override
    public List<Undecided> undecided() {
        String about = "operations invoked after " + DurationText.formatNanos(healedNanos);
        AwaitedOperation due = waits.due();
        if (excusedFailures > 0) {
            return List.of(new Undecided(
                    NAME, about, excusedFailures, "some did not succeed, but " + allowance.laterFailures));
        } else if (due != null && due.startNanos < endNanos - boundNanos) {
            return List.of(
                    new Undecided(NAME, about, waits.pending(), "a backlog was still draining when the run ended"));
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
                        .allMatch(operation ->
                                operation.startNanos >= Math.max(healedNanos, endNanos - Wait.MIN_STALL_NANOS));
    }

    private void check(long timeNanos) {
        AwaitedOperation due = waits.due();
        while (due != null && due.startNanos < healedNanos) {
            due = waits.skip();
        }
        if (due != null
                && due.startNanos < timeNanos - boundNanos
                && !backlog.isDrainingAheadOf(due.startNanos, timeNanos)) {
            throw late(due);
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
