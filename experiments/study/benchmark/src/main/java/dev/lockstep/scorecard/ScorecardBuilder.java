package dev.lockstep.scorecard;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Capabilities;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.DroppedSettings;
import dev.lockstep.scenario.FittedCosts;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioEditor;
import dev.lockstep.scenario.defaults.ClusterSizes;
import dev.lockstep.scenario.defaults.DefaultRate;
import dev.lockstep.scenario.defaults.DefaultWorkload;
import dev.lockstep.sweep.EstimateText;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationKinds;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Preload;
import dev.lockstep.workload.Rate;
import dev.lockstep.workload.Renewals;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.Trace;
import dev.lockstep.workload.Workload;
import dev.lockstep.workload.Workloads;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the settings of a scorecard, and derives its plan from them. */
public final class ScorecardBuilder {
    private static final double DEFAULT_RATE = 500;

    /** Gives a fault some 50 operations, and times a recovery to 0.2 s. */
    private static final double MIN_DEFAULT_RATE = 5;

    private static final String RATE = "workload.openLoop.rate";
    private static final String ARRIVALS = "workload.openLoop.arrivals";

    private static final int DEFAULT_CLIENTS = 16;
    private static final int DEFAULT_KEYS = 1_000;
    private static final List<Integer> DEFAULT_SIZES = List.of(4, 7, DEFAULT_CLIENTS);

    /**
     * Returns the default environment: five nodes in one data centre, with enough clients for the largest default size.
     */
    public static Scenario defaultEnvironment() {
        return Scenario.builder("raft")
                .name("scorecard")
                .clients(DEFAULT_CLIENTS)
                .workload(Workloads.openLoop(DEFAULT_RATE).withOperations(Workloads.uniformKeys(DEFAULT_KEYS)))
                .builtIn(RATE, ARRIVALS)
                .build();
    }

    private static final int MAX_TOLERATED = 100;
    private static final int MAX_NODES = 1_000;

    /** The protocol of each column, by its name. */
    private final Map<String, Protocol<?>> protocols = new LinkedHashMap<>();

    private final Map<String, Record> options = new HashMap<>();
    private final Map<String, Scenario> servers = new LinkedHashMap<>();
    private Scenario environment = defaultEnvironment();
    private boolean hasOwnEnvironment;
    private int tolerated;
    private Seeds seeds = Seeds.range(1, 5);
    private @Nullable List<Integer> ownSizes;
    private boolean hasAllRows;
    private boolean isReal;

    /** Creates a builder with a column for each of these distinct protocols. */
    public ScorecardBuilder(List<String> names) {
        names.forEach(this::addProtocol);
    }

    public ScorecardBuilder addProtocol(String name) {
        Protocol<?> protocol = Protocols.named(name);
        return add(protocol.name(), protocol);
    }

    /** Adds a column with the name and the options of a whole server's scenario. */
    public ScorecardBuilder addServer(Scenario server) {
        require(
                server.deployment().capabilities().isDefinedByOptions(),
                "scenario " + server.name() + " must have protocol=server");
        servers.put(server.name(), server);
        return add(server.name(), Protocols.named(server.protocol())).options(server.name(), server.options());
    }

    private ScorecardBuilder add(String column, Protocol<?> protocol) {
        require(protocols.put(column, protocol) == null, "protocol " + column + " is named twice");
        if (!hasOwnEnvironment) {
            environment = environment.edit().nodes(raised(environment.nodes())).build();
        }
        return this;
    }

    /** Raises a default size until every protocol runs with it, and tolerates a Byzantine replica if it can. */
    private int raised(int size) {
        return protocols.values().stream()
                .mapToInt(protocol -> new ClusterSizes(protocol, protocol.defaultOptions()).atLeast(size))
                .reduce(size, Math::max);
    }

    /** Returns the current environment. The default one is large enough for the protocols that have been added. */
    public Scenario environment() {
        return environment;
    }

    /** Takes the network, disks, costs, cluster size and workload from a scenario, and its protocol's options. */
    public ScorecardBuilder environment(Scenario scenario) {
        environment = scenario;
        hasOwnEnvironment = true;
        return this;
    }

    /** Returns the current options of a protocol. */
    public Record options(String protocol) {
        Record own = options.get(column(protocol));
        return own != null ? own : inherited(protocol).options();
    }

    /** Returns a scenario with the options that a column gets from the environment. */
    private Scenario inherited(String column) {
        return DroppedSettings.withOptionsOf(environment, protocolOf(column).name());
    }

