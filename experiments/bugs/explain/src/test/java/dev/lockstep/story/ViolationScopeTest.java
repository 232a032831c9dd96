package dev.lockstep.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.scenario.Violation;
import java.util.List;
import org.junit.jupiter.api.Test;

class ViolationScopeTest {

    private final InvariantViolation bare =
            new InvariantViolation("check", "node 9 lacks entry 5 of term 17, key k14, at 7s");
    private final ViolationScope mentions = observing(
            bare.nodes(2, 0, -1).term(5).index(17).key("k41").operation(8).occurredAt(2_250), new Written("k14"));

    private record Committed(long commitIndex, long term) implements ProtocolEvent {}

    private record Ordered(long sequenceNumber, int view, long operationId) implements ProtocolEvent {}

    private record Written(String key) implements ProtocolEvent {}

    private static final class Elected implements ProtocolEvent {
        @SuppressWarnings("UnusedVariable") // read by reflection
        final long ballot;

        Elected(long ballot) {
            this.ballot = ballot;
        }
    }

    @Test
    void nodesAndTimeComeFromTheFactsAndNotFromTheMessage() {
        assertThat(mentions.nodes().stream().boxed()).containsExactly(0, 2);
        assertThat(mentions.latestNanos()).isEqualTo(2_250);
    }

    @Test
    void anEventSharesFieldsOfTheSameKindAndValue() {
        assertThat(mentions.sharedWith(new Committed(17, 5))).isEqualTo(2);
        assertThat(mentions.sharedWith(new Committed(5, 17))).isZero();
        assertThat(mentions.sharedWith(new Ordered(17, 5, 8))).isEqualTo(3);
        assertThat(mentions.sharedWith(new Elected(5))).isEqualTo(1);
        assertThat(mentions.sharedWith(new Written("k41"))).isEqualTo(1);
        assertThat(mentions.sharedWith(new Written("k14"))).isZero();
    }

    @Test
    void aViolationWithoutFactsIsAboutTheObservedEvent() {
        ViolationScope inferred = observing(bare, new Committed(40, 3));

        assertThat(inferred.nodes().stream().boxed()).containsExactly(2);
        assertThat(inferred.sharedWith(new Ordered(40, 3, 0))).isEqualTo(2);
        assertThat(inferred.sharedWith(new Committed(5, 17))).isZero();
    }

    @Test
    void aTimeoutIsNotAboutTheEventAtWhichItWasNoticed() {
        ViolationScope timeout = observing(bare.rule("no-progress").nodes(7), new Committed(40, 3));

        assertThat(timeout.names(2)).isFalse();
        assertThat(timeout.sharedWith(new Committed(40, 3))).isZero();
    }

    private static ViolationScope observing(InvariantViolation thrown, ProtocolEvent event) {
        Violation violation = new Violation(thrown.invariant(), thrown.detail(), 10, 3_000, 2, thrown.facts());
        return ViolationScope.of(violation, List.of(new ObservedEvent(1, 10, 3_000, 2, event)));
    }
}
