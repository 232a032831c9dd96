package dev.lockstep.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContentionTest {

    private static final long SECOND = 1_000_000_000;

    /** A JVM that had ten seconds of CPU time. */
    @ParameterizedTest(name = "waited {0} s while others took {1} s")
    @CsvSource({
        "4, 6, 4.0", // others were busy, and threads waited
        "6, 4, 4.0", // the rest of the time threads waited for each other
        "9, 0, ", // only for each other
        "0, 9, ", // others took a core that nobody wanted here
        "9, 1, ", // the background work of an idle machine
        " , 9, ",
        "9,  , "
    })
    void onlyWhoWaitedForOthersWasKeptWaiting(Long waited, Long others, Double expected) {
        SystemUse system =
                new SystemUse(0L, 0L, waited == null ? null : waited * SECOND, others == null ? null : others * SECOND);
        GarbageUse garbage = new GarbageUse(GarbageUse.Source.PLATFORM_BEANS, 0L, 0L, null, null, null, null);
        ResourceUse use = new ResourceUse(
                10 * SECOND,
                2 * SECOND,
                List.of(),
                null,
                new ThreadUse(0L, 0L),
                garbage,
                new ThreadUse(0L, 0L),
                system);
        assertThat(use.contendedNanos()).isEqualTo(expected == null ? null : Math.round(expected * SECOND));
    }
}
