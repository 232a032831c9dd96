package dev.lockstep.measure.waits;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.OperationKind;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;

/**
 * Reports the periods throughout which a client of one group was not served, although {@link CoreLiveness} would require progress if
 * the faults at the end of the period were permanent. A stall is only a suspicion, so this never fails.
 */
public final class Stalls implements Invariant {

    /** A period that excludes its end. */
    public record Period(long fromNanos, long untilNanos) {}

    private final Cluster group;
    private final LivenessGuarantees guarantees;
    private final LastingFaults faults;
    private final ClientWaits waits;
    private final List<Period> periods;
    private final IntConsumer stalled;

    private int next;
    private boolean wasAdministered;

    /**
     * Creates the observer for one run.
     *
     * @param idInRun maps a group-local node id to the run-wide id that faults use
     * @param periods in ascending order
     * @param stalled receives the index of each period with a stall, at the first event after it
     */
    public Stalls(
            Cluster group,
            IntUnaryOperator idInRun,
            LivenessGuarantees guarantees,
            List<Period> periods,
            IntConsumer stalled) {
        this.group = group;
        this.guarantees = guarantees;
        this.periods = periods;
        this.stalled = stalled;
        faults = LastingFaults.inEffect(group, idInRun);
        waits = new ClientWaits(
                group.replicas(), group.clients(), guarantees.servesReads() ? Set.of() : Set.of(OperationKind.GET));
    }

    @Override
    public String name() {
        return CoreLiveness.NAME;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        for (; next < periods.size() && periods.get(next).untilNanos <= timeNanos; next++) {
            if (isStalledSince(periods.get(next).fromNanos)) {
                stalled.accept(next);
            }
        }
        guarantees.follow(timeNanos, node, event);
        faults.follow(timeNanos, node, event);
        wasAdministered |= event instanceof AdministrationEvent.Requested;
        if (group.isClient(node)) {
            waits.follow(timeNanos, node, event, waits.operationOf(timeNanos, event));
        }
    }

    @Override
    public Examined examined() {
        return Examined.of(next, "periods");
    }

    private boolean isStalledSince(long fromNanos) {
        GroupHealth.HealthyCore core = faults.health().core();
        return core.clients().stream().anyMatch(client -> hasWaitedSince(client, fromNanos))
                && guarantees.obstacle(core, wasAdministered) == null;
    }

    private boolean hasWaitedSince(int client, long fromNanos) {
        Wait wait = waits.of(client, null);
        // a success ends the wait even if other operations are still pending
        return wait.sinceNanos <= fromNanos
                || (wait.lastSuccessNanos < fromNanos
                        && waits.operations()
                                .anyMatch(
                                        operation -> operation.client == client && operation.startNanos <= fromNanos));
    }
}
