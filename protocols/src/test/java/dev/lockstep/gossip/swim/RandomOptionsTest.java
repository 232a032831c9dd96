package dev.lockstep.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RandomOptionsTest {

    /** The expected counts are 100 and 50. By chance, either would be this low with a probability below 1 %. */
    @Test
    void aSingleFounderAndNoReconnectionAreAsCommonAsOtherUnusualOptions() {
        assertThat(sample(5))
                .filteredOn(options -> options.initialMembers() == 1)
                .hasSizeGreaterThan(70);
        assertThat(sample(5))
                .filteredOn(options -> options.reconnectInterval().isZero())
                .hasSizeGreaterThan(32);
    }

    @Test
    void aMemberThatMayStayAloneHasUserEvents() {
        assertThat(sample(1))
                .allMatch(options -> options.extensions().userEvents().enabled());
        assertThat(sample(5))
                .filteredOn(options -> options.initialMembers() == 1)
                .allMatch(options -> options.extensions().userEvents().enabled());
    }

    @Test
    void userEventsAdmitTheLargestGeneratedWrites() {
        assertThat(sample(5))
                .map(options -> options.extensions().userEvents())
                .filteredOn(SwimExtensions.UserEvents::enabled)
                .isNotEmpty()
                .allMatch(events -> events.maxBytes() > 300_000);
    }

    private static List<SwimOptions> sample(int replicas) {
        return LongStream.range(0, 1_000)
                .mapToObj(seed -> RandomOptions.draw(
                        SwimOptions.DEFAULTS, new Cluster(replicas, 1), new KeyedDraw(seed, "test", "options", 0)))
                .toList();
    }
}
