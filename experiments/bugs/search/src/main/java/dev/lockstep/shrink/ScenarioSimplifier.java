package dev.lockstep.shrink;

import com.google.common.base.Suppliers;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioEditor;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.workload.OperationKinds;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Shrinks a scenario. It removes whole kinds of step, then other steps and scripted operations, then reduces the cluster, simplifies the network
 * and workload, resets options to their defaults, shortens the run and simplifies faults. Passes that make later runs
 * cheaper come first.
 */
@Internal
public final class ScenarioSimplifier implements Simplifier<Scenario> {

    private static final int MAX_BLOCK_SIZE = 1 << 10;

    private final Frame frame;
    private final ClusterSimplifier clusters;
    private final NetworkSimplifier networks;
    private final Settings settings;
    private final WorkloadSimplifier workloads = new WorkloadSimplifier();

    /** Creates a simplifier that respects the given constraints. */
    public ScenarioSimplifier(Frame frame) {
        this.frame = frame;
        this.clusters = new ClusterSimplifier(frame.sizes());
        this.networks = new NetworkSimplifier(frame.plain().network());
        this.settings = new Settings(frame.plain());
    }

    @Override
    public List<Function<Scenario, Stream<Scenario>>> passes() {
        List<Function<Scenario, Stream<Scenario>>> passes = new ArrayList<>();
        passes.add(Steps::withoutKinds);
        passes.addAll(fewerSteps());
        ScriptSimplifier.removals().forEach(pass -> passes.add(ofScript(pass)));
        passes.add(scenario -> built(new GroupSimplifier(scenario).fewerGroups()));
        passes.add(scenario -> clusters.simpler(scenario.cluster())
                .filter(cluster ->
                        cluster.replicas() % scenario.groups() == 0 && cluster.clients() % scenario.groups() == 0)
                .flatMap(cluster -> inCluster(scenario, cluster)));
        passes.add(scenario -> built(Stream.of(undisturbed(scenario))));
        passes.add(scenario -> built(networks.simpler(scenario.network())
                .map(network -> scenario.edit().network(network))));
        passes.add(scenario -> built(workloads
                .simpler(scenario.workload())
                .filter(workload -> scenario.clients() > 0)
                .map(workload -> scenario.edit().workload(supported(workload, scenario)))));
        passes.add(scenario -> built(settings.simpler(scenario)));
        passes.add(scenario -> ofScript(script -> ScriptSimplifier.simplerValues(
                        script, scenario.deployment().capabilities().hasOpaqueMessages()))
                .apply(scenario));
        ScriptSimplifier.edits().forEach(pass -> passes.add(ofScript(pass)));
        passes.add(TimeShift::earlier);
        passes.add(scenario -> built(shorter(scenario)));
        passes.add(scenario -> built(plans(scenario)
                .simplerFaults(scenario.faults())
                .map(plan -> scenario.edit().faults(plan))));
        passes.add(scenario -> built(new GroupSimplifier(scenario).narrowerTargets()));
        passes.add(ofScript(ScriptSimplifier::rounderTimes));
        return passes.stream().map(ScenarioSimplifier::withinFaultModel).toList();
    }

    /** Lifts a script pass to scenarios. It yields nothing unless the workload is a script. */
    static Function<Scenario, Stream<Scenario>> ofScript(Function<Script, Stream<Script>> pass) {
        return scenario -> scenario.workload() instanceof Script script
                ? built(pass.apply(script).map(simpler -> scenario.edit().workload(simpler)))
                : Stream.empty();
    }

    /** Filters a pass, dropping candidates that demand more of the protocol than their parent does. */
    static Function<Scenario, Stream<Scenario>> withinFaultModel(Function<Scenario, Stream<Scenario>> pass) {
        return parent -> pass.apply(parent).filter(noHarsherThan(parent));
    }

    /** Accepts the variants that correct code passes if it passes their parent, as far as the scenarios show. */
    static Predicate<Scenario> noHarsherThan(Scenario parent) {
        FaultModel model = new FaultModel(parent);
        Supplier<UserDeadlines> deadlines = Suppliers.memoize(() -> new UserDeadlines(parent));
        return variant -> model.admits(variant) && deadlines.get().areKeptBy(variant);
    }

    @Override
    public long[] distance(Scenario scenario) {
        return Stream.of(
                        new long[] {Steps.count(scenario)},
                        plans(scenario).distance(scenario.faults()),
                        clusters.distance(scenario.cluster()),
                        networks.distance(scenario.network()),
                        workloads.distance(scenario.workload()),
                        settings.complexity(scenario).numbers(),
                        new long[] {scenario.duration().toMillis()})
                .flatMapToLong(Arrays::stream)
                .toArray();
    }

    /** Returns one step-removal pass per block size, largest first. */
    private static List<Function<Scenario, Stream<Scenario>>> fewerSteps() {
        return IntStream.iterate(MAX_BLOCK_SIZE, size -> size > 0, size -> size / 2)
                .<Function<Scenario, Stream<Scenario>>>mapToObj(size -> scenario -> Steps.without(size, scenario))
                .toList();
    }

