package dev.lockstep.scorecard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.measure.availability.SuccessTimeline;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.KeyValueOperation.Put;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The fault lasts from 9 s to 19 s, the load until 29 s, and the deadline is 1 s. */
class ClientAuditTest {

    private static final double READ_BACK = 35;

    private final ClientAudit audit = new ClientAudit(new Schedule(Duration.ofSeconds(2)), true, new SuccessTimeline());
    private long nextId;

    @Test
    void lateUnansweredAndForgedOperationsAreNotServed() {
        put("a", 10, 10.5);
        put("b", 10, 11.5);
        audit.observe(nanos(12), 0, new ClientEvent.Invoked(nextId++, new Get("a")));
        get("a", "forged", 13);
        get("a", null, 14);
        assertThat(audit.servedShare()).isEqualTo(2 / 5.0);
        assertThat(audit.forgedShare()).isEqualTo(1 / 2.0);
    }

    @Test
    void lostWritesAreUnknownUntilEveryAcknowledgedWriteIsReadBack() {
        put("a", 7, 7.1);
        put("b", 8, 8.1);
        get("a", "a", READ_BACK);
        assertThat(audit.lostWrites()).isNull();
        get("b", null, READ_BACK);
        assertThat(audit.lostWrites()).isOne();
    }

    @Test
    void convergenceEndsAtTheLastReadThatMissedAWriteWhichWasNotLost() {
        put("late", 10, 10.1);
        put("lost", 10, 10.1);
        get("late", null, 21.5);
        get("lost", null, 28);
        get("late", "late", READ_BACK);
        get("lost", null, READ_BACK);
        assertThat(audit.convergenceSeconds()).isEqualTo(2.5);
    }

    @Test
    void convergenceIsUnknownIfReadsAreStaleToTheEndOfTheLoad() {
        put("a", 10, 10.1);
        get("a", null, 28.5);
        get("a", "a", 28.9);
        assertThat(audit.convergenceSeconds()).isNull();
    }

    @Test
    void theReadsOfAnOmittedClientDoNotHideAnOutage() {
        audit.omitFromThroughput(1);
        for (int tenths = 60; tenths < 290; tenths++) {
            double at = tenths / 10.0;
            if (at < 9 || at >= 13) {
                get("a", null, at);
            } else {
                audit.observe(nanos(at), 1, new ClientEvent.Invoked(nextId, new Get("a")));
                audit.observe(nanos(at + 0.01), 1, new ClientEvent.Succeeded(nextId++, new Outcome(true, null)));
            }
        }
        assertThat(audit.recoverySeconds()).isBetween(3.9, 4.2);
    }

    @Test
    void theReadsOfAnOmittedClientCountOnlyTowardsForgery() {
        audit.omitFromThroughput(0);
        get("a", null, 10);
        get("a", "forged", 11);
        audit.observe(nanos(12), 1, new ClientEvent.Invoked(nextId++, new Put("a", Value.of("a"))));
        assertThat(audit.servedShare()).isZero();
        assertThat(audit.forgedShare()).isEqualTo(1 / 2.0);
    }

    private void put(String key, double from, double to) {
        succeed(new Put(key, Value.of(key)), Outcome.DONE, from, to);
    }

    private void get(String key, String result, double at) {
        succeed(new Get(key), new Outcome(true, result == null ? null : Value.of(result)), at, at + 0.01);
    }

    private void succeed(KeyValueOperation operation, Outcome outcome, double from, double to) {
        audit.observe(nanos(from), 0, new ClientEvent.Invoked(nextId, operation));
        audit.observe(nanos(to), 0, new ClientEvent.Succeeded(nextId++, outcome));
    }

    private static long nanos(double seconds) {
        return Math.round(seconds * 1e9);
    }
}
