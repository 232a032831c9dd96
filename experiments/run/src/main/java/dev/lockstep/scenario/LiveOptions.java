package dev.lockstep.scenario;

import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.host.Host;
import dev.lockstep.node.Internal;
import dev.lockstep.node.NodeFactory;
import dev.lockstep.protocol.Reconfigure;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.protocol.Tunable;
import dev.lockstep.scenario.syntax.FieldAssignment;
import dev.lockstep.scenario.syntax.JsonTrees;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The options of one run's replicas, which can change without a restart. A live change takes precedence over the
 * scenario, over overrides that are not live, and over earlier changes.
 *
 * <p>Changes come from the host's actions, one at a time. The factories may run on any thread.
 */
@Internal
public final class LiveOptions {

    private final Scenario scenario;
    private final Deployment<?> initial;
    private final ReplicaSettings plain;
    private final SortedMap<Integer, ReplicaSettings> overridden;

    /** The latest start of each overridden replica on its own clock, which selects the options that it runs with. */
    private final Map<Integer, Long> startNanos = new ConcurrentHashMap<>();

    /** By replica, or null for one that has not changed. Empty before the first change; replaced, never modified. */
    private volatile @Nullable ReplicaSettings[] changed = new ReplicaSettings[0];

    private Deployment<?> common;

    public LiveOptions(Scenario scenario, Deployment<?> deployment) {
        this.scenario = scenario;
        this.initial = deployment;
        this.common = deployment;
        this.plain = ReplicaSettings.of(scenario, deployment);
        this.overridden = ReplicaSettings.ofOverridden(scenario);
    }

    /**
     * Validates all overrides of a scenario, the live ones in the order in which they take effect.
     *
     * @throws IllegalArgumentException if one is invalid; the message names it and its field
     */
    public static void validate(Scenario scenario) {
        if (scenario.overrides() == null) {
            return;
        }
        LiveOptions options = new LiveOptions(scenario, scenario.deployment());
        for (NodeOverride override : options.scheduled()) {
            try {
                options.retain(override.nodes(), Objects.requireNonNull(override.options()));
            } catch (IllegalArgumentException e) {
                int index = Objects.requireNonNull(scenario.overrides()).indexOf(override);
                throw new IllegalArgumentException("overrides[" + index + "]." + e.getMessage(), e);
            }
        }
    }

    /** Returns the protocol's options that can change without a restart. */
    public List<Tunable> tunables() {
        return initial.protocol().tunables().stream().filter(Tunable::isLive).toList();
    }

    /** Returns the scenario's options with the changes that were made to all replicas. */
    public Record current() {
        return common.options();
    }

    /**
     * Returns an option of {@link #current} in scenario syntax.
     *
     * @throws IllegalArgumentException if the protocol has no such option
     */
    public String value(String path) {
        JsonNode value = LockstepMapper.json()
                .toTree(current())
                .at("/" + path.replaceFirst("^options\\.", "").replace('.', '/'));
        if (value.isMissingNode()) {
            throw new IllegalArgumentException(
                    "option=" + path + " must be an option of protocol " + scenario.protocol() + " that has a value");
        }
        return value.isValueNode() ? JsonNodes.text(value) : value.toString();
    }

