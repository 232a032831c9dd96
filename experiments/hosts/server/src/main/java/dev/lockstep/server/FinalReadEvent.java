package dev.lockstep.server;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.Value;
import org.jspecify.annotations.Nullable;

/** What clients report in the final phase of a run. */
@Internal
public sealed interface FinalReadEvent extends ProtocolEvent {

    /** The load has ended. The reads begin after half of the phase. */
    record FinalPhaseBegan(ExternalSystem.Faults faults) implements FinalReadEvent {}

    /** A client starts to read the keys that it has written. */
    record FinalReadsBegan() implements FinalReadEvent {}

    /** A server returned this value for a key; null means that the key is absent. */
    record FinalRead(int server, String key, @Nullable Value value) implements FinalReadEvent, ExternalSystem.KeyRead {}

    /** A read from a server failed or timed out. */
    record FinalReadFailed(int server, String key, String reason, long retryNanos)
            implements FinalReadEvent, ExternalSystem.KeyNotRead {}
}
