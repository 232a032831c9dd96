package dev.lockstep.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CompilationWatchTest {

    private static final long STEP_NANOS = 250_000_000;

    private final long[] compiledMillis = new long[1];
    private final long[] processMillis = new long[1];

    @Test
    void compilersAreCalmWhenTheyDidLittleForAWhile() {
        CompilationWatch watch = new CompilationWatch(() -> compiledMillis[0], () -> processMillis[0]);
        List<Boolean> calm = new ArrayList<>();
        for (int step = 0; step < 16; step++) {
            // the compiler is busy for the first two seconds
            compiledMillis[0] += step <= 8 ? 200 : 1;
            processMillis[0] += 500;
            calm.add(watch.isSettled(step * STEP_NANOS));
        }
        assertThat(calm.indexOf(true)).isEqualTo(14);
        assertThat(calm.subList(14, 16)).containsOnly(true);
    }

    @Test
    void aCompilerThatDominatesALightLoadHasNotSettled() {
        CompilationWatch watch = new CompilationWatch(() -> compiledMillis[0], () -> processMillis[0]);
        for (int step = 0; step < 16; step++) {
            // 6 % of a core, but 30 % of the JVM's CPU time
            compiledMillis[0] += 15;
            processMillis[0] += 50;
            assertThat(watch.isSettled(step * STEP_NANOS)).isFalse();
        }
    }

    @Test
    void whoseTimeNobodyKnowsIsNotWaitedFor() {
        assertThat(new CompilationWatch(null, () -> 0).isSettled(0)).isTrue();
    }
}
