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
import org.jspecify.annotations.Nullable;

/**
 * The time after which clients retry, which can decide how long a failover takes.
 *
 * @param suspicion how long after a retry the replicas suspect their leader; null if they watch it themselves
 */
record RetryTimeout(
        String option, Duration timeout, @Nullable Duration suspicion) {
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
        // heartbeats say nothing about a Byzantine leader, so its backups time the requests that clients send them
        Duration suspicion = scenario.deployment().survivedByzantine() == 0
                ? null
                : tunables(protocol, Tunable.Limit.TRUST)
                        .flatMap(name -> duration(options, name).stream())
                        .findFirst()
                        .orElse(null);
        return Stream.concat(tunables(protocol, Tunable.Limit.PATIENCE), Stream.of("retryTimeout"))
                .flatMap(name ->
                        duration(options, name)
                                .map(value -> new RetryTimeout("options." + name, value, suspicion))
                                .stream())
                .findFirst()
                .or(() -> protocol instanceof ReplicationProtocol<?> kit
                        ? Optional.of(ofKit(kit, scenario.options()))
                        : Optional.empty());
    }

    @SuppressWarnings("unchecked") // a scenario has the options of its protocol
    private static <O extends Record> RetryTimeout ofKit(ReplicationProtocol<O> kit, Record options) {
        return new RetryTimeout("clientTimeout", kit.effectiveClientTimeout((O) options), null);
    }

    private static Stream<String> tunables(Protocol<?> protocol, Tunable.Limit limit) {
        return protocol.tunables().stream()
                .filter(tunable -> tunable.limits() == limit)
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

    /** Returns a note if this timeout set the length of an outage, given the last election before its end. */
    Optional<RunNote> explain(Interruption outage, long electedNanos, long latencyNanos) {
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
        // The two timers ran one after the other, and this one is no shorter.
        boolean delaysElection = suspicion != null
                && suspicion.compareTo(timeout) <= 0
                && electionNanos + 2 * latencyNanos - suspicion.toNanos() >= retryNanos
                && (outage.nanos() - suspicion.toNanos()) / 2 < retryNanos;
        return delaysElection ? Optional.of(new RunNote(Kind.RETRY_BEFORE_ELECTION, subject, 0)) : Optional.empty();
    }
}
