package dev.lockstep.protocol;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.DiagnosticEvent;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Implemented by a protocol that runs a system which its options define. Such a protocol cannot run with its default
 * options, and the state of its replicas is visible only through clients. The files in its option {@code jars} are
 * also searched next to the scenario file.
 *
 * @param <O> the options of the protocol
 */
@Internal
public interface ExternalSystem<O extends Record> {

    /** How long after the last fault every server must be serving again, as a multiple of the longest timeout. */
    int TIMEOUTS_TO_RECOVER = 15;

    /** How many final reads of a client must fail, without a new key in between, to show that a key is unreadable. */
    int FAILURES_TO_CONFIRM = 20;

    /** The name of the check that no node logs a forbidden line. */
    String FORBIDDEN_LOG_LINES = "forbidden-log-lines";

    /** The name of the check of the final phase. */
    String FINAL_READS = "final-reads";

    /** Its rule for a value that the writes do not explain. */
    String WRITE_LOST = "write-lost";

    /** Its rule for a server that cannot be read, or only in part, in a run without faults. */
    String UNAVAILABLE = "server-unavailable";

    /** Its rule for such a server long after the faults. */
    String NOT_RECOVERED = "server-not-recovered";

    /** The prefix of the metrics that count the matches of each log pattern for an event. Its name follows. */
    String LOG_EVENTS = "logEvents.";

    /** Returns the simplest options that still define the same system. Shrinking moves towards them. */
    O simplest(O options);

    /** Returns the YAML text of each service that a kind of node can include by name. */
    default Map<String, String> services() {
        return Collections.emptyMap();
    }

    /** Returns the options of one replica of a group, to which an override applies. They differ between kinds. */
    default O optionsOf(O options, int replica) {
        return options;
    }

    /** Returns the paths of the jars and class directories that the options resolve to. */
    default List<String> classPathOf(O options) {
        return List.of();
    }

    /**
     * Returns how long a simulated run continues after the scenario's duration, without load, or zero. Each client
     * receives a {@link LoadEnded} when that phase begins.
     */
    Duration finalPhase(O options);

    /**
     * Returns warnings about options that have no effect.
     *
     * @param overrides the text of the scenario's overrides, which may refer to the options
     */
    List<String> notes(O options, String overrides);

    /** Returns warnings about the way in which a node with these options is started. Overrides have their own. */
    default List<String> launchNotes(O options, Cluster cluster) {
        return List.of();
    }

    /** Returns whether the application events of real processes are observed in an order that respects causality. */
    default boolean ordersEvents(O options) {
        return true;
    }

    /** Returns the names of the "sometimes" assertions that are known to be in the system's code without running it. */
    default List<String> sometimesAssertions(O options) {
        return List.of();
    }

    /** What the nodes have been exposed to. */
    enum Faults {
        /** There was no fault, and the network loses no messages. */
        NONE,
        /** All faults healed at least {@link #TIMEOUTS_TO_RECOVER} timeouts ago, and the network loses no messages. */
        SETTLED,
        /** All faults have healed, but recently or on a network that loses messages. */
        HEALED,
        /** A trigger may still fire, or its faults may still be in effect. All other faults have healed. */
        ARMED,
        /** A fault is still in effect. */
        ACTIVE
    }

    /** Notifies a client that the final phase has begun. */
    record LoadEnded(Faults faults) implements RecordMessage {}

    /** What a client executes for a read that must use a connection to one server. Observers see a plain read. */
    record DirectRead(int server, String key) implements Operation {
        @Override
        public String kind() {
            return "get";
        }

        @Override
        public boolean isReadOnly() {
            return true;
        }

        @Override
        public int sizeBytes() {
            return key.length();
        }

        @Override
        public long contentHash() {
            return ContentHash.of("direct read").add(server).add(key).value();
        }
    }

    /**
     * Notifies the checks of a group of the same, even if every client is down.
     *
     * @param endNanos the earliest end of a run that is not interrupted
     * @param idsInRun the ids by which faults name the nodes of the group
     */
    record FinalPhaseDue(Faults faults, boolean isLinearizable, long endNanos, List<Integer> idsInRun)
            implements DiagnosticEvent {}

    /** A client has read a key from one server in the final phase. */
    interface KeyRead extends ProtocolEvent {
        int server();

        String key();

        /** Returns null if the key is absent. */
        @Nullable
        Value value();
    }

    /** A client has failed to read a key from one server in the final phase. */
    interface KeyNotRead extends ProtocolEvent {
        int server();

        /** Returns how long the client's next read may take to complete, or 0 if the run need not wait for it. */
        long retryNanos();
    }
}
