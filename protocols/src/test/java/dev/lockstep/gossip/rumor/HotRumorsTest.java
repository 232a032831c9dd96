package dev.lockstep.gossip.rumor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testing.RecordingContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class HotRumorsTest {

    private final RecordingContext context = new RecordingContext(0);
    private final HotRumors known = new HotRumors();

    private void endCycleAfter(int seconds) {
        context.advance(Duration.ofSeconds(seconds));
        known.forgetOldRumors(context, Duration.ofMinutes(2).toNanos());
    }

    @Test
    void findsTheSameRumorsAsAMapWhileTheirNumberGrowsAndShrinks() {
        RumorOptions options = RumorOptions.DEFAULTS.withVariation(
                RumorOptions.Exchange.PUSH, RumorOptions.Response.FEEDBACK, RumorOptions.Removal.COUNTER, 1);
        SplittableRandom random = new SplittableRandom(1);
        Map<Rumor, Long> cycles = new LinkedHashMap<>();
        List<Rumor> all = new ArrayList<>();
        for (long cycle = 1; cycle <= 40; cycle++) {
            long now = cycle;
            for (int news = now % 10 == 1 ? 150 : 3; news > 0; news--) {
                Rumor rumor = new Rumor(random.nextLong(Long.MAX_VALUE), 0);
                assertThat(known.learn(rumor, now)).isTrue();
                assertThat(known.learntIn(rumor.id(), now)).isTrue();
                cycles.put(rumor, now);
                all.add(rumor);
            }
            List<Rumor> ofPeer =
                    all.stream().filter(rumor -> random.nextBoolean()).toList();
            for (Rumor rumor : ofPeer) {
                assertThat(known.learntIn(rumor.id(), now)).isEqualTo(cycles.getOrDefault(rumor, 0L) == now);
                known.recordContact(rumor.id(), false);
            }
            ofPeer.forEach(cycles::remove);
            assertThat(known.toSend(now, RumorBatch.of(ofPeer.toArray(Rumor[]::new))))
                    .isEqualTo(RumorBatch.of(cycles.keySet().stream()
                            .filter(rumor -> cycles.get(rumor) < now)
                            .toArray(Rumor[]::new)));
            known.endCycle(context, options, now + 1);
            assertThat(known.areExactly(RumorBatch.of(cycles.keySet().toArray(Rumor[]::new))))
                    .isTrue();
        }
    }

    @Test
    void aNodeThatWasIdleRemembersARumorForAWholeGeneration() {
        context.advance(Duration.ofSeconds(238));
        known.learn(new Rumor(7, 0), 0);
        endCycleAfter(1);
        endCycleAfter(119);
        assertThat(known.learn(new Rumor(6, 0), 0)).isTrue();

        endCycleAfter(1);
        assertThat(known.learn(new Rumor(5, 0), 0)).isFalse();
        assertThat(known.learn(new Rumor(8, 0), 0)).isTrue();
    }
}
