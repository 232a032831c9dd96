package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ClientEvent.Invoked;
import dev.lockstep.protocol.KeyValueOperation.Get;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentInvocationsTest {

    private final RecentInvocations invocations = new RecentInvocations();
    private final Get read = new Get("k");

    @Test
    void equalOperationsAreNeverConfused() {
        invocations.add(3, new Invoked(0, read));
        assertThat(invocations.describe(3, new Get("k")).operations()).containsExactly(0L);

        invocations.add(3, new Invoked(1, new Get("k")));
        assertThat(invocations.describe(3, read).operations()).containsExactly(0L);
        assertThat(invocations.describe(3, new Get("k"))).isEqualTo(EntryDescription.of("get k (from client 3)"));
    }

    @Test
    void anEvictedOperationIsNotMistakenForALaterOne() {
        invocations.add(3, new Invoked(0, read));
        for (int id = 1; id <= RecentInvocations.CAPACITY; id++) {
            invocations.add(3, new Invoked(id, new Get(id == 1 ? "k" : "other")));
        }

        assertThat(invocations.describe(3, read).operations()).isEmpty();
        assertThat(invocations.describe(0)).isEqualTo(new EntryDescription("operation 0", List.of(0L)));
        assertThat(invocations.describe(1).text()).isEqualTo("get k (operation 1 of client 3)");
    }
}
