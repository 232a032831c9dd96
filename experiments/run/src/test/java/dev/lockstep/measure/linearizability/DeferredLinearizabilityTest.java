package dev.lockstep.measure.linearizability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExecutedRequests;
import dev.lockstep.protocol.ExecutionOrder;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import java.nio.file.Path;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeferredLinearizabilityTest {

    private static final int CLIENT = 3;
    private static final int CONCURRENT = 40;

    private record Applied(long id, Operation write) implements ProtocolEvent {}

    private static final class Order implements ExecutionOrder {
        private final ExecutedRequests requests = new ExecutedRequests();

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            if (event instanceof Applied applied) {
                requests.executed(CLIENT, applied.id(), 0, applied.write());
                requests.answered(applied.id(), CLIENT, applied.id(), 0);
            }
        }

        @Override
        public void tell(Listener listener) {
            requests.tell(listener);
        }

        @Override
        public boolean isIncremental() {
            return true;
        }

        @Override
        public void retainOnly(LongPredicate isNeeded) {
            requests.retainOnly(isNeeded);
        }
    }

    private final Order order = new Order();
    private DeferredLinearizability check = new DeferredLinearizability(
            new Cluster(3, 1),
            HistoryFile.ifSpaceFor(0).orElseThrow(),
            writes -> (time, node, event) -> {
                if (event instanceof Applied applied) {
                    writes.accept(applied.write());
                }
            },
            order);
    private long nanos;
    private long nextId;

    @Test
    void anEarlyStaleReadIsFound() {
        rounds(2);
        read(0);
        rounds(50);
        assertViolation();
    }

    @Test
    void aLateStaleReadIsFound() {
        rounds(110);
        read(0);
        assertViolation();
    }

    @Test
    @Tag("full")
    void aStaleReadIsFoundAfterSeveralBatches() {
        rounds(7_000);
        read(0);
        assertViolation();
    }

    @Test
    void aCorrectHistoryPassesAlthoughItsProofFails() {
        passesWithReorderedDeletesAfter(110);
    }

    @Test
    @Tag("full")
    void aCorrectHistoryPassesAlthoughItsProofFailsAfterSeveralBatches() {
        passesWithReorderedDeletesAfter(7_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPlugInsOrderLeavesTheHeapAndStillDecides(boolean isStale) {
        decidesWithoutProofAfter(220, isStale);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("full")
    void aPlugInsOrderDecidesAfterSeveralBatches(boolean isStale) {
        decidesWithoutProofAfter(7_000, isStale);
    }

    private void decidesWithoutProofAfter(int count, boolean isStale) {
        check = new DeferredLinearizability(
                new Cluster(3, 1), HistoryFile.ifSpaceFor(0).orElseThrow(), null, order);
        rounds(count);
        assertThat(order.requests.size()).isLessThan(4_200);
        if (isStale) {
            read(0);
            assertViolation();
        } else {
            passesWithReorderedDeletesAfter(0);
        }
    }

    @Test
    void aStaleReadIsFoundIfTheFileCannotBeWritten(@TempDir Path directory) {
        HistoryFile file = new HistoryFile(directory.resolve("missing"));
        check = new DeferredLinearizability(new Cluster(3, 1), file, null, order);
        rounds(50);
        read(0);
        assertThat(file.lacksSpace()).isTrue();
        assertViolation();
    }

    private void passesWithReorderedDeletesAfter(int count) {
        rounds(count);
        long first = nextId;
        for (int i = 0; i < 2; i++) {
            emit(new ClientEvent.Invoked(nextId++, new KeyValueOperation.Delete("other")));
        }
        for (long id = first + 1; id >= first; id--) {
            emit(new Applied(id, new KeyValueOperation.Delete("other")));
            emit(new ClientEvent.Succeeded(id, Outcome.DONE));
        }
        rounds(2);
        check.finish(nanos);
        assertThat(check.undecided()).isEmpty();
        assertThat(check.examined().count()).isEqualTo(nextId);
    }

    /** Executes copies of concurrent writes in reverse, which is the last order that a search would try. */
    private void rounds(int count) {
        for (int round = 0; round < count; round++) {
            long first = nextId;
            nextId += CONCURRENT;
            for (long id = first; id < nextId; id++) {
                emit(new ClientEvent.Invoked(id, put(id)));
            }
            for (long id = nextId - 1; id >= first; id--) {
                emit(new Applied(id, put(id)));
            }
            for (long id = first; id < nextId; id++) {
                emit(new ClientEvent.Succeeded(id, Outcome.DONE));
            }
            read(first);
        }
    }

    private static Operation put(long id) {
        return new KeyValueOperation.Put("k", Value.of("v" + id));
    }

    private void read(long write) {
        emit(new ClientEvent.Invoked(nextId, new KeyValueOperation.Get("k")));
        emit(new ClientEvent.Succeeded(nextId++, new Outcome(true, Value.of("v" + write))));
    }

    private void emit(ProtocolEvent event) {
        check.observe(++nanos, CLIENT, event);
    }

    private void assertViolation() {
        assertThatThrownBy(() -> check.finish(nanos)).isInstanceOf(InvariantViolation.class);
    }
}
