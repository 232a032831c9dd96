package dev.lockstep.measure.linearizability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.KeyValueOperation.Put;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class StaleReadsTest {

    private final StaleReads measure = new StaleReads(InitialRecords.NONE);
    private long nextId;

    @Test
    void stalenessCountsFromTheAcknowledgementOfTheFirstMissedWrite() {
        put("a", 0, 10);
        put("b", 20, 30);
        put("c", 40, 50);
        get("a", 130, 131);
        get("c", 132, 133);
        assertThat(metrics().get(StaleReads.SHARE)).isEqualTo(0.5);
        assertThat(metrics().get(StaleReads.P50)).isCloseTo(100, within(0.1));
    }

    @Test
    void readingNothingAfterAnAcknowledgedWriteIsStale() {
        put("a", 0, 10);
        get(null, 15, 16);
        assertThat(metrics().get(StaleReads.P99)).isCloseTo(5, within(0.1));
    }

    @Test
    void eitherOfTwoConcurrentWritesMayWin() {
        long first = invoke(new Put("k", Value.of("a")), 0);
        put("b", 1, 2);
        end(new ClientEvent.Succeeded(first, Outcome.DONE), 3);
        get("a", 10, 11);
        get("b", 12, 13);
        assertThat(metrics()).containsOnly(Map.entry(StaleReads.SHARE, 0.0));
    }

    @Test
    void aReadThatOverlapsAWriteMayMissIt() {
        put("a", 0, 1);
        long read = invoke(new Get("k"), 2);
        put("b", 3, 4);
        end(new ClientEvent.Succeeded(read, new Outcome(true, Value.of("a"))), 5);
        assertThat(metrics().get(StaleReads.SHARE)).isZero();
    }

    @Test
    void anAbandonedWriteMayTakeEffectLateButAFailedOneMayNot() {
        end(new ClientEvent.Abandoned(invoke(new Put("k", Value.of("late")), 0), "timeout"), 1);
        end(new ClientEvent.Failed(invoke(new Put("k", Value.of("never")), 2), "rejected"), 3);
        put("b", 4, 5);
        get("late", 6, 7);
        assertThat(metrics().get(StaleReads.SHARE)).isZero();
        get("never", 8, 9);
        assertThat(metrics().get(StaleReads.SHARE)).isEqualTo(0.5);
    }

    @Test
    void aDeleteMakesNothingCurrentAgain() {
        put("a", 0, 1);
        end(new ClientEvent.Succeeded(invoke(new KeyValueOperation.Delete("k"), 2), Outcome.DONE), 3);
        get(null, 4, 5);
        get("a", 6, 7);
        assertThat(metrics().get(StaleReads.SHARE)).isEqualTo(0.5);
    }

    @Test
    void missingAPreloadedRecordIsStaleAndReadingItIsNot() {
        InitialRecords records = InitialRecords.of(1, 10);
        StaleReads preloaded = new StaleReads(records);
        preloaded.observe(5, 0, new ClientEvent.Invoked(0, new Get("k0")));
        preloaded.observe(6, 0, new ClientEvent.Succeeded(0, new Outcome(true, records.value(0))));
        assertThat(preloaded.staleness().count()).isZero();
        preloaded.observe(7, 0, new ClientEvent.Invoked(1, new Get("k0")));
        preloaded.observe(8, 0, new ClientEvent.Succeeded(1, Outcome.DONE));
        assertThat(preloaded.staleness().count()).isOne();
    }

    @Test
    void aForgottenValueIsStillStale() {
        put("a", 0, 1);
        put("b", 2, 3);
        put("c", 600_000, 600_001);
        get("a", 600_003, 600_004);
        assertThat(metrics().get(StaleReads.P50)).isCloseTo(600_000, withinPercentage(0.1));
    }

    @Test
    void withoutAnExaminedReadTheMetricsAreAbsent() {
        end(new ClientEvent.Succeeded(invoke(new KeyValueOperation.Append("k", Value.of("a")), 0), Outcome.DONE), 1);
        get(null, 2, 3);
        assertThat(metrics()).isEmpty();
    }

    @Test
    void agreesWithTheDefinitionWhileWritesOfFewValuesOverlap() {
        Random random = new Random(1);
        List<Write> writes = new ArrayList<>();
        List<Write> pending = new ArrayList<>();
        for (String key : List.of("k", "l")) {
            writes.add(new Write(-1, key, null, -2));
            writes.getLast().acknowledgedMillis = -1;
        }
        Histogram expected = new Histogram(3);
        for (int step = 0; step < 5_000; step++) {
            long millis = step / 2;
            String key = random.nextBoolean() ? "k" : "l";
            if (random.nextBoolean()) {
                Write source = writes.get(random.nextInt(writes.size()));
                if (source.acknowledgedMillis != Long.MAX_VALUE) {
                    long read = invoke(new Get(source.key), millis);
                    end(new ClientEvent.Succeeded(read, new Outcome(true, source.value)), millis);
                    long sinceMillis = writes.stream()
                            .filter(write -> write.key.equals(source.key) && Objects.equals(write.value, source.value))
                            .mapToLong(write -> write.supersededMillis)
                            .max()
                            .orElseThrow();
                    if (sinceMillis < millis) {
                        expected.recordValue((millis - sinceMillis) * 1_000_000);
                    }
                }
            } else if (random.nextInt(6) >= pending.size()) {
                Value value = random.nextInt(10) == 0 ? null : Value.of("v" + random.nextInt(8));
                long id = invoke(value == null ? new KeyValueOperation.Delete(key) : new Put(key, value), millis);
                pending.add(new Write(id, key, value, millis));
                writes.add(pending.getLast());
            } else {
                complete(pending.remove(random.nextInt(pending.size())), random.nextInt(5) > 0, writes, millis);
            }
        }
        assertThat(expected.getTotalCount()).isGreaterThan(500);
        assertThat(measure.staleness()).isEqualTo(LatencyHistogram.of(expected));
    }

    private static final class Write {
        final long id;
        final String key;
        final Value value;
        final long invokedMillis;
        long acknowledgedMillis = Long.MAX_VALUE;
        long supersededMillis = Long.MAX_VALUE;

        Write(long id, String key, Value value, long invokedMillis) {
            this.id = id;
            this.key = key;
            this.value = value;
            this.invokedMillis = invokedMillis;
        }
    }

    private void complete(Write write, boolean succeeds, List<Write> writes, long millis) {
        if (!succeeds) {
            end(new ClientEvent.Failed(write.id, "rejected"), millis);
            writes.remove(write);
            return;
        }
        end(new ClientEvent.Succeeded(write.id, Outcome.DONE), millis);
        write.acknowledgedMillis = millis;
        for (Write earlier : writes) {
            if (earlier.key.equals(write.key) && earlier.acknowledgedMillis < write.invokedMillis) {
                earlier.supersededMillis = Math.min(earlier.supersededMillis, millis);
            }
        }
    }

    private void put(String value, long fromMillis, long toMillis) {
        end(new ClientEvent.Succeeded(invoke(new Put("k", Value.of(value)), fromMillis), Outcome.DONE), toMillis);
    }

    private void get(String value, long fromMillis, long toMillis) {
        Outcome outcome = new Outcome(true, value == null ? null : Value.of(value));
        end(new ClientEvent.Succeeded(invoke(new Get("k"), fromMillis), outcome), toMillis);
    }

    private long invoke(KeyValueOperation operation, long millis) {
        end(new ClientEvent.Invoked(nextId, operation), millis);
        return nextId++;
    }

    private void end(ClientEvent event, long millis) {
        measure.observe(millis * 1_000_000, 0, event);
    }

    private Map<String, Double> metrics() {
        Map<String, Double> metrics = new TreeMap<>();
        measure.report(0, (name, value) -> metrics.put(name, value.doubleValue()));
        return metrics;
    }
}