    /** Returns the scenario with the reference network and workload. Its steps and any script are unchanged. */
    private ScenarioEditor undisturbed(Scenario scenario) {
        return scenario.edit()
                .network(frame.plain().network())
                .workload(
                        scenario.workload() instanceof Script script
                                ? script
                                : supported(WorkloadSimplifier.PLAIN, scenario))
                .shuffleTies(false);
    }

    private static Workload supported(Workload workload, Scenario scenario) {
        return workload instanceof Script
                ? workload
                : OperationKinds.restrict(workload, new FaultModel(scenario).operations());
    }

    /** Returns shorter runs, in whole seconds, that preserve the required quiet period after the last fault. */
    private Stream<ScenarioEditor> shorter(Scenario scenario) {
        Duration busy = frame.quietEnd() == null
                ? Steps.lastBegin(scenario).plusNanos(1)
                : Steps.lastEnd(scenario).plus(frame.quietEnd());
        long min = wholeSeconds(busy);
        long seconds = wholeSeconds(scenario.duration());
        return LongStream.of(min, (min + seconds) / 2, seconds - 1)
                .filter(shorter -> shorter >= min && shorter < seconds)
                .distinct()
                .mapToObj(shorter -> scenario.edit().duration(Duration.ofSeconds(shorter)));
    }

    static long wholeSeconds(Duration duration) {
        return duration.plusNanos(999_999_999L).toSeconds();
    }

    private PlanSimplifier plans(Scenario scenario) {
        return new PlanSimplifier(scenario.nodes() / scenario.groups(), frame.healBy(scenario.duration()));
    }

    private static Stream<Scenario> inCluster(Scenario scenario, Cluster cluster) {
        return built(FaultRemapper.into(scenario.faults(), scenario.cluster(), cluster, scenario.groups())
                .map(plan -> scenario.edit()
                        .nodes(cluster.replicas())
                        .clients(cluster.clients())
                        .workload(
                                scenario.workload() instanceof Script script
                                        ? ScriptSimplifier.forClients(script, cluster.clients())
                                        : scenario.workload())
                        .overrides(new OverrideSimplifier(scenario).within(cluster.replicas()))
                        .administration(Steps.possibleIn(cluster, scenario))
                        .faults(plan)));
    }

    /** Builds the scenarios, dropping the invalid ones. */
    private static Stream<Scenario> built(Stream<ScenarioEditor> scenarios) {
        return scenarios.flatMap(scenario -> Steps.built(scenario).stream());
    }

    /**
     * Shrinks the settings of a scenario other than its cluster, network, workload and steps. A setting can only be
     * reset to its default.
     *
     * @param plain supplies the defaults
     */
    private record Settings(Scenario plain) {

        /** Returns builders with settings reset to their defaults, either a whole group or one value at a time. */
        Stream<ScenarioEditor> simpler(Scenario scenario) {
            return Stream.of(
                            Stream.of(scenario.edit().eventLimitOf(plain).shuffleTies(false)),
                            new OverrideSimplifier(scenario)
                                    .fewer()
                                    .map(fewer -> scenario.edit().overrides(fewer)),
                            Stream.ofNullable(scenario.machines())
                                    .map(some -> scenario.edit().machines(null)),
                            Stream.ofNullable(scenario.memory())
                                    .map(some -> scenario.edit().memory(null)),
                            Stream.ofNullable(scenario.preload())
                                    .map(some -> scenario.edit().preload(null)),
                            reset(
                                    scenario.options(),
                                    plain.options(),
                                    options -> scenario.edit().options(options)),
                            reset(
                                    scenario.checks(),
                                    plain.checks(),
                                    checks -> scenario.edit().checks(checks)),
                            reset(
                                    scenario.costs(),
                                    plain.costs(),
                                    costs -> scenario.edit().costs(costs)),
                            reset(
                                    scenario.disk(),
                                    plain.disk(),
                                    disk -> scenario.edit().disk(disk)))
                    .flatMap(settings -> settings);
        }

        /** Returns the distance of the settings from their defaults. */
        Complexity complexity(Scenario scenario) {
            int others = (scenario.shuffleTies() ? 1 : 0)
                    + (scenario.eventLimit() == plain.eventLimit() ? 0 : 1)
                    + new OverrideSimplifier(scenario).count()
                    + (scenario.machines() == null ? 0 : 1)
                    + (scenario.memory() == null ? 0 : 1)
                    + (scenario.preload() == null ? 0 : 1);
            return RecordSimplifier.complexity(scenario.options(), plain.options())
                    .plus(RecordSimplifier.complexity(scenario.checks(), plain.checks()))
                    .plus(RecordSimplifier.complexity(scenario.costs(), plain.costs()))
                    .plus(RecordSimplifier.complexity(scenario.disk(), plain.disk()))
                    .plus(new Complexity(others, 0, 0));
        }

        /** Returns scenarios in which a part, or one value within it, is reset to its default. */
        private static <R extends Record> Stream<ScenarioEditor> reset(
                R part, R plain, Function<R, ScenarioEditor> replacing) {
            return RecordSimplifier.reset(part, plain).map(replacing);
        }
    }
}
