package dev.lockstep.workload;

import dev.lockstep.host.Host;
import dev.lockstep.host.HostAction;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation.Put;
import dev.lockstep.protocol.Value;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Drives {@link Renewals}, and passes all events that do not concern a renewal to the other load. */
final class RenewalLoad implements ClientLoad {

    private static final int VALUE_BYTES = 100;
    private static final long NONE = -1;

    private final Renewals workload;
    private final LoadWindow window;
    private final Invoker invoker;
    private final List<ClientLoad> others;
    private final List<Holder> holders;

    RenewalLoad(Renewals workload, LoadWindow window, int clients, Invoker invoker, List<ClientLoad> others) {
        this.workload = workload;
        this.window = window;
        this.invoker = invoker;
        this.others = others;
        this.holders = IntStream.range(0, clients).mapToObj(Holder::new).toList();
    }

    @Override
    public void start(Host host, int client) {
        holders.get(client).attemptAt(host, workload.firstDueNanos(client, holders.size()));
        others.forEach(load -> load.start(host, client));
    }

    @Override
    public void observe(Host host, long timeNanos, int client, ProtocolEvent event) {
        if (!holders.get(client).consume(host, timeNanos, event)) {
            for (ClientLoad load : others) {
                load.observe(host, timeNanos, client, event);
            }
        }
    }

    /** The holder of one lease. It waits for one attempt at a time. */
    private final class Holder {

        private final int client;

        /** The ids of the attempts that have not completed, including those that the holder no longer waits for. */
        private final Set<Long> inFlight = new TreeSet<>();

        private long awaitedId = NONE;
        private long attemptedNanos;
        private long attempts;

        /** The only scheduled attempt that is still valid. */
        private long generation;

        Holder(int client) {
            this.client = client;
        }

        int node() {
            return invoker.nodeOf(client);
        }

        /** Handles an event, and returns whether it completed an attempt. */
        boolean consume(Host host, long timeNanos, ProtocolEvent event) {
            if (event instanceof NodeLifecycle.Crashed) {
                inFlight.clear();
                if (awaitedId != NONE) {
                    retry(host, timeNanos);
                }
            }
            if (inFlight.isEmpty()
                    || !(event instanceof ClientEvent completion)
                    || event instanceof ClientEvent.Invoked
                    || !inFlight.remove(completion.operationId())) {
                return false;
            }
            if (completion.operationId() == awaitedId) {
                if (event instanceof ClientEvent.Succeeded && timeNanos - attemptedNanos <= workload.attemptNanos()) {
                    awaitedId = NONE;
                    attemptAt(host, timeNanos + workload.period().toNanos());
                } else {
                    retry(host, timeNanos);
                }
            }
            return true;
        }

        private void retry(Host host, long nowNanos) {
            awaitedId = NONE;
            attemptAt(
                    host, Math.max(nowNanos, attemptedNanos + workload.period().toNanos()));
        }

        /** Schedules the next attempt, instead of any that is already scheduled. */
        void attemptAt(Host host, long atNanos) {
            generation++;
            if (atNanos < window.stopNanos()) {
                host.schedule(atNanos, new Attempt(this, generation));
            }
        }

        /** While the load waits for the cluster, a holder skips whole periods, so that a slow start-up expires no lease. */
        void attempt(Host host) {
            attemptedNanos = host.nowNanos();
            if (!invoker.isUp(host, client)
                    || (workload.holdersAwaitCluster() && invoker.isHeld(host, client, invoker.gate))) {
                retry(host, attemptedNanos);
                return;
            }
            awaitedId = invoker.nextId(client);
            inFlight.add(awaitedId);
            attemptAt(
                    host,
                    attemptedNanos
                            + Math.max(
                                    workload.attemptNanos(), workload.period().toNanos()));
            Value value = new Value("lease " + client + "-" + attempts++ + ";", VALUE_BYTES);
            invoker.invokeIfUp(host, client, new Put(Renewals.keyOf(client), value));
        }
    }

    private record Attempt(Holder holder, long generation) implements HostAction {

        @Override
        public void run(Host host) {
            if (generation == holder.generation) {
                holder.attempt(host);
            }
        }

        @Override
        public boolean isLoad() {
            return true;
        }

        @Override
        public String describe() {
            return "renewal at client " + holder.node();
        }
    }
}
