package dev.lockstep.explore.generate;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.liveness.Environment;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FaultCatalogTest {

    private static final Scenario RAFT = Scenario.fromYaml("{protocol: raft, nodes: 3}");
    private static final Duration FROM = Duration.ofSeconds(1);
    private static final FaultTiming TIMES = FaultTiming.of(RAFT, new Environment(RAFT), Duration.ofSeconds(10));

    enum Generator {
        RATES,
        REACTIONS,
        PERMANENT
    }

    @ParameterizedTest
    @EnumSource(Generator.class)
    void aGeneratorKillsOnlyNodesThatUseSockets(Generator generator) {
        assertThat(types(generator, new FaultCatalog.Factory(() -> true).of(RAFT)))
                .contains(FaultType.CRASH, FaultType.KILL);
        assertThat(types(generator, FaultCatalog.Factory.WITHOUT_SOCKETS.of(RAFT)))
                .contains(FaultType.CRASH)
                .doesNotContain(FaultType.KILL);
    }

    @Test
    void anOutageCrashesAllReplicasOrKillsAll() {
        FaultCatalog catalog = new FaultCatalog.Factory(() -> true).of(RAFT);
        Stream<List<FaultType>> outages = LongStream.range(0, 500)
                .boxed()
                .map(seed -> faults(Generator.REACTIONS, catalog, seed).stream()
                        .filter(fault -> fault.at().equals(FROM))
                        .map(FaultType::of)
                        .filter(type -> type.category() == FaultType.Category.CRASHES)
                        .toList())
                .filter(types -> types.size() == 3);

        assertThat(outages)
                .containsOnly(Collections.nCopies(3, FaultType.CRASH), Collections.nCopies(3, FaultType.KILL));
    }

    private static Stream<FaultType> types(Generator generator, FaultCatalog catalog) {
        return LongStream.range(0, 100)
                .boxed()
                .flatMap(seed -> faults(generator, catalog, seed).stream())
                .map(FaultType::of)
                .distinct();
    }

    private static List<Fault> faults(Generator generator, FaultCatalog catalog, long seed) {
        KeyedDraw draw = new KeyedDraw(seed, "test", "faults", 0);
        return switch (generator) {
            case RATES ->
                new RateGenerator(draw, catalog, TIMES, FROM, ImmutableSortedMap.of())
                        .generate(true)
                        .faults()
                        .faults();
            case REACTIONS -> {
                FaultPhase phase = new FaultPhase(RAFT.cluster(), 1, List.of(), TIMES, catalog);
                yield new ReactionGenerator(phase, List.of(), NodeTarget.node(0), null, new DiskStalls(TIMES)::stall)
                        .from(draw, FROM);
            }

            case PERMANENT ->
                new PermanentFaultGenerator(draw, RAFT, catalog, TIMES, FROM, TIMES.healAt()).after(FaultPlan.NONE);
        };
    }
}
