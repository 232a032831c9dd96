package dev.lockstep.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.protocol.ClientEvent.Invoked;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.KeyValueOperation.Append;
import dev.lockstep.protocol.KeyValueOperation.CompareAndSet;
import dev.lockstep.protocol.KeyValueOperation.Delete;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.KeyValueOperation.Put;
import dev.lockstep.protocol.Value;
import dev.lockstep.replication.ClientMessage.Request;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Log entries, and the violations about them, are shown as commands. */
class ConflictTextTest {

    private static final int CLIENT = 3;
    private static final Value A = new Value("a", 20);

    private final SameEntriesEverywhere invariant = new SameEntriesEverywhere();
    private final ReplicaState first = replica(0);
    private final ReplicaState second = replica(1);
    private final byte[] put = invoke(7, new Put("k", A));
    private final byte[] get = invoke(8, new Get("k"));

    private ReplicaState replica(int node) {
        return new ReplicaState(new KeyValueStateMachine(), event -> invariant.observe(0, node, event));
    }

    private byte[] invoke(long id, KeyValueOperation operation) {
        invariant.observe(0, CLIENT, new Invoked(id, operation));
        return first.command(CLIENT, new Request(id, 1, 0, operation));
    }

    private static void violates(Runnable step, String detail, long index, Long... operations) {
        assertThatThrownBy(step::run).isInstanceOfSatisfying(InvariantViolation.class, violation -> {
            assertThat(violation.detail()).isEqualTo(detail);
            assertThat(violation.facts().nodes()).containsExactly(1, 0);
            assertThat(violation.facts().indexes()).containsExactly(index);
            assertThat(violation.facts().operations()).containsExactly(operations);
        });
    }

    @Test
    void aWriteConflictsWithANoOp() {
        first.apply(1, put);
        violates(
                () -> second.applyNoOp(1),
                "node 1 applied no-op at index 1, where node 0 had applied put k \"a\" (operation 7 of client 3)",
                1,
                7L);
    }

    @Test
    void aReadConflictsWithARetry() {
        first.apply(1, put);
        first.apply(2, put);
        second.apply(1, put);
        violates(
                () -> second.apply(2, get),
                "node 1 applied get k (operation 8 of client 3) at index 2, where node 0 had applied"
                        + " a deduplicated retry of put k \"a\" (operation 7 of client 3)",
                2,
                8L,
                7L);
    }

    @Test
    void aSkippedEntryIsNamed() {
        first.apply(1, get);
        violates(
                () -> second.apply(2, put),
                "node 1 skipped index 1, where node 0 applied get k (operation 8 of client 3)",
                1,
                8L);
    }

    @Test
    void everyKindOfOperationIsDecoded() {
        assertThat(CommandText.decode(put)).contains("put k \"a\" (operation 7 of client 3)");
        assertThat(CommandText.decode(get)).contains("get k (operation 8 of client 3)");
        assertThat(CommandText.decode(invoke(0, new Delete("k")))).contains("delete k (operation 0 of client 3)");
        assertThat(CommandText.decode(invoke(1, new Append("k", A))))
                .contains("append k \"a\" (operation 1 of client 3)");
        assertThat(CommandText.decode(invoke(2, new CompareAndSet("k", null, A))))
                .contains("compare-and-set k nothing to \"a\" (operation 2 of client 3)");
        assertThat(CommandText.operationId(get)).hasValue(8);
    }

    @Test
    void aCustomEncodingStillHasItsOrigin() {
        byte[] entry = new Bytes()
                .putInt(0)
                .putString("SET k a")
                .putInt(CLIENT)
                .putLong(5)
                .putLong(0)
                .toArray();
        assertThat(CommandText.decode(entry)).contains("a write (operation 5 of client 3)");
    }

    @Test
    void otherBytesAreNotDecodedAndNeverThrow() {
        for (int i = 0; i < put.length; i++) {
            assertThat(CommandText.decode(Arrays.copyOf(put, i))).isEmpty();
            assertThat(CommandText.operationId(new byte[i])).isEmpty();
            for (byte wrong : new byte[] {-1, Byte.MIN_VALUE, Byte.MAX_VALUE}) {
                byte[] corrupted = put.clone();
                corrupted[i] = wrong;
                assertThat(CommandText.decode(corrupted).isPresent())
                        .isEqualTo(CommandText.operationId(corrupted).isPresent());
            }
        }
    }
}
