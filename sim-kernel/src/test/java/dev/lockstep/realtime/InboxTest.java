package dev.lockstep.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.node.NodeContext;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InboxTest {

    private static final int SELF = 0;

    @Test
    void aFullInboxLosesWhatComes() {
        assertThat(sendersLeft(FullInbox.DROP_NEWEST)).containsExactly(SELF, NodeContext.ENVIRONMENT, 1, 2);
    }

    @Test
    void orTheOldestMessageOfAnotherNodeButNeverItsOwn() {
        assertThat(sendersLeft(FullInbox.DROP_OLDEST)).containsExactly(SELF, NodeContext.ENVIRONMENT, 3, 4);
    }

    private static List<Integer> sendersLeft(FullInbox policy) {
        Inbox inbox = new Inbox(SELF, 4, policy);
        inbox.add(from(SELF));
        inbox.add(from(NodeContext.ENVIRONMENT));
        assertThat(Stream.of(1, 2, 3, 4).map(sender -> inbox.offer(from(sender)) == Inbox.Admission.ACCEPTED))
                .containsExactly(true, true, false, false);
        List<Integer> senders = new ArrayList<>();
        while (inbox.takeAfter(new ArrayDeque<>()) instanceof InboxItem.Envelope letter) {
            senders.add(letter.from());
        }
        return senders;
    }

    @Test
    void aFullWindowRejectsMessagesUntilOneIsRead() {
        Inbox inbox = new Inbox(SELF, Integer.MAX_VALUE, FullInbox.DROP_OLDEST);
        InboxItem.Envelope large = new InboxItem.Envelope(1, () -> 0, 0, 2 * Inbox.WINDOW_BYTES);

        assertThat(inbox.offer(large)).isEqualTo(Inbox.Admission.ACCEPTED);
        assertThat(inbox.offer(large)).isEqualTo(Inbox.Admission.FULL_WINDOW);
        inbox.takeAfter(new ArrayDeque<>());
        assertThat(inbox.offer(large)).isEqualTo(Inbox.Admission.ACCEPTED);
    }

    private static InboxItem.Envelope from(int sender) {
        return new InboxItem.Envelope(sender, () -> 0, 0);
    }
}
