package dev.lockstep.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.junit.jupiter.api.Test;

/** Replicas that share what they execute cannot be told from those that compute for themselves. */
class SharedExecutionTest {

    private static final int SESSIONS = 3;
    private static final int TICKS = 4;

    private final CountingStore store = new CountingStore();
    private final SharedExecution shared = new SharedExecution(() -> store, SESSIONS, TICKS, null);

    @Tag("full")
    @Property(tries = 60, seed = "1")
    void eachReplicaHasTheResultsAndStatesThatItWouldComputeAlone(@ForAll long seed) {
        Random random = new Random(seed);
        SharedExecution execution = new SharedExecution(KeyValueStore::new, SESSIONS, TICKS, null);
        List<Command> log = new ArrayList<>();
        long[] sessions = new long[4];
        Pair[] replicas = new Pair[4];
        for (int i = 0; i < 20_000; i++) {
            int which = random.nextInt(replicas.length);
            if (replicas[which] == null || random.nextInt(5_000) == 0) {
                replicas[which] = new Pair(execution);
            }
            if (replicas[which].applied == log.size()) {
                log.add(command(random, log.size(), sessions));
            }
            replicas[which].does(random, log, replicas[random.nextInt(replicas.length)]);
        }
    }

    @Test
    void anEntryIsExecutedOnceForAllReplicas() {
        List<ReplicatedMachine> replicas = replicas(5);
        replicas.forEach(replica -> replica.apply(1, new Command.OpenSession(7, 0, Command.OpenSession.NONE)));
        replicas.forEach(replica -> replica.apply(2, put(1, "a")));

        assertThat(store.executed).isEqualTo(1);
    }

    @Test
    void aReplicaWhoseLogDiffersGoesOnAlone() {
        List<ReplicatedMachine> replicas = replicas(2);
        replicas.forEach(replica -> replica.apply(1, new Command.OpenSession(7, 0, Command.OpenSession.NONE)));

        replicas.get(0).apply(2, put(1, "a"));
        replicas.get(1).apply(2, put(1, "b"));

        assertThat(replicas.get(0).stateHash()).isNotEqualTo(replicas.get(1).stateHash());
    }

    private List<ReplicatedMachine> replicas(int count) {
        return Collections.nCopies(count, shared).stream()
                .map(ReplicatedMachine::new)
                .toList();
    }

    private static Command command(Random random, int before, long[] sessions) {
        int client = random.nextInt(sessions.length);
        return switch (random.nextInt(60)) {
            case 0 -> {
                sessions[client] = before + 1L;
                yield new Command.OpenSession(client, random.nextInt(3), Command.OpenSession.NONE);
            }
            case 1 -> new Command.Tick();
            case 2 -> Command.NoOp.INSTANCE;
            default -> {
                long sequence = 1L + random.nextInt(3) + before / 1_000;
                Operation operation =
                        new KeyValueOperation.Append("key" + random.nextInt(40), Value.of("" + random.nextInt(9)));
                yield new Command.Execute(client, sessions[client], sequence, Math.max(1, sequence - 2), operation);
            }
        };
    }

    private static Command put(long sequence, String value) {
        return new Command.Execute(7, 1, sequence, 1, new KeyValueOperation.Put("key", Value.of(value)));
    }

    /** A machine that shares, and one that does the same alone. */
    private static final class Pair {

        private final ReplicatedMachine sharing;
        private final ReplicatedMachine alone = new ReplicatedMachine(new KeyValueStore(), SESSIONS, TICKS);
        private int applied;

        Pair(SharedExecution execution) {
            sharing = new ReplicatedMachine(execution);
        }

        void does(Random random, List<Command> log, Pair other) {
            int last = Math.min(log.size(), applied + 1 + random.nextInt(20));
            for (; applied < last; applied++) {
                assertThat(sharing.apply(applied + 1, log.get(applied)))
                        .isEqualTo(alone.apply(applied + 1, log.get(applied)));
                assertThat(sharing.stateHash()).isEqualTo(alone.stateHash());
            }
            if (random.nextInt(300) == 0) {
                Operation get = new KeyValueOperation.Get("key" + random.nextInt(40));
                assertThat(sharing.read(get)).isEqualTo(alone.read(get));
                assertThat(sharing.openSessions()).isEqualTo(alone.openSessions());
            }
            if (random.nextInt(100) == 0) {
                ReplicatedState state = sharing.snapshot();
                assertThat(state.sizeBytes()).isEqualTo(alone.snapshot().sizeBytes());
                if (other != null && other.applied < applied) {
                    other.sharing.restore(state);
                    other.alone.restore(alone.snapshot());
                    other.applied = applied;
                }
            }
        }
    }

    /** Counts what it carries out. */
    private static final class CountingStore implements StateMachine {

        private final KeyValueStore store = new KeyValueStore();
        private int executed;

        @Override
        public Outcome apply(Operation operation) {
            executed++;
            return store.apply(operation);
        }

        @Override
        public MachineState snapshot() {
            return store.snapshot();
        }

        @Override
        public void restore(MachineState state) {
            store.restore(state);
        }

        @Override
        public long stateHash() {
            return store.stateHash();
        }
    }
}
