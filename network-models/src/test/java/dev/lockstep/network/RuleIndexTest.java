package dev.lockstep.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RuleIndexTest {

    private static final int NODES = 7;
    private static final int STEPS = 1_000;

    @Test
    void itFindsTheRulesThatCoverALinkInTheOrderOfTheirActivation() {
        Random random = new Random(1);
        RuleIndex<ActiveRule> index = new RuleIndex<>(NODES);
        List<ActiveRule> active = new ArrayList<>();
        for (int step = 0; step < STEPS || !active.isEmpty(); step++) {
            // the rules grow to several blocks, and then shrink to none
            if (!active.isEmpty() && random.nextInt(STEPS) < step) {
                ActiveRule removed = active.remove(random.nextInt(active.size()));
                assertThat(index.remove(removed)).isTrue();
                assertThat(index.remove(removed)).isFalse();
            } else {
                ActiveRule rule = new ActiveRule(new LinkRule.Block(links(random)), null);
                active.add(rule);
                index.add(rule, rule);
            }
            int from = random.nextInt(NODES);
            int to = random.nextInt(NODES);
            assertThat(covering(index, from, to))
                    .isEqualTo(active.stream()
                            .filter(rule -> rule.rule().links().contains(from, to))
                            .toList());
        }
    }

    private static List<ActiveRule> covering(RuleIndex<ActiveRule> index, int from, int to) {
        FakeTransmission message = new FakeTransmission(1, from, to, 0, 1);
        Flight flight = new Flight(message);
        flight.begin(message);
        List<ActiveRule> found = new ArrayList<>();
        for (int position = index.first(flight); position != RuleIndex.NONE; position = index.next(flight, position)) {
            found.add(index.get(position));
        }
        return found;
    }

    private static LinkSet links(Random random) {
        return random.nextBoolean()
                ? LinkSet.oneWay(NODES, some(random), some(random))
                : LinkSet.across(NODES, List.of(some(random), some(random), some(random)));
    }

    private static List<Integer> some(Random random) {
        return random.ints(1 + random.nextInt(4), 0, NODES).distinct().boxed().toList();
    }
}
