package dev.lockstep.story;

import dev.lockstep.host.DropReason;
import dev.lockstep.node.Message;
import dev.lockstep.trace.Dispatch;
import dev.lockstep.trace.DispatchListener;
import java.util.function.Consumer;

/** Forwards all callbacks to a recorder, and also passes each dispatched event to a second consumer. */
final class ForwardingRecorder implements DispatchListener {

    private final EventRecorder recorder;
    private final Consumer<Dispatch> follower;

    ForwardingRecorder(EventRecorder recorder, Consumer<Dispatch> follower) {
        this.recorder = recorder;
        this.follower = follower;
    }

    @Override
    public void dispatched(Dispatch dispatch) {
        recorder.dispatched(dispatch);
        follower.accept(dispatch);
    }

    @Override
    public void lost(long sentNanos, int from, int to, Message message, DropReason reason, long cause) {
        recorder.lost(sentNanos, from, to, message, reason, cause);
    }

    @Override
    public void arrived(long timeNanos, int from, int to, Message message) {
        recorder.arrived(timeNanos, from, to, message);
    }

    @Override
    public void held(long sentNanos, int from, int to, Message message) {
        recorder.held(sentNanos, from, to, message);
    }

    @Override
    public void sent(long sentNanos, long arrivesNanos, int from, int to, Message message, long cause) {
        recorder.sent(sentNanos, arrivesNanos, from, to, message, cause);
    }
}
