package dev.lockstep.scenario.results;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.MapMaker;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.measure.Interruption;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.Tunable;
import dev.lockstep.replication.ReplicationProtocol;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.RunNote;
import dev.lockstep.scenario.RunNote.Kind;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The time after which clients retry, which can decide how long a failover takes. */
record RetryTimeout(String option, Duration timeout) {

    /** The runs of a sweep share their scenario, and the search serializes its options. */
    private static final Map<Scenario, Optional<RetryTimeout>> FOUND =
            new MapMaker().weakKeys().makeMap();

    static Optional<RetryTimeout> of(Scenario scenario) {
        return FOUND.computeIfAbsent(scenario, RetryTimeout::find);
    }

    /** Finds the timeout among the protocol's tunables, under its usual name, or in its kit. */
    private static Optional<RetryTimeout> find(Scenario scenario) {
        Protocol<?> protocol = Protocols.named(scenario.protocol());
        JsonNode options = LockstepMapper.json().toTree(scenario.options());
        return Stream.concat(tunables(protocol), Stream.of("retryTimeout"))
                .flatMap(name ->
                        duration(options, name).map(value -> new RetryTimeout("options." + name, value)).stream())
                .findFirst()
                .or(() -> protocol instanceof ReplicationProtocol<?> kit
                        ? Optional.of(ofKit(kit, scenario.options()))
                        : Optional.empty());
    }

    @SuppressWarnings("unchecked") // a scenario has the options of its protocol
    private static <O extends Record> RetryTimeout ofKit(ReplicationProtocol<O> kit, Record options) {
        return new RetryTimeout("clientTimeout", kit.effectiveClientTimeout((O) options));
    }

    private static Stream<String> tunables(Protocol<?> protocol) {
        return protocol.tunables().stream()
                .filter(tunable -> tunable.limits() == Tunable.Limit.PATIENCE)
                .map(Tunable::option);
    }

    private static Optional<Duration> duration(JsonNode options, String path) {
        JsonNode value = options.at("/" + path.replace('.', '/'));
        try {
            return value.isTextual()
                    ? Optional.of(LockstepMapper.json().bind(value, Duration.class))
                    : Optional.empty();
        } catch (InvalidInputException notADuration) {
            return Optional.empty();
        }
    }

    /** Returns a note if an outage outlasted its last election, and ended about when clients retried. */
    Optional<RunNote> note(Interruption outage, long electedNanos, long latencyNanos) {
        String subject = option + "=" + DurationText.format(timeout);
        long retryNanos = timeout.toNanos();
        long electionNanos = electedNanos - outage.fromNanos();
        long waitNanos = outage.nanos() - Math.max(0, electionNanos);
        // The leader was ready well before the timer expired, and service resumed with the first or second retry.
        if (Math.abs(electionNanos) < retryNanos
                && waitNanos > Math.max(outage.nanos() / 4, 2 * latencyNanos)
                && outage.nanos() + 2 * latencyNanos >= retryNanos
                && outage.nanos() / 3 < retryNanos) {
            return Optional.of(new RunNote(Kind.RETRY_AFTER_ELECTION, subject, waitNanos / NANOS_PER_SECOND));
        }
        return Optional.empty();
    }
}