    public ScorecardBuilder options(String protocol, Record ofProtocol) {
        options.put(column(protocol), ofProtocol);
        return this;
    }

    /** Gives each protocol the fewest nodes that tolerate this many faults, instead of an equal number. */
    public ScorecardBuilder tolerating(int faults) {
        require(
                faults >= 1 && faults <= MAX_TOLERATED,
                "tolerate=" + faults + " must be between 1 and " + MAX_TOLERATED);
        tolerated = faults;
        return this;
    }

    public ScorecardBuilder seeds(Seeds wanted) {
        require(wanted.count() >= 2, "seeds=" + wanted + " must be at least two, for a confidence interval");
        seeds = wanted;
        return this;
    }

    public ScorecardBuilder sizes(List<Integer> nodes) {
        require(
                !nodes.isEmpty() && nodes.stream().allMatch(size -> size >= 1 && size <= MAX_NODES),
                "sizes=" + nodes + " must be numbers of nodes between 1 and " + MAX_NODES);
        ownSizes = nodes.stream().distinct().sorted().toList();
        return this;
    }

    /** Sets whether to measure the rows that the summary omits even without {@link #sizes}. */
    public ScorecardBuilder allRows(boolean isWanted) {
        hasAllRows = isWanted;
        return this;
    }

    public ScorecardBuilder real(boolean isWanted) {
        isReal = isWanted;
        return this;
    }

    /** Builds the plan, rejecting an environment in which one of the protocols cannot run. */
    public ScorecardPlan build() {
        require(protocols.size() >= 2, "a scorecard needs at least two protocols, such as raft pbft gossip");
        protocols.forEach(this::requireOperations);
        List<Integer> sizes = ownSizes != null
                ? ownSizes
                : DEFAULT_SIZES.stream().map(this::raised).distinct().toList();
        // one trial without faults, one of capacity, and one for each size and disruption
        seeds.requireRoom(protocols.size() * (2 + sizes.size() + Disruption.values().length));
        List<String> notes = new ArrayList<>();
        OpenLoop load = withLowestDefaultRate(load(notes), sizes, notes);
        List<Contender> contenders = Timeouts.equalize(protocols.keySet().stream()
                .map(name -> withRequestedChecks(contender(name, load)))
                .toList());
        notes.addAll(0, unusedParts(contenders));
        FittedCosts.of(environment).ifPresent(fit -> notes.addAll(0, caveatsOf(fit)));
        List<Scenario> scenarios = contenders.stream().map(Contender::scenario).toList();

        contenders.forEach(contender -> notes.addAll(contender.notes(sizes)));
        if (scenarios.stream().anyMatch(scenario -> LeaderPlacements.count(scenario) > 1)) {
            notes.add(
                    "latency and costs are means over the regions of the first leader; in other rows, its region varies with the seed");
        }
        if (contenders.stream().map(Contender::capabilities).anyMatch(Capabilities::hasOpaqueMessages)) {
            notes.add(
                    "a whole server's messages are TCP segments, its CPU time is modeled, and options.client.connections limits its peak throughput");
        }
        return new ScorecardPlan(
                contenders,
                load,
                fullRate(load),
                Schedule.of(scenarios),
                seeds,
                sizes,
                ownSizes != null,
                hasAllRows || ownSizes != null,
                isReal,
                notes.stream().distinct().toList());
    }

    /** The columns copy only the values of the environment's fit, so their runs have no notes on it. */
    private List<String> caveatsOf(FittedCosts fit) {
        List<String> caveats = new ArrayList<>(FittedCosts.notesFor(environment, List.copyOf(protocols.keySet())));
        caveats.add("the fit error is " + fit.errorText());
        caveats.add("scores are of the best fit only (saturate gives a range), and percentiles are not fitted");
        return caveats;
    }

    private void requireOperations(String column, Protocol<?> protocol) {
        Set<OperationKind> operations = OperationKinds.declared(protocol, options(column));
        require(
                operations == null || !operations.isEmpty(),
                "protocol " + protocol.name() + " has no client operations with these options, so it has no throughput,"
                        + " availability or consistency to compare; the key-value store of the gossip family is 'gossip'");
    }

