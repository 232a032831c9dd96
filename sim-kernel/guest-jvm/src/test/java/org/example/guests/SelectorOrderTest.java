package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.threads.GuestProgram;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.List;
import org.junit.jupiter.api.Test;

class SelectorOrderTest {
    static final class Selects extends Script {
        @Override
        void run() throws Exception {
            Selector selector = Selector.open();
            for (int i = 0; i < 8; i++) {
                DatagramChannel.open().configureBlocking(false).register(selector, SelectionKey.OP_WRITE, i);
            }
            selector.selectNow();
            say(selector.keys().stream().map(SelectionKey::attachment).toList());
            say(selector.selectedKeys().stream().map(SelectionKey::attachment).toList());
        }
    }

    @Test
    void theOrderOfKeysFollowsFromTheSeed() {
        GuestProgram program = GuestProgram.of(Selects.class);
        List<String> orders = Stage.run(1, program).said;

        assertThat(Stage.run(1, program).said).hasSize(2).isEqualTo(orders);
        assertThat(Stage.run(2, program).said).doesNotContainAnyElementsOf(orders);
    }
}
