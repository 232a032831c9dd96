package dev.lockstep.gossip;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.gossip.rumor.RumorEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import org.junit.jupiter.api.Test;

class DeliversWhatWasPublishedTest {
    private final DeliversWhatWasPublished check = new DeliversWhatWasPublished();

    @Test
    void onlySeededAndPublishedItemsMayBeDelivered() {
        check.seed(-1);
        check.observe(0, 0, new RumorEvent.Delivered(-1, 0));
        check.observe(0, 3, new ClientEvent.Invoked(0, new KeyValueOperation.Delete("a")));
        check.observe(0, 0, new RumorEvent.Delivered(0, 0));
        check.observe(0, 3, new ClientEvent.Succeeded(0, Outcome.DONE));

        assertThatThrownBy(() -> check.observe(0, 0, new RumorEvent.Delivered(64, 0)))
                .hasMessageContaining("which no client published");
    }

    @Test
    void anAcknowledgedItemMustHaveBeenDelivered() {
        check.observe(0, 3, new ClientEvent.Invoked(0, new KeyValueOperation.Delete("a")));

        assertThatThrownBy(() -> check.observe(0, 3, new ClientEvent.Succeeded(0, Outcome.DONE)))
                .hasMessageContaining("no node delivered it");
    }
}
