package dev.lockstep.story;

import dev.lockstep.check.Invariant;
import dev.lockstep.check.ViolationFacts;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.measure.waits.CoreLiveness;
import dev.lockstep.measure.waits.Recovery;
import dev.lockstep.measure.waits.Watchdog;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A liveness violation. It is detected when a deadline expires, long after progress stopped.
 *
 * @param stoppedNanos the time at which progress stopped
 * @param nodes the nodes of the failed group, starting with those that the violation names
 */
record Stall(Violation violation, long stoppedNanos, List<Integer> nodes) {

    /** Returns the stall that a violation reports, or empty for a safety violation and for a wait that has ended. */
    static Optional<Stall> of(@Nullable Violation violation, Scenario scenario, WaitLog log) {
        if (violation == null || !isAboutLiveness(violation.invariant(), scenario)) {
            return Optional.empty();
        }
        ViolationFacts facts = violation.facts();
        boolean hasEnded = violation.invariant().equals(Watchdog.NAME)
                && facts.occurredNanos() != null
                && invocation(facts, log).isEmpty();
        if (hasEnded) {
            return Optional
                    .empty(); // the cluster has recovered, so only the events up to the end of the wait explain it
        }
        GroupIds groups = GroupIds.of(scenario.groups(), scenario.cluster());
        Integer group = facts.group();
        List<Integer> nodes = Stream.concat(
                        facts.nodes().stream(),
                        IntStream.range(0, scenario.cluster().size())
                                .filter(node -> group == null || groups.groupOf(node) == group)
                                .boxed())
                .distinct()
                .toList();
        // a starved client is reported with the end of its wait
        long stoppedNanos = invocation(facts, log)
                .map(ObservedEvent::timeNanos)
                .or(() -> Optional.ofNullable(facts.occurredNanos()))
                .or(() -> lastProgress(facts.nodes().isEmpty() ? nodes : facts.nodes(), log))
                .orElse(violation.timeNanos());
        return Optional.of(new Stall(violation, stoppedNanos, nodes));
    }

    /** Returns the violation, annotated with the time at which progress stopped. */
    Violation dated() {
        ViolationFacts facts = violation.facts();
        return new Violation(
                violation.invariant(),
                violation.detail(),
                violation.event(),
                violation.timeNanos(),
                violation.node(),
                new ViolationFacts(
                        facts.rule(),
                        facts.site(),
                        facts.nodes(),
                        facts.operations(),
                        facts.indexes(),
                        facts.terms(),
                        facts.keys(),
                        facts.items(),
                        stoppedNanos,
                        facts.group()));
    }

    private static boolean isAboutLiveness(String check, Scenario scenario) {
        Duration hop = scenario.checks().synchronousHop();
        return List.of(Watchdog.NAME, Recovery.NAME, CoreLiveness.NAME).contains(check)
                || (hop != null && convergenceChecks(scenario.deployment(), hop).anyMatch(check::equals));
    }

    private static <O extends Record> Stream<String> convergenceChecks(Deployment<O> deployment, Duration hop) {
        return deployment
                .protocol()
                .convergence(deployment.options(), deployment.cluster(), new Synchrony(Duration.ZERO, hop))
                .stream()
                .map(Invariant::name);
    }

    /**
     * Returns the invocation of the operation that the violation names, or of the first operation in its series of
     * failures.
     */
    private static Optional<ObservedEvent> invocation(ViolationFacts facts, WaitLog log) {
        return facts.nodes().stream()
                .map(log::of)
                .flatMap(client ->
                        facts.operations().stream().map(id -> client.pending.getOrDefault(id, client.firstFailed)))
                .filter(Objects::nonNull)
                .findFirst();
    }

    /**
     * Returns the time of the last progress on any of these nodes, or of their oldest pending invocation if that is
     * later.
     */
    private static Optional<Long> lastProgress(List<Integer> nodes, WaitLog log) {
        Optional<Long> oldestPending = nodes.stream()
                .flatMap(node -> log.of(node).pending.values().stream().limit(1))
                .map(ObservedEvent::timeNanos)
                .min(Comparator.naturalOrder());
        Stream<Long> progress = nodes.stream()
                .flatMap(node -> Stream.ofNullable(log.of(node).progress))
                .map(ObservedEvent::timeNanos);
        return Stream.concat(progress, oldestPending.stream()).max(Comparator.naturalOrder());
    }
}
