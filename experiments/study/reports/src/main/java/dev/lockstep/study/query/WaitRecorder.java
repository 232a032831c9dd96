package dev.lockstep.study.query;

import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;

/** Records the waits of one run for {@link RequestRows}: those of its requests, or of its nodes for items. */
@Internal
public abstract sealed class WaitRecorder implements RunRecorder permits RequestRecorder, DeliveryRecorder {
    /** Returns the waits of a run that has ended. */
    abstract RequestRecorder.Requests requests();

    /** Returns whether the waits are those of the whole run, because its window is empty. */
    abstract boolean lacksWindow();

    @Override
    public boolean needsMessages() {
        return false;
    }

    @Override
    public void sent(long timeNanos, int node, int to, Message message) {}
}
