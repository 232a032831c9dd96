package dev.lockstep.scenario;

import dev.lockstep.control.ControllerConfig;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultIntensity;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.host.CostModel;
import dev.lockstep.library.Libraries;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.defaults.DefaultOrdering;
import dev.lockstep.scenario.defaults.DefaultRate;
import dev.lockstep.scenario.defaults.DefaultSize;
import dev.lockstep.scenario.defaults.DefaultWorkload;
import dev.lockstep.scenario.defaults.OmittedLoad;
import dev.lockstep.scenario.defaults.TypicalCosts;
import dev.lockstep.scenario.syntax.FieldPaths;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.Preload;
import dev.lockstep.workload.Routing;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives a scenario by replacing its values, as repeats, generators, studies and shrinking do. Unlike with a {@link ScenarioBuilder},
 * nothing is bound again: a failing run that is replayed for twice as long does not gain crashes. Only a size, load or duration that was
 * never set still follows the other fields. Each method replaces the field of the same name. Not thread-safe.
 */
@Internal
public final class ScenarioEditor {

    String protocol;
    String name = "unnamed";
    String description = "";
    Record options;
    int nodes;
    int clients = DefaultSize.MIN_CLIENTS;
    int groups = 1;

    @Nullable
    Machines machines;

    @Nullable
    List<ControllerConfig> controllers;

    @Nullable
    Routing routing;

    NetworkConfig network;
    CostModel costs = TypicalCosts.SERVER;
    Disk disk = Disk.defaults();
    Workload workload = OpenLoop.defaults();
    List<ScheduledAction> administration = List.of();

    @Nullable
    RandomAdministration randomAdministration;

    FaultPlan faults = FaultPlan.NONE;

    @Nullable
    FaultIntensity randomFaults;

    Duration duration = DefaultDuration.USUAL;
    /** The value that the field reads as while it is automatic. */
    long eventLimit = 1_000_000_000L;

    boolean shuffleTies;

    @Nullable
    Integer logicalProcesses;

    @Nullable
    Integer runtimeRevision;

    @Nullable
    List<NodeOverride> overrides;

    @Nullable
    List<String> ignoredSettings;

    @Nullable
    List<String> presetNotes;

    @Nullable
    Preload preload;

    @Nullable
    Duration deadline;

    @Nullable
    MeasurementWindow window;

    @Nullable
    Boolean flowControl;

    Checks checks = Checks.defaults();

    @Nullable
    SharedProcess process;

    @Nullable
    Pauses pauses;

    @Nullable
    Churn churn;

    @Nullable
    Memory memory;

    @Nullable
    FaultAssumptions faultModel;

    UnsetFields unset =
            UnsetFields.of("name", "nodes", "clients", "workload", "duration").withAutomatic("eventLimit");

    Written written = Written.NOTHING;

    /** Starts from the defaults of a protocol. */
    public ScenarioEditor(String protocol) {
        Libraries.CORE.require();
        this.protocol = protocol;
        Protocol<?> named = Protocols.named(protocol);
        this.options = named.defaultOptions();
        this.network = DefaultOrdering.networkOf(named);
        this.nodes = Math.max(DefaultSize.REPLICAS, named.fewestReplicas());
    }

    ScenarioEditor(Scenario from, Written written) {
        this.written = written;
        protocol = from.protocol();
        name = from.name();
        description = from.description();
        options = from.options();
        nodes = from.nodes();
        clients = from.clients();
        groups = from.groups();
        machines = from.machines();
        controllers = from.controllers();
        routing = from.routing();
        network = from.network();
        costs = from.costs();
        disk = from.disk();
        workload = from.workload();
        administration = from.administration();
        randomAdministration = from.randomAdministration();
        faults = from.faults();
        randomFaults = from.randomFaults();
        duration = from.duration();
        eventLimit = from.eventLimit();
        shuffleTies = from.shuffleTies();
        logicalProcesses = from.logicalProcesses();
        runtimeRevision = from.runtimeRevision();
        flowControl = from.flowControl();
        overrides = from.overrides();
        ignoredSettings = from.ignoredSettings();
        presetNotes = from.presetNotes();
        preload = from.preload();
        deadline = from.deadline();
        checks = from.checks();
        process = from.process();
        pauses = from.pauses();
        churn = from.churn();
        memory = from.memory();
        faultModel = from.faultModel();
        window = from.window();
        unset = from.unset();
    }

    public ScenarioEditor name(String value) {
        name = value;
        return passed("name");
    }

    public ScenarioEditor nodes(int value) {
        nodes = value;
        return passed("nodes");
    }

    public ScenarioEditor clients(int value) {
        clients = value;
        return passed("clients");
    }

    public ScenarioEditor duration(Duration value) {
        duration = value;
        return passed("duration");
    }

    public ScenarioEditor eventLimit(long value) {
        eventLimit = value;
        return passed("eventLimit");
    }

    public ScenarioEditor description(String value) {
        description = value;
        return passed("description");
    }

    public ScenarioEditor options(Record value) {
        options = value;
        return passed("options");
    }

    public ScenarioEditor groups(int value) {
        groups = value;
        return passed("groups");
    }

    public ScenarioEditor machines(@Nullable Machines value) {
        machines = value;
        return passed("machines");
    }

    public ScenarioEditor routing(Routing value) {
        routing = value;
        return passed("routing");
    }

    public ScenarioEditor disk(Disk value) {
        disk = value;
        return passed("disk");
    }

    public ScenarioEditor preload(@Nullable Preload value) {
        preload = value;
        return passed("preload");
    }

