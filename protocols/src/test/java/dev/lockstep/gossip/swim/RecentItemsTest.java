package dev.lockstep.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecentItemsTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 10, 300})
    void behavesLikeASetHoweverLateItemsArrive(int lateness) {
        SplittableRandom random = new SplittableRandom(1);
        RecentItems items = new RecentItems();
        List<Long> model = new ArrayList<>();
        for (int step = 0; step < 3_000; step++) {
            long item = step / 3L - random.nextInt(lateness);
            assertThat(items.add(item)).isEqualTo(!model.contains(item) && model.add(item));
            if (random.nextInt(3) == 0) {
                items.remove(model.remove(random.nextInt(model.size())));
            }
            assertThat(items.size()).isEqualTo(model.size());
        }
    }
}
