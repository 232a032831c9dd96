package dev.lockstep.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SuspicionsTest {

    private static final int MEMBERS = 40;

    @Test
    void theCachedDeadlineIsTheEarliestAfterEveryChange() {
        Random random = new Random(1);
        Suspicions suspicions = new Suspicions();
        Map<Integer, Suspicion> open = new TreeMap<>();
        for (long now = 0; now < 20_000; now++) {
            int member = random.nextInt(MEMBERS);
            if (!open.containsKey(member)) {
                open.put(member, new Suspicion(member, MEMBERS, now, 50, SwimOptions.DEFAULTS.lifeguard(), MEMBERS));
                suspicions.begin(open.get(member));
            } else if (random.nextInt(4) > 0) {
                suspicions.confirm(member, random.nextInt(MEMBERS));
            } else {
                suspicions.end(member);
                open.remove(member);
            }
            for (int due = suspicions.takeDue(now); due >= 0; due = suspicions.takeDue(now)) {
                assertThat(open.remove(due).deadlineNanos()).isLessThanOrEqualTo(now);
            }
            long earliest = open.values().stream()
                    .mapToLong(Suspicion::deadlineNanos)
                    .min()
                    .orElse(-1);
            assertThat(suspicions.nextDeadlineNanos()).isEqualTo(earliest);
            assertThat(open.isEmpty() || earliest > now).isTrue();
        }
    }
}
