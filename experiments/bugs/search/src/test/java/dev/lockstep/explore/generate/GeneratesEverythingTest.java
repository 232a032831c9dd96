package dev.lockstep.explore.generate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.Strategy;
import dev.lockstep.explore.guided.GuidedFaults;
import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ValueCensus;
import dev.lockstep.workload.OperationKinds;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that every scenario feature is either generated or has an {@link Exclusion}. Runs no simulation. */
class GeneratesEverythingTest {

    private static final int OPTION_SAMPLES = 300;
    private static final int SCENARIO_SAMPLES = 300;

    /** Scenario fields that have no effect on nodes, or that are examined only after they have been resolved. */
    private static final Set<String> OTHER_FIELDS = Set.of(
            "name",
            "description",
            "protocol",
            "options",
            "checks",
            "deadline",
            "window",
            "eventLimit",
            "ignoredSettings",
            "presetNotes",
            "faults",
            "randomFaults",
            "administration",
            "randomAdministration");

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "pbft", "swim", "rumor", "anti-entropy", "gossip", "broadcast", "gossipsub"})
    void everyOptionAndActionIsGeneratedOrExcluded(String protocol) {
        Deployment<?> base = Scenario.builder(protocol).build().deployment();
        ValueCensus options = new ValueCensus(true);
        ValueCensus actions = new ValueCensus(false);
        for (int seed = 0; seed < OPTION_SAMPLES; seed++) {
            KeyedDraw draw = new KeyedDraw(seed, "test", "options", 0);
            Cluster cluster = new Cluster(draw.oneOf("nodes", List.of(4, 5, 7)), draw.oneOf("clients", List.of(1, 2)));
            Deployment<?> generated =
                    base.with(OptionGenerator.of(base.with(base.options(), cluster), draw, any -> true), cluster);
            options.add("options", generated.options().getClass(), generated.options());
            Class<? extends AdministrativeAction> type = base.protocol().actions();
            if (type != null) {
                actions.add("administration", type, generated.randomAction(draw));
            }
        }
        SortedSet<String> missing = options.missing();
        missing.addAll(actions.missing());

        requireReasons(
                missing,
                Exclusion.ALL.stream()
                        .filter(exclusion -> exclusion.protocols().contains(protocol))
                        .toList());
    }

    /** PBFT's fault model admits every fault. */
    @Tag("ci")
    @Test
    void everyFaultOperationAndScenarioFieldIsGeneratedOrExcluded() {
        Strategy swarm = StrategyName.SWARM.on(StartingPoint.of("pbft"), Pins.NONE);
        ValueCensus census = new ValueCensus(false);
        Set<FaultType> types = EnumSet.noneOf(FaultType.class);
        for (int seed = 0; seed < SCENARIO_SAMPLES; seed++) {
            Scenario scenario = swarm.scenario(seed);
            for (RecordComponent field : Scenario.class.getRecordComponents()) {
                if (!OTHER_FIELDS.contains(field.getName())) {
                    census.add(field.getName(), scenario, field);
                }
            }
            OperationKinds.usedBy(scenario.workload())
                    .forEach(kind -> census.add("operation", OperationKind.class, kind));
            addFaults(census, types, scenario, seed);
        }

        requireReasons(census.missing(), Exclusion.of("any"));
        assertThat(types).noneMatch(type -> type.exploration() == FaultType.Exploration.NEVER);
    }

    @Test
    void theCensusReportsWhatUnvariedOptionsLack() {
        ValueCensus census = new ValueCensus(true);
        census.add("options", RaftOptions.class, RaftOptions.DEFAULTS);

        assertThat(census.missing())
                .contains(
                        "options.witnesses",
                        "options.tickTimers=true",
                        "options.reads.mode=LEASE",
                        "options.initialState.leader",
                        "options.snapshots.everyEntries=0",
                        "options.replication.maxBatchEntries=1")
                .doesNotContain("options.tickTimers=false", "options.replication.maxBatchEntries=0");
    }

    private static void addFaults(ValueCensus census, Set<FaultType> types, Scenario scenario, long seed) {
        Behaviours behaviours =
                new Behaviours(Protocols.named(scenario.protocol()).behaviours());
        List<Fault> faults = new ArrayList<>(scenario.faults().faults());
        faults.addAll(GuidedFaults.sample(scenario, new FaultPlan(faults), seed));
        for (Fault fault : faults) {
            census.add("faults", Fault.class, fault);
            types.add(FaultType.of(fault));
            if (fault instanceof NodeFault.Byzantine byzantine) {
                census.addOneOf("faults.byzantine.behaviour", behaviours.names(), byzantine.behaviour());
            }
        }
    }

    private static void requireReasons(Set<String> missing, List<Exclusion> exclusions) {
        assertThat(missing)
                .as("never generated, and without an Exclusion")
                .filteredOn(item -> exclusions.stream().noneMatch(exclusion -> exclusion.covers(item)))
                .isEmpty();
        assertThat(exclusions.stream().flatMap(exclusion -> exclusion.items().stream()))
                .as("stale exclusions")
                .filteredOn(path -> missing.stream().noneMatch(item -> Exclusion.includes(path, item)))
                .isEmpty();
    }
}
