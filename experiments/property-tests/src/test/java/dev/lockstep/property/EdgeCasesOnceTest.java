package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.shrink.ClusterSimplifier;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.RandomGenerator;
import org.junit.jupiter.api.Test;

class EdgeCasesOnceTest {

    private static final List<Cluster> EDGES = List.of(new Cluster(1, 1), new Cluster(2, 1));

    private final EdgeCasesOnce<Cluster> clusters = new EdgeCasesOnce<>(new GeneratedArbitrary<>(
            random -> new Cluster(3 + random.nextInt(100), 1), EDGES, value -> new ClusterSimplifier(List.of(1))));

    @Test
    void eachEdgeCaseIsGeneratedOnceAndNotOfferedToJqwik() {
        assertThat(sample(clusters.generator(200, true)))
                .filteredOn(EDGES::contains)
                .isEqualTo(EDGES);
        assertThat(clusters.edgeCases().isEmpty()).isTrue();
    }

    @Test
    void aGeneratorThatHasRegeneratedAStoredSampleRepeatsItsValues() {
        RandomGenerator<Cluster> generator = clusters.generator(200, true);

        assertThat(sample(generator)).isEqualTo(sample(generator));
    }

    @Test
    void disabledEdgeCasesAreNotGenerated() {
        assertThat(sample(clusters.generator(200, false))).doesNotContainAnyElementsOf(EDGES);
    }

    private static List<Cluster> sample(RandomGenerator<Cluster> generator) {
        Random random = new Random(1);
        return Stream.generate(() -> generator.next(random).value()).limit(200).toList();
    }
}
