package org.example.loops;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Timer;

/** Repeats an effect when it starts. It is outside the simulator's packages, whose frames a violation omits. */
public final class Looping implements Node {

    /** What the loop does. */
    public enum Effect {
        SEND,
        SEND_TO_SELF,
        TIMER,
        EMIT,
        PUT,
        APPEND,
        SYNC,
        FORCE,
        /** Sends until that throws, and then returns normally. */
        SWALLOWED
    }

    private enum Timers implements Timer {
        DUE
    }

    private record Note(int sizeBytes) implements Message, ProtocolEvent {
        @Override
        public long contentHash() {
            return sizeBytes;
        }
    }

    private static final Note NOTE = new Note(4);

    private final Effect effect;
    private long left;

    public Looping(Effect effect, long times) {
        this.effect = effect;
        this.left = times;
    }

    public boolean isDone() {
        return left == 0;
    }

    @Override
    public void start(NodeContext context) {
        for (; left > 0; left--) {
            perform(context);
        }
    }

    private void perform(NodeContext context) {
        switch (effect) {
            case SEND -> context.send(1, NOTE);
            case SEND_TO_SELF -> context.send(context.id(), NOTE);
            case TIMER -> context.setTimer(Timers.DUE, 1_000);
            case EMIT -> context.emit(NOTE);
            case PUT -> context.storage().put("cell", NOTE, 4);
            case APPEND -> context.storage().append(NOTE, 4);
            case SYNC -> context.storage().sync(NOTE);
            case FORCE -> context.storage().force();
            case SWALLOWED -> {
                try {
                    context.send(1, NOTE);
                } catch (Throwable swallowed) {
                    left = 1;
                }
            }
        }
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {}

    @Override
    public void timeout(NodeContext context, Timer timer) {}

    /** Fills its log, and then has many effects while it handles a large message. */
    public static final class Recovering implements Node {

        private final int records;
        private final int messageBytes;
        private final Looping loop;

        public Recovering(int records, int messageBytes, long effects) {
            this.records = records;
            this.messageBytes = messageBytes;
            this.loop = new Looping(Effect.TIMER, effects);
        }

        public boolean isDone() {
            return loop.isDone();
        }

        @Override
        public void start(NodeContext context) {
            new Looping(Effect.APPEND, records).start(context);
            context.send(context.id(), new Note(messageBytes));
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            loop.start(context);
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }
}
