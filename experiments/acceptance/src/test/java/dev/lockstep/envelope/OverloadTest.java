package dev.lockstep.envelope;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.envelope.Overload.Outcome;
import dev.lockstep.envelope.Setup.Variant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every built-in protocol and preset serves again after a sustained {@link Overload} of any one resource. */
class OverloadTest {

    private static final int FACTOR = 5;

    /** The capacities are rounded measurements, which would cost more than the cells. */
    @ParameterizedTest
    @CsvSource({"gossip, SLOW_APPLY, 67", "rumor, SLOW_LINKS, 37", "raft, SLOW_LINKS, 37"})
    void aShortOverloadEnds(String system, Variant variant, double capacity) {
        Setup setup = Setup.slow(system, variant, List.of("clients=5"));

        assertThat(new Overload(setup, capacity, FACTOR, 15).run(1)).matches(Outcome::isWithinEnvelope);
    }

    static Stream<Setup> slowClusters() {
        return Setup.SYSTEMS.stream()
                .flatMap(system -> Stream.of(Variant.values())
                        .filter(variant -> variant.isSlow() && variant.appliesTo(system))
                        .map(variant -> Setup.slow(system, variant, List.of())));
    }

    @Tag("slow")
    @Tag("full")
    @ParameterizedTest
    @MethodSource("slowClusters")
    void noOverloadSustainsItself(Setup setup) {
        assertThat(new Overload(setup, setup.measureCapacity(), FACTOR, 60).run(1))
                .matches(Outcome::isWithinEnvelope);
    }
}
