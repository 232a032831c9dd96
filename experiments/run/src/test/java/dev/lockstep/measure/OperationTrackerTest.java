package dev.lockstep.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation;
import org.junit.jupiter.api.Test;

class OperationTrackerTest {

    /** Nodes 6 and 7 are the clients of groups 0 and 1. */
    private final OperationTracker tracker = new OperationTracker(6, 2, 0, null);

    private final ClientEvent.Invoked invoked = new ClientEvent.Invoked(4, new KeyValueOperation.Get("k"));
    private final ClientEvent failed = new ClientEvent.Failed(4, "rejected");

    @Test
    void checksFindTheSameOperationAtItsInvocationAndItsCompletion() {
        tracker.invoked(10, 6, invoked);
        TrackedOperation operation = tracker.lookup(0).follow(10, 6, invoked);
        tracker.completed(20, 6, failed);

        assertThat(operation.startNanos).isEqualTo(10);
        assertThat(tracker.lookup(0).follow(20, 6, failed)).isSameAs(operation);
    }

    @Test
    void aCheckDoesNotSeeTheOperationOfAnotherGroup() {
        tracker.invoked(10, 6, invoked);
        tracker.completed(20, 7, failed);

        assertThat(tracker.lookup(1).follow(20, 7, failed)).isNull();
    }

    @Test
    void aCheckThatLagsFailsInsteadOfReadingAnotherOperation() {
        tracker.invoked(10, 6, invoked);
        tracker.invoked(11, 6, new ClientEvent.Invoked(6, invoked.operation()));

        assertThatThrownBy(() -> tracker.lookup(0).follow(10, 6, invoked)).isInstanceOf(IllegalStateException.class);
    }
}
