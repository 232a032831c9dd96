package dev.lockstep.scenario.checks;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Plan;
import dev.lockstep.scenario.ReplicaSettings;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An invariant of a cluster whose replicas differ in their options. A protocol creates its invariants for one set of
 * options, and some depend on them, such as a bound that derives from a timeout. This class therefore runs one instance
 * per set of options. It fails when every instance has failed; a violation that only some report is undecided.
 */
final class MixedOptionsInvariant implements Invariant {
    private final List<Invariant> instances;

    /** Whether each set of options has an instance. If not, the protocol does not guarantee the property for all replicas. */
    private final boolean isComplete;

    private final @Nullable InvariantViolation[] violations;
    private int failed;

    private MixedOptionsInvariant(List<Invariant> instances, boolean isComplete) {
        this.instances = instances;
        this.isComplete = isComplete;
        this.violations = new InvariantViolation[instances.size()];
    }

    /** Returns the invariants of a scenario's protocol, covering the options of all replicas. */
    static List<Invariant> of(Plan plan) {
        Scenario scenario = plan.scenario();
        Deployment<?> plain = plan.deployment();
        if (!ReplicaSettings.differInOptions(scenario)) {
            return plain.invariants();
        }
        Set<Record> options = new LinkedHashSet<>(List.of(plain.options()));
        for (ReplicaSettings replica : ReplicaSettings.ofOverridden(scenario).values()) {
            replica.deployments().values().forEach(deployment -> options.add(deployment.options()));
        }
        // a protocol may give several invariants one name
        Map<String, List<Invariant>> byName = new LinkedHashMap<>();
        for (Record variant : options) {
            Map<String, Integer> seen = new TreeMap<>();
            for (Invariant invariant : plain.with(variant, plain.cluster()).invariants()) {
                String key = invariant.name() + " " + seen.merge(invariant.name(), 1, Integer::sum);
                byName.computeIfAbsent(key, unseen -> new ArrayList<>()).add(invariant);
            }
        }
        return byName.values().stream()
                .<Invariant>map(instances -> new MixedOptionsInvariant(instances, instances.size() == options.size()))
                .toList();
    }

    @Override
    public String name() {
        return instances.get(0).name();
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return instances.stream()
                .flatMap(instance -> instance.interests().stream())
                .distinct()
                .toList();
    }

    @Override
    public boolean isDeferrable() {
        return instances.stream().allMatch(Invariant::isDeferrable);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        check(instance -> instance.observe(timeNanos, node, event));
    }

    @Override
    public void finish(long endNanos) {
        check(instance -> instance.finish(endNanos));
    }

    private void check(Consumer<Invariant> step) {
        for (int i = 0; i < violations.length; i++) {
            try {
                if (violations[i] == null) {
                    step.accept(instances.get(i));
                }
            } catch (InvariantViolation violation) {
                violations[i] = violation;
                if (++failed == violations.length && isComplete) {
                    throw violation;
                }
            }
        }
    }

    @Override
    public List<Undecided> undecided() {
        Set<Undecided> all = new LinkedHashSet<>();
        for (int i = 0; i < violations.length; i++) {
            InvariantViolation violation = violations[i];
            if (violation == null) {
                all.addAll(instances.get(i).undecided());
            } else {
                all.add(new Undecided(
                        violation.invariant(),
                        "the whole run",
                        0,
                        "it fails by the options of only some replicas: " + violation.detail()));
            }
        }
        return List.copyOf(all);
    }

    /**
     * Returns the largest count. The instances see the same events, but the property may not apply under some options.
     */
    @Override
    public @Nullable Examined examined() {
        Examined largest = null;
        for (Invariant instance : instances) {
            Examined examined = instance.examined();
            if (examined == null) {
                return null;
            }
            largest = largest == null || examined.count() > largest.count() ? examined : largest;
        }
        return largest;
    }
}
