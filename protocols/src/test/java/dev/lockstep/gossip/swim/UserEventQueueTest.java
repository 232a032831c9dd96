package dev.lockstep.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserEventQueueTest {

    private record Queued(UserEvent event, int transmissions) {}

    private final TreeSet<Queued> model = new TreeSet<>(
            Comparator.comparingInt(Queued::transmissions).thenComparingLong(queued -> -queued.event.item()));

    @ParameterizedTest
    @CsvSource({"1, 200", "7, 400", "100, 400", "100, 3000"})
    void sendsTheSameEventsAsASortedSet(int capacity, int packetBytes) {
        SplittableRandom random = new SplittableRandom(1);
        UserEventQueue queue = new UserEventQueue(capacity);
        for (int step = 0; step < 3_000; step++) {
            if (random.nextBoolean()) {
                UserEvent event = new UserEvent(step, 0, random.nextInt(50));
                queue.add(event);
                model.add(new Queued(event, 0));
                if (model.size() > capacity) {
                    model.pollLast();
                }
            } else {
                int freeBytes = random.nextInt(packetBytes);
                int limit = random.nextInt(3, 9);
                assertThat(queue.transmit(freeBytes, limit)).isEqualTo(transmitInModel(freeBytes, limit));
            }
            assertThat(queue.isEmpty()).isEqualTo(model.isEmpty());
        }
    }

    private UserEvent[] transmitInModel(int freeBytes, int limit) {
        List<Queued> taken = new ArrayList<>();
        int left = freeBytes;
        while (!model.isEmpty() && model.first().event.wireBytes() <= left) {
            left -= model.first().event.wireBytes();
            taken.add(model.pollFirst());
        }
        taken.stream()
                .map(sent -> new Queued(sent.event, sent.transmissions + 1))
                .filter(sent -> sent.transmissions < limit)
                .forEach(model::add);
        return taken.stream().map(Queued::event).toArray(UserEvent[]::new);
    }
}