    private Contender contender(String protocol, OpenLoop load) {
        int groups = environment.groups();
        ScenarioEditor scenario = new ScenarioEditor(protocolOf(protocol).name())
                .name(protocol)
                .options(options(protocol))
                .nodes(environment.nodes() / groups)
                .clients(environment.clients() == 0 ? DEFAULT_CLIENTS : environment.clients() / groups)
                .network(environment.network())
                .costs(environment.costs())
                .disk(environment.disk())
                .process(environment.process())
                .pauses(environment.pauses())
                .shuffleTies(environment.shuffleTies())
                .flowControl(environment.flowControl())
                .eventLimitOf(environment)
                .preload(preloadOfOneGroup())
                .workload(load);
        try {
            return tolerated == 0 ? new Contender(scenario.build()) : Contender.tolerating(tolerated, scenario);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(protocol + ": " + e.getMessage(), e);
        }
    }

    private OpenLoop load(List<String> notes) {
        Workload workload = environment.workload();
        OpenLoop load = Workloads.openLoop(DEFAULT_RATE);
        if (environment.clients() == 0) {
            notes.add("the scenario has no clients; using " + DEFAULT_CLIENTS + " with the default workload");
            return load.withOperations(Workloads.uniformKeys(DEFAULT_KEYS));
        } else if (workload instanceof OpenLoop open && open.rate() instanceof Rate.Steady steady) {
            load = Workloads.openLoop(steady.perSecond() / environment.groups()).withArrivals(open.arrivals());
            load = open.gaps() == null ? load : load.withGaps(open.gaps());
        } else {
            notes.add("the scenario's workload has no constant rate; using "
                    + (workload instanceof Script ? "the default" : "its") + " operation mix at " + (int) DEFAULT_RATE
                    + " op/s");
        }
        return supportedByAll(load.withOperations(mixOf(Renewals.mainLoad(workload))), notes);
    }

    /** Returns whether the environment has the rate of the default one, because the user has set none. */
    private boolean hasBuiltInRate() {
        return environment.unset().isBuiltIn(RATE);
    }

    /** Returns the rate that a column may keep if the shared load is lowered for another. */
    private double fullRate(OpenLoop shared) {
        return hasBuiltInRate() || DefaultRate.canShare(environment)
                ? DEFAULT_RATE
                : ((Rate.Steady) shared.rate()).perSecond();
    }

    /**
     * If the environment sets no rate, lowers its load to the lowest default of any column. The default of a scenario also
     * follows the sizes of the scaling runs.
     */
    private OpenLoop withLowestDefaultRate(OpenLoop load, List<Integer> sizes, List<String> notes) {
        boolean isBuiltIn = hasBuiltInRate();
        if (!isBuiltIn && !DefaultRate.canShare(environment)) {
            return load;
        }
        DefaultRate own = DefaultRate.of(environment);
        List<DefaultRate> rates = new ArrayList<>(List.of(own));
        protocols.forEach((column, protocol) -> {
            int nodes = Math.max(
                    isBuiltIn ? 0 : Collections.max(sizes),
                    contender(column, load).scenario().nodes());
            rates.add(new DefaultRate(protocol.name(), nodes, 1));
        });
        DefaultRate lowest = DefaultRate.lowestIfDifferent(rates)
                .filter(rate -> rate.perSecond() < own.perSecond() / environment.groups())
                .orElse(own);
        double ofGroup = lowest.perSecond() / lowest.groups();
        if (!lowest.isLowered() || (isBuiltIn && ofGroup >= ((Rate.Steady) load.rate()).perSecond())) {
            return load;
        }
        double rate = Math.max(MIN_DEFAULT_RATE, ofGroup);
        notes.add(
                isBuiltIn || rate > ofGroup
                        ? "the default load is lowered to " + EstimateText.of(rate) + " op/s for " + lowest.cluster()
                                + "; set workload.openLoop.rate for another"
                        : lowest.sharedNote());
        notes.add("at this load, operations are " + Math.round(1_000 / rate)
                + " ms apart, which limits the precision of outages");
        boolean spacesArrivals =
                isBuiltIn ? environment.unset().isBuiltIn(ARRIVALS) : DefaultWorkload.hasDefaultArrivals(environment);
        return (spacesArrivals ? load.withArrivals(lowest.arrivals()) : load).withRate(Rate.steady(rate));
    }

    private static OperationMix mixOf(Workload workload) {
        return switch (workload) {
            case Phases phases -> mixOf(phases.phases().get(0));
            case OpenLoop open -> open.operations();
            case Trace trace -> trace.operations();
            case ClosedLoop closed -> closed.operations();
            case Script _, Renewals _ -> OperationMix.defaults();
        };
    }