    public ScenarioEditor administration(List<ScheduledAction> value) {
        administration = value;
        return passed("administration");
    }

    public ScenarioEditor randomAdministration(@Nullable RandomAdministration value) {
        randomAdministration = value;
        return passed("randomAdministration");
    }

    public ScenarioEditor controllers(@Nullable List<ControllerConfig> value) {
        controllers = value;
        return passed("controllers");
    }

    public ScenarioEditor faults(FaultPlan value) {
        faults = value;
        return passed("faults");
    }

    public ScenarioEditor randomFaults(@Nullable FaultIntensity value) {
        randomFaults = value;
        return passed("randomFaults");
    }

    public ScenarioEditor faultModel(@Nullable FaultAssumptions value) {
        faultModel = value;
        return passed("faultModel");
    }

    public ScenarioEditor memory(@Nullable Memory value) {
        memory = value;
        return passed("memory");
    }

    public ScenarioEditor pauses(@Nullable Pauses value) {
        pauses = value;
        return passed("pauses");
    }

    public ScenarioEditor churn(@Nullable Churn value) {
        churn = value;
        return passed("churn");
    }

    public ScenarioEditor process(@Nullable SharedProcess value) {
        process = value;
        return passed("process");
    }

    public ScenarioEditor deadline(@Nullable Duration value) {
        deadline = value;
        return passed("deadline");
    }

    public ScenarioEditor shuffleTies(boolean value) {
        shuffleTies = value;
        return passed("shuffleTies");
    }

    public ScenarioEditor overrides(@Nullable List<NodeOverride> value) {
        overrides = value;
        return passed("overrides");
    }

    public ScenarioEditor logicalProcesses(@Nullable Integer value) {
        logicalProcesses = value;
        return passed("logicalProcesses");
    }

    public ScenarioEditor flowControl(@Nullable Boolean value) {
        flowControl = value;
        return passed("flowControl");
    }

    public ScenarioEditor window(@Nullable MeasurementWindow value) {
        window = value;
        return passed("window");
    }

    public ScenarioEditor checks(Checks value) {
        checks = value;
        return passed("checks");
    }

    /** The protocol keeps its own ordering, unless the argument states one. */
    public ScenarioEditor network(NetworkConfig value) {
        network = DefaultOrdering.replacing(network, value, Protocols.named(protocol));
        written = written.passingNetwork(DefaultOrdering.isStatedBy(value));
        return this;
    }

    public ScenarioEditor costs(CostModel value) {
        costs = value;
        written = written.passingCosts();
        return this;
    }

    /** A loop that was created without kinds of operations gets those of the protocol. */
    public ScenarioEditor workload(Workload value) {
        workload = value;
        passed(DefaultWorkload.FIELD);
        unset = unset.withParts(OmittedLoad.in(value));
        return this;
    }

    public ScenarioEditor fault(Fault one) {
        return fault(FaultPlan.of(one));
    }

    /** Adds faults to the earlier ones. */
    public ScenarioEditor fault(FaultPlan more) {
        faults = faults.and(more);
        written = written.appending(FieldPaths.FAULTS, more.faults());
        return this;
    }

    /** Adds an action to the earlier ones. */
    public ScenarioEditor administer(ScheduledAction action) {
        administration =
                Stream.concat(administration.stream(), Stream.of(action)).toList();
        written = written.appending(FieldPaths.ADMINISTRATION, List.of(action));
        return this;
    }

    /** Copies the event limit of another scenario, including whether it is automatic. */
    public ScenarioEditor eventLimitOf(Scenario other) {
        eventLimit(other.eventLimit());
        unset = other.hasSetEventLimit() ? unset : unset.withAutomatic("eventLimit");
        return this;
    }

    /** Records the revision in which the scenario was saved. */
    public ScenarioEditor savedIn(@Nullable Integer revision) {
        runtimeRevision = revision;
        return passed(ScenarioTree.REVISION);
    }

    private ScenarioEditor passed(String field) {
        unset = unset.without(field);
        written = written.passing(field);
        return this;
    }

    /**
     * Returns the scenario, which is ready to run.
     *
     * @throws IllegalArgumentException if a field is invalid or inconsistent with another
     */
    public Scenario build() {
        return toScenario().validated();
    }

    /** Returns the current values, which need not be consistent with each other. */
    public Scenario toScenario() {
        DefaultSize size = new DefaultSize(groups);
        int replicas = unset.contains(DefaultSize.NODES)
                ? size.nodes(Protocols.named(protocol).fewestReplicas())
                : nodes;
        int clientNodes = unset.contains(DefaultSize.CLIENTS) ? size.clients() : clients;
        DefaultRate rate = new DefaultRate(protocol, replicas, groups);
        Workload load = unset.contains(DefaultWorkload.FIELD)
                ? DefaultWorkload.of(rate, options, clientNodes, unset)
                : DefaultWorkload.complete(workload, rate, options, unset);
        return new Scenario(
                name,
                description,
                protocol,
                options,
                replicas,
                clientNodes,
                groups,
                network,
                costs,
                disk,
                load,
                administration,
                randomAdministration,
                faults,
                randomFaults,
                unset.contains(DefaultDuration.FIELD)
                        ? DefaultDuration.of(load, clientNodes, Protocols.named(protocol), options)
                        : duration,
                eventLimit,
                shuffleTies,
                checks,
                process,
                pauses,
                logicalProcesses,
                overrides,
                ignoredSettings,
                preload,
                deadline,
                presetNotes,
                machines,
                routing,
                controllers,
                runtimeRevision,
                memory,
                faultModel,
                window,
                flowControl,
                churn,
                unset.attaching(written));
    }
}
