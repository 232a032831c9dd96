package dev.lockstep.workload;

import dev.lockstep.host.Host;
import dev.lockstep.host.HostAction;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.KeyValueOperation;
import org.jspecify.annotations.Nullable;

/** Drives a {@link Trace}, scheduling one operation ahead. Waiting for the cluster delays all later rows, and skips none. */
final class TraceLoad implements ClientLoad, HostAction {

    private final TraceLines lines;
    private final boolean awaitsCluster;
    private final LoadWindow window;
    private final int clients;
    private final Invoker invoker;
    private final OperationSource source;
    private int next;
    private long delayNanos;

    /** The operation of the next row, if it has waited. */
    private @Nullable KeyValueOperation held;

    TraceLoad(Trace workload, LoadWindow window, int clients, long seed, Invoker invoker) {
        this.lines = workload.scheduled();
        this.awaitsCluster = workload.awaitsCluster();
        this.window = window;
        this.clients = clients;
        this.invoker = invoker;
        this.source = new OperationSource(
                seed, workload.operations(), workload.lines().hasCompareAndSet(), invoker.initialRecords());
    }

    @Override
    public void start(Host host, int client) {
        if (client == 0) {
            scheduleNext(host);
        }
    }

    @Override
    public void observe(Host host, long timeNanos, int client, ProtocolEvent event) {
        // Replayed operations do not depend on responses.
    }

    @Override
    public void run(Host host) {
        TraceRow row = lines.rows().get(next);
        int client = row.client() == TraceRow.NEXT ? next % clients : row.client();
        if (invoker.routesByKey() || invoker.isUp(host, client)) {
            KeyValueOperation operation = held == null ? invoker.generate(client, source, row) : held;
            int owner = invoker.routesByKey() ? invoker.clientFor(client, operation) : client;
            if (awaitsCluster && invoker.isHeld(host, owner, invoker.gate)) {
                held = operation;
                invoker.gate.defer(host, owner, atNanos -> resume(host, owner, atNanos));
                return;
            }
            invoker.invokeIfUp(host, owner, operation);
        }
        held = null;
        next++;
        scheduleNext(host);
    }

    @Override
    public boolean isLoad() {
        return true;
    }

    @Override
    public String describe() {
        return "operation " + next + " of the trace";
    }

    private void resume(Host host, int client, long atNanos) {
        long nanos = Math.max(atNanos, host.nowNanos()) - dueNanos();
        delayNanos += nanos;
        long lengthNanos = window.stopNanos() - window.startNanos();
        int cutRows = lines.countBefore(lengthNanos) - Math.max(next, lines.countBefore(lengthNanos - delayNanos));
        host.publish(invoker.nodeOf(client), new TraceDelayed(nanos, cutRows));
        scheduleNext(host);
    }

    private void scheduleNext(Host host) {
        if (next < lines.rows().size() && dueNanos() < window.stopNanos() && !invoker.isStopped) {
            host.schedule(dueNanos(), this);
        }
    }

    private long dueNanos() {
        return window.startNanos() + delayNanos + lines.rows().get(next).atNanos();
    }
}