    private OpenLoop supportedByAll(OpenLoop load, List<String> notes) {
        Set<OperationKind> common = EnumSet.allOf(OperationKind.class);
        for (String column : protocols.keySet()) {
            Set<OperationKind> supported = OperationKinds.supported(protocolOf(column), options(column), load);
            if (!supported.containsAll(OperationKinds.usedBy(load))) {
                notes.add(column + " does not support all operations of the workload, so no protocol gets those");
            }
            common.retainAll(supported);
        }
        require(!common.isEmpty(), "the protocols have no client operation in common");
        return (OpenLoop) OperationKinds.restrict(load, common);
    }

    private @Nullable Preload preloadOfOneGroup() {
        Preload all = environment.preload();
        return all == null
                ? null
                : Preload.ofRecords(
                        all.initialRecords().ofGroup(0, environment.groups()).count(),
                        all.valueSize().bytes());
    }

    /**
     * Applies the only check setting that is used, {@code linearizability: false}. In a server's scenario it withdraws the
     * claim, and in the environment it disables a check that is only presumed.
     */
    private Contender withRequestedChecks(Contender contender) {
        Scenario server = servers.get(contender.name());
        boolean isDisabled = server != null
                ? disablesLinearizability(server)
                : disablesLinearizability(environment)
                        && contender.scenario().deployment().isPresumedLinearizable();
        return isDisabled ? contender.withoutLinearizability() : contender;
    }

    private static boolean disablesLinearizability(Scenario scenario) {
        return scenario.checks().hasSetLinearizability() && !scenario.checks().linearizability();
    }

    private List<String> unusedFields(List<Contender> contenders) {
        List<String> unused = new ArrayList<>();
        if (environment.hasFaults()) {
            unused.add("faults");
        }
        if (!environment.administration().isEmpty() || environment.randomAdministration() != null) {
            unused.add("administration");
        }
        if (!environment.checks().equals(Checks.defaults())
                && contenders.stream()
                        .noneMatch(contender -> contender.scenario().checks().equals(environment.checks()))) {
            unused.add("checks");
        }
        if (ignoresOptions()) {
            unused.add(environment.protocol() + " options");
        }
        if (environment.overrides() != null) {
            unused.add("overrides");
        }
        if (environment.controllers() != null) {
            unused.add("controllers");
        }
        if (environment.machines() != null) {
            unused.add("machines");
        }
        if (environment.faultModel() != null) {
            unused.add("faultModel");
        }
        if (environment.memory() != null) {
            unused.add("memory");
        }
        if (environment.logicalProcesses() != null) {
            unused.add("logicalProcesses");
        }
        if (environment.window() != null) {
            unused.add("window");
        }
        if (environment.deadline() != null) {
            unused.add("deadline");
        }
        return unused;
    }

    /** Returns whether the environment sets options, and no column gets any of them. */
    private boolean ignoresOptions() {
        return !options.containsValue(environment.options())
                && !environment.hasDefaultOptions()
                && inheritingColumns()
                        .allMatch(column -> column.hasDefaultOptions()
                                && DroppedSettings.note(column).isPresent());
    }

    private Stream<Scenario> inheritingColumns() {
        return protocols.keySet().stream()
                .filter(column -> !servers.containsKey(column))
                .map(this::inherited);
    }

    private List<String> unusedParts(List<Contender> contenders) {
        List<String> notes = new ArrayList<>(environment.presetWarnings());
        List<String> unused = unusedFields(contenders);
        if (!unused.isEmpty()) {
            notes.add("the scorecard does not use the scenario's " + String.join(", ", unused));
        }
        if (!ignoresOptions()) {
            inheritingColumns().forEach(column -> DroppedSettings.note(column).ifPresent(notes::add));
        }
        servers.forEach((name, server) -> {
            if (server.overrides() != null) {
                notes.add("the scorecard does not use the overrides of " + name);
            }
        });
        if (environment.groups() > 1) {
            notes.add("the scorecard measures one of the scenario's groups, with its part of the load");
        }
        return notes;
    }

    private Protocol<?> protocolOf(String column) {
        return Objects.requireNonNull(protocols.get(column(column)));
    }

    private String column(String name) {
        String column =
                protocols.containsKey(name) ? name : Protocols.named(name).name();
        if (!protocols.containsKey(column)) {
            throw new InvalidInputException(
                    "protocol=" + name + " must be one of those compared: " + String.join(", ", protocols.keySet()));
        }
        return column;
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new InvalidInputException(message);
        }
    }
}
