package dev.lockstep.scenario.engine;

import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ExternalSystem;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Prolongs the final phase while clients read keys for the first time, so that it fits any keys and latency. If a server returns only some keys, the phase also lasts until that is confirmed. */
final class FinalPhaseExtension implements Observer {

    private record Read(int client, int server, String key) {}

    private record Connection(int client, int server) {}

    private final Set<Read> reads = new HashSet<>();
    private final BitSet responded = new BitSet();

    /** The failed reads since the last new key. */
    private final Map<Connection, Integer> failures = new HashMap<>();

    private final long graceNanos;
    private @Nullable LongConsumer extendUntil;

    FinalPhaseExtension(Duration phase) {
        graceNanos = phase.toNanos() / 4;
    }

    /** Sets the action that lets the run last at least until a time. */
    void watch(LongConsumer extend) {
        extendUntil = extend;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ExternalSystem.KeyRead.class, ExternalSystem.KeyNotRead.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ExternalSystem.KeyRead read && reads.add(new Read(node, read.server(), read.key()))) {
            responded.set(read.server());
            failures.remove(new Connection(node, read.server()));
            Objects.requireNonNull(extendUntil).accept(timeNanos + graceNanos);
        } else if (event instanceof ExternalSystem.KeyNotRead failed && failed.retryNanos() > 0) {
            int count = failures.merge(new Connection(node, failed.server()), 1, Integer::sum);
            if (responded.get(failed.server()) && count < ExternalSystem.FAILURES_TO_CONFIRM) {
                Objects.requireNonNull(extendUntil).accept(timeNanos + failed.retryNanos() + graceNanos);
            }
        }
    }
}
