package dev.lockstep.scenario.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.Undecided;
import dev.lockstep.memory.NodeSizes;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each series of samples has one circumstance, so no excuse can stand in for another. */
class LeakVerdictTest {

    private static final Scenario SCENARIO = Scenario.fromYaml("{protocol: leaky, duration: 5m}");

    enum Circumstance {
        NONE,
        FAULT,
        PENDING,
        ABANDONED,
        LITTLE_LOAD,
        APPENDS,
        NEW_KEYS,
        STORED_RECORDS,
        FILES_OF_THREADS,
        LARGE_NODE,
        FAST_GROWTH
    }

    /** Returns the doubts after 100 samples of a list with this number of elements. */
    private static List<String> doubts(Circumstance given, boolean isRepeatable, IntUnaryOperator elements) {
        Lifetime life = new Lifetime(Lifetime.SHARED, given == Circumstance.FILES_OF_THREADS);
        for (int sample = 0; sample < 100; sample++) {
            Object state = Stream.generate(() -> new byte[200])
                    .limit(elements.applyAsInt(sample))
                    .toList();
            Lifetime.Load load = new Lifetime.Load(
                    sample * (given == Circumstance.LITTLE_LOAD ? 5L : 15L),
                    given == Circumstance.ABANDONED ? sample : 0,
                    given == Circumstance.PENDING ? sample : 0,
                    given == Circumstance.NEW_KEYS ? sample : 0,
                    given == Circumstance.APPENDS ? sample : 0,
                    0,
                    given == Circumstance.FAULT);
            life.add(
                    sample * 3_000_000_000L,
                    new NodeSizes().ofShared(state).orElseThrow(),
                    load,
                    given == Circumstance.STORED_RECORDS ? sample : 0,
                    sample,
                    given == Circumstance.LARGE_NODE
                            ? 3_000_000 + sample
                            : sample * (given == Circumstance.FAST_GROWTH ? 30_000L : 1));
        }
        LeakVerdict verdict = new LeakVerdict(
                SCENARIO, new Suspicions(SCENARIO.duration(), isRepeatable), List.of(), life, new TreeMap<>());
        verdict.conclude();
        return verdict.undecided().stream().map(Undecided::reason).toList();
    }

    @Test
    void steadyGrowthWithoutAnExcuseFails() {
        assertThatThrownBy(() -> doubts(Circumstance.NONE, false, sample -> sample))
                .hasMessageContaining("grows by");
    }

    @Test
    void fastGrowthFailsWithoutARepeatButALargeNodeDoesNot() {
        assertThatThrownBy(() -> doubts(Circumstance.FAST_GROWTH, true, sample -> sample))
                .hasMessageContaining("grows by");
        assertThat(doubts(Circumstance.LARGE_NODE, true, sample -> sample)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "FAULT, fault",
        "PENDING, does not keep up",
        "ABANDONED, does not keep up",
        "LITTLE_LOAD, small cache",
        "APPENDS, appends",
        "NEW_KEYS, new keys",
        "STORED_RECORDS, compacted",
        "FILES_OF_THREADS, compacted"
    })
    void eachExcuseLeavesTheSameGrowthUndecided(Circumstance given, String reason) {
        assertThat(doubts(given, false, sample -> sample))
                .singleElement()
                .asString()
                .contains(reason);
    }

    @ParameterizedTest
    @CsvSource({"FAULT, true, may depend on a fault", "NONE, false, only lately"})
    void lateGrowthThatNoRepeatProlongsPassesOnlyIfItHasEnded(Circumstance given, boolean isRepeatable, String reason) {
        assertThat(doubts(given, isRepeatable, sample -> 5 * Math.max(0, sample - 90)))
                .singleElement()
                .asString()
                .contains(reason);
        assertThat(doubts(given, isRepeatable, sample -> sample < 90 ? 0 : 50)).isEmpty();
    }
}
