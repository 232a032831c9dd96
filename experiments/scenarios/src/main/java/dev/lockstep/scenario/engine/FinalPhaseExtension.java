package dev.lockstep.scenario.engine;

import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ExternalSystem;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Prolongs the final phase while clients read keys for the first time, so that it fits any keys and latency. */
final class FinalPhaseExtension implements Observer {

    private record Read(int client, int server, String key) {}

    private final Set<Read> reads = new HashSet<>();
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
        return List.of(ExternalSystem.KeyRead.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ExternalSystem.KeyRead read && reads.add(new Read(node, read.server(), read.key()))) {
            Objects.requireNonNull(extendUntil).accept(timeNanos + graceNanos);
        }
    }
}
