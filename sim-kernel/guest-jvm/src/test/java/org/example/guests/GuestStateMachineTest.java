package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import dev.lockstep.replication.ClientMessage;
import dev.lockstep.replication.ReplicaEvent;
import dev.lockstep.replication.ReplicaState;
import dev.lockstep.replication.StateMachine;
import dev.lockstep.testing.RecordingContext;
import dev.lockstep.threads.GuestProgram;
import dev.lockstep.threads.GuestServices;
import dev.lockstep.threads.ThreadedGuest;
import org.junit.jupiter.api.Test;

class GuestStateMachineTest {

    /** Counts writes in a static field, under a lock. */
    public static final class Counter implements StateMachine {
        private static byte count = 10;

        @Override
        public synchronized byte[] apply(byte[] command) {
            count++;
            return snapshot();
        }

        @Override
        public byte[] query(byte[] query) {
            return snapshot();
        }

        @Override
        public synchronized byte[] snapshot() {
            return new byte[] {count};
        }

        @Override
        public synchronized void restore(byte[] snapshot) {
            count = snapshot[0];
        }

        @Override
        public byte[] encode(KeyValueOperation operation) {
            return new byte[0];
        }

        @Override
        public Outcome decode(KeyValueOperation operation, byte[] result) {
            return new Outcome(true, Value.of(Byte.toString(result[0])));
        }
    }

    /** Applies a request at once. */
    public static final class Server implements ThreadedGuest {
        private GuestServices services;
        private ReplicaState state;

        @Override
        public void start(GuestServices services) {
            this.services = services;
            state = ReplicaState.of(Counter.class.getName(), getClass().getClassLoader(), services::emit);
        }

        @Override
        public void receive(int from, Message message) {
            ClientMessage.Request request = (ClientMessage.Request) message;
            services.send(from, state.reply(request, state.apply(1, state.command(from, request))));
        }
    }

    @Test
    void aNamedStateMachineIsRewrittenSoThatEachNodeHasItsOwnStatics() {
        for (int id = 0; id < 2; id++) {
            RecordingContext context = new RecordingContext(id);
            Node node = GuestProgram.of(Server.class).node();
            node.start(context);
            node.receive(context, 5, new ClientMessage.Request(0, 1, 0, new KeyValueOperation.Delete("k")));
            context.exit();

            assertThat(context.sentTo(5))
                    .containsExactly(new ClientMessage.Answer(0, new Outcome(true, Value.of("11"))));
            assertThat(context.emitted(ReplicaEvent.Applied.class)).hasSize(1);
        }
    }
}