    /** Returns whether {@link #prepare} would accept a change. Changes nothing. */
    public boolean accepts(Map<String, String> values) {
        try {
            ObjectNode changes = tree(values);
            settingsAfter(allReplicas(), changes);
            applied(common, changes);
            return true;
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }

    /**
     * Validates and retains a change of options, and returns the task that sends it to all replicas. Those that are
     * down get the values when they start.
     *
     * @param values the new values in scenario syntax, by their path below {@code options}
     * @throws IllegalArgumentException if an option is unknown, needs a restart or has an invalid value. Nothing
     *     changes then
     */
    public Runnable prepare(Host host, Map<String, String> values) {
        List<Integer> replicas = allReplicas();
        retain(replicas, tree(values));
        return () -> send(host, replicas);
    }

    /** Schedules the scenario's live overrides. Call this once, before the run begins. */
    public void installOn(Host host) {
        // one action per instant, because a host may shuffle simultaneous actions
        SortedMap<Duration, List<NodeOverride>> byTime = new TreeMap<>();
        scheduled()
                .forEach(one -> byTime.computeIfAbsent(from(one), time -> new ArrayList<>())
                        .add(one));
        byTime.forEach((time, overrides) -> host.schedule(
                time.toNanos(),
                running ->
                        overrides.forEach(one -> change(running, one.nodes(), Objects.requireNonNull(one.options())))));
    }

    /** Returns the settings that overrides give a replica at the start of the run, or null if there are none. */
    public @Nullable ReplicaSettings overriddenSettings(int replica) {
        return overridden.get(replica);
    }

    /**
     * Returns the factory of the replicas without {@link #overriddenSettings}.
     *
     * @param unchanged creates a replica with the scenario's options
     */
    public NodeFactory factory(NodeFactory unchanged) {
        return context -> {
            ReplicaSettings settings = changedSettings(context.id());
            return (settings == null ? unchanged : settings.deploymentAt(0).replica()).create(context);
        };
    }

    /**
     * Returns the factory of a replica with {@link #overriddenSettings}.
     *
     * @param onStart receives the time of each start, in nanoseconds on the replica's clock
     */
    public NodeFactory factory(int replica, LongConsumer onStart) {
        return context -> {
            long nowNanos = context.monotonicNanos();
            onStart.accept(nowNanos);
            startNanos.put(replica, nowNanos);
            return settings(replica).deploymentAt(nowNanos).replica().create(context);
        };
    }

    /** Returns the options of a node that starts at this time on its clock. */
    public Record optionsAt(int node, long nanos) {
        return (node < scenario.nodes() ? settings(node) : plain)
                .deploymentAt(nanos)
                .options();
    }

    /** Returns all options that a node can start with, in the order in which they take effect. */
    public List<Record> optionsOfStarts(int node) {
        return overridden.getOrDefault(node, plain).deployments().values().stream()
                .<Record>map(Deployment::options)
                .toList();
    }

    private void change(Host host, List<Integer> replicas, ObjectNode changes) {
        retain(replicas, changes);
        send(host, replicas);
    }

    private void send(Host host, List<Integer> replicas) {
        Map<Record, Reconfigure> messages = new IdentityHashMap<>();
        for (int replica : replicas) {
            if (host.isUp(replica)) {
                long started = startNanos.getOrDefault(replica, 0L);
                Record options = settings(replica).deploymentAt(started).options();
                host.input(replica, messages.computeIfAbsent(options, Reconfigure::new));
            }
        }
    }

    private List<Integer> allReplicas() {
        return IntStream.range(0, scenario.nodes()).boxed().toList();
    }

    private static ObjectNode tree(Map<String, String> values) {
        ObjectNode fields = JsonTrees.emptyObject();
        values.forEach((path, value) -> FieldAssignment.parse(path.replaceFirst("^options\\.", "") + "=" + value)
                .applyTo(fields));
        return fields;
    }

    /** Validates a change and stores its result. */
    private void retain(List<Integer> replicas, ObjectNode changes) {
        @Nullable ReplicaSettings[] next = settingsAfter(replicas, changes);
        if (replicas.stream().distinct().count() == next.length) {
            common = applied(common, changes);
        }
        changed = next;
    }

    /** Validates a change and returns the next value of {@link #changed}. Replicas with equal options share the work. */
    private @Nullable ReplicaSettings[] settingsAfter(List<Integer> replicas, ObjectNode changes) {
        requireLive("", changes, changes);
        Map<Record, Deployment<?>> byOptions = new HashMap<>();
        Function<Deployment<?>, Deployment<?>> apply =
                before -> byOptions.computeIfAbsent(before.options(), unseen -> applied(before, changes));
        Map<ReplicaSettings, ReplicaSettings> bySettings = new IdentityHashMap<>();
        @Nullable ReplicaSettings[] next = new ReplicaSettings[scenario.nodes()];
        System.arraycopy(changed, 0, next, 0, changed.length);
        for (int replica : replicas) {
            next[replica] = bySettings.computeIfAbsent(settings(replica), before -> {
                NavigableMap<Long, Deployment<?>> deployments = new TreeMap<>(before.deployments());
                deployments.replaceAll((nanos, deployment) -> apply.apply(deployment));
                return new ReplicaSettings(deployments, before.costs(), before.disk());
            });
        }
        return next;
    }

    /** The checks derive their time limits from the options at the start, so a change must stay within them. */
    private Deployment<?> applied(Deployment<?> before, ObjectNode changes) {
        Deployment<?> after = before.overridden(changes);
        if (!after.timeouts().equals(before.timeouts())) {
            throw new IllegalArgumentException(
                    "options=" + changes + " must not change the protocol's timeouts without a restart");
        }
        Duration hop = scenario.checks().synchronousHop();
        if (hop != null && !ReplicaSettings.differInOptions(scenario)) {
            Synchrony synchrony = new Synchrony(Duration.ZERO, hop);
            Duration checked = initial.patience(synchrony);
            Duration needed = after.patience(synchrony);
            if (checked != null && (needed == null || needed.compareTo(checked) > 0)) {
                throw new IllegalArgumentException("options=" + changes
                        + " must not lengthen the protocol's liveness bound while checks.synchronousHop is set");
            }
        }
        return after;
    }

    private void requireLive(String path, JsonNode value, ObjectNode changes) {
        List<String> live = tunables().stream().map(Tunable::option).toList();
        if (live.contains(path)) {
            return;
        } else if (value.isObject()) {
            String prefix = path.isEmpty() ? "" : path + ".";
            value.properties().forEach(field -> requireLive(prefix + field.getKey(), field.getValue(), changes));
            return;
        }
        JsonNode known = LockstepMapper.json().toTree(initial.options());
        if (known.at("/" + path.replace('.', '/')).isMissingNode()) {
            // reports an unknown name with a suggestion
            JsonTrees.bindUnder("options", initial.options(), changes);
        }
        String protocol = initial.protocol().name();
        throw new IllegalArgumentException("options." + path + " needs a restart to change; "
                + (live.isEmpty()
                        ? "protocol " + protocol + " has no live options"
                        : "the live options of " + protocol + " are " + String.join(", ", live)));
    }

    private List<NodeOverride> scheduled() {
        return Objects.requireNonNullElse(scenario.overrides(), List.<NodeOverride>of()).stream()
                .filter(NodeOverride::appliesLive)
                .sorted(Comparator.comparing(LiveOptions::from))
                .toList();
    }

    private static Duration from(NodeOverride live) {
        return Objects.requireNonNull(live.from());
    }

    private ReplicaSettings settings(int replica) {
        ReplicaSettings settings = changedSettings(replica);
        return settings != null ? settings : overridden.getOrDefault(replica, plain);
    }

    private @Nullable ReplicaSettings changedSettings(int replica) {
        @Nullable ReplicaSettings[] all = changed;
        return all.length == 0 ? null : all[replica];
    }
}
