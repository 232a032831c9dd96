package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.lockstep.data.UserClasses;
import dev.lockstep.metric.Metrics;
import dev.lockstep.network.LinkModel;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.property.LockstepDomain;
import dev.lockstep.property.Simulated;
import dev.lockstep.property.Simulations;
import dev.lockstep.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.domains.Domain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

class LinkModelEverywhereTest {

    private static final String MODEL =
            "{type: dev.lockstep.experiment.LinkModelEverywhereTest$Handover, settings: {maxDelay: 80ms}}";

    /** Loses half of the messages for 20 ms of every two seconds. */
    record Handover(Duration maxDelay) implements LinkModel {
        @Override
        public long delayNanos(Link link) {
            return maxDelay.toNanos();
        }

        @Override
        public double loss(Link link) {
            return link.timeNanos() % 2_000_000_000 < 20_000_000 ? maxLoss() : 0;
        }

        @Override
        public double maxLoss() {
            return 0.5;
        }
    }

    @Test
    void aSweepOfItsSettingsIsStoredAndResumed(@TempDir Path directory) {
        Scenario raft = Scenario.fromYaml(
                "{protocol: raft, duration: 8s, workload: {openLoop: {rate: 20}}, network: {model: " + MODEL + "}}");
        String delay = "network.model.settings.maxDelay";
        Experiment sweep =
                Experiment.of(raft).vary(delay, "5ms", "20ms").seeds(1, 2).saveTo(directory);
        sweep.run().assertPassed();
        ExperimentResult result = sweep.resume().run();
        // a request takes four hops
        assertThat(result.where(delay, "5ms").estimate(Metrics.LATENCY_P50).mean())
                .isBetween(20.0, 23.0);
        assertThat(result.where(delay, "20ms").estimate(Metrics.LATENCY_P50).mean())
                .isBetween(80.0, 83.0);
    }

    enum Band {
        L,
        S,
        C,
        X,
        KU,
        KA
    }

    /** Its delay depends on the order of every collection. */
    record Bands(Set<Band> bands, List<Set<String>> sites, Map<Band, Set<Set<Integer>>> groups) implements LinkModel {
        @Override
        public long delayNanos(Link link) {
            return Math.floorMod(toString().hashCode(), 1_000_000);
        }

        @Override
        public Duration maxDelay() {
            return Duration.ofMillis(1);
        }
    }

    /** Iterates in the order of its arguments, but does not declare one, like {@code Set.of} in some JVM. */
    private static <T> Set<T> unordered(boolean isReversed, List<T> elements) {
        return new AbstractSet<>() {
            @Override
            public Iterator<T> iterator() {
                return (isReversed ? Lists.reverse(elements) : elements).iterator();
            }

            @Override
            public int size() {
                return elements.size();
            }
        };
    }

    /** "Aa" and "BB" have one hash code, so a hash table keeps them in the order of insertion. */
    private static Scenario withBands(boolean isReversed) {
        Set<Band> bands = unordered(isReversed, List.of(Band.values()));
        Set<Set<Integer>> groups = unordered(isReversed, List.of(unordered(isReversed, List.of(0, 16)), Set.of(2)));
        return withModel(new Bands(
                bands, List.of(unordered(isReversed, List.of("Aa", "BB"))), Maps.asMap(bands, band -> groups)));
    }

    private static Scenario withModel(LinkModel model) {
        return Scenario.fromYaml("{protocol: raft, nodes: 3, duration: 3s}").toBuilder()
                .network(NetworkConfig.defaults().withModel(model))
                .build();
    }

    @Test
    void theOrderOfAnUnorderedCollectionChangesNoScenario() {
        Scenario scenario = withBands(true);
        ObjectNode settings = Objects.requireNonNull(scenario.network().model()).settings();

        Bands created = UserClasses.bind(Bands.class, settings);

        assertThat(scenario.toYaml()).isEqualTo(withBands(false).toYaml());
        assertThat(created.bands()).containsExactly(Band.values());
        assertThat(created.groups().keySet()).containsExactly(Band.values());
    }

    @Test
    void aHashTableOfStringsKeepsTheOrderOfEarlierReleases() {
        Set<String> sites = new HashSet<>(List.of("oslo", "BB", "Aa", "lima"));
        Scenario scenario = withModel(new Bands(Set.of(), List.of(Collections.unmodifiableSet(sites)), Map.of()));
        ObjectNode settings = Objects.requireNonNull(scenario.network().model()).settings();

        assertThat(UserClasses.bind(Bands.class, settings).sites().get(0)).containsExactlyElementsOf(sites);
    }

    @Tag("ci")
    @Test
    void aComparisonThatWasStoredWithAnotherOrderResumes(@TempDir Path directory) {
        Function<Set<String>, Experiment> comparison =
                sites -> Experiment.of(withModel(new Bands(Set.of(Band.X), List.of(sites), Map.of())))
                        .compareWith("five", scenario -> scenario.nodes(5))
                        .seeds(1, 2)
                        .saveTo(directory)
                        .resume();
        ExperimentResult stored =
                comparison.apply(new LinkedHashSet<>(List.of("BB", "Aa"))).run();

        ExperimentResult resumed = comparison.apply(Set.of("Aa", "BB")).run();

        assertThat(resumed.sweep().fingerprint()).isEqualTo(stored.sweep().fingerprint());
        assertThatThrownBy(comparison.apply(Set.of("Aa", "CC"))::run).hasMessageContaining("sites");
    }

    @net.jqwik.api.Tag("ci")
    @Property(tries = 20, seed = "1")
    @Domain(LockstepDomain.class)
    void generatedRunsKeepItAndRaiseNoFalseAlarm(
            @ForAll @Simulated(protocol = "raft", set = "network.model=" + MODEL) Scenario scenario,
            @ForAll long seed) {
        assertThat(scenario.network().model()).isNotNull();
        Simulations.check(scenario, seed);
    }
}
