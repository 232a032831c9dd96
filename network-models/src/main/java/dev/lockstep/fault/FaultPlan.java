package dev.lockstep.fault;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.Quantities;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.data.Shorthand;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The faults of a run. In text it is the list of its faults. The order matters only among faults that begin at the same
 * instant.
 *
 * @param faults in the order in which they were written
 */
@Shorthand
public record FaultPlan(List<Fault> faults) {

    /** No faults. */
    public static final FaultPlan NONE = new FaultPlan(List.of());

    /** Repetition stops with an error here, before a mistyped unit exhausts the heap. */
    static final int MAX_REPEATED = 100_000;

    /** Copies the list. */
    public FaultPlan {
        faults = List.copyOf(faults);
    }

    /** A plan of these faults. */
    public static FaultPlan of(Fault... faults) {
        return new FaultPlan(List.of(faults));
    }

    /** Number of faults. */
    public int size() {
        return faults.size();
    }

    /** This plan with one more fault at its end. */
    public FaultPlan with(Fault fault) {
        List<Fault> more = new ArrayList<>(faults);
        more.add(fault);
        return new FaultPlan(more);
    }

    /** This plan followed by the faults of another. */
    public FaultPlan and(FaultPlan other) {
        List<Fault> both = new ArrayList<>(faults);
        both.addAll(other.faults);
        return new FaultPlan(both);
    }

    /**
     * This plan {@code times} times in all, each copy {@code every} later than the one before.
     *
     * @throws IllegalArgumentException if that makes more than 100,000 faults
     */
    public FaultPlan repeated(Duration every, int times) {
        Quantities.requirePositive("every", every);
        if (times < 1) {
            throw new IllegalArgumentException("times=" + times + " must be at least 1");
        }
        if ((long) times * size() > MAX_REPEATED) {
            throw new IllegalArgumentException("every=" + DurationText.format(every) + " must not yield more than "
                    + MAX_REPEATED + " faults; repeat less often, or set a lower times or until");
        }
        List<Fault> all = new ArrayList<>();
        for (int round = 0; round < times; round++) {
            for (Fault fault : faults) {
                all.add((Fault) RecordCopy.with((Record) fault, "at", fault.at().plus(every.multipliedBy(round))));
            }
        }
        return new FaultPlan(all);
    }

    /**
     * This plan as often as all of its faults start before {@code until}, each copy {@code every} later than the one before.
     *
     * @throws IllegalArgumentException if not even the first copy does, or if that makes more than 100,000 faults
     */
    public FaultPlan repeatedUntil(Duration every, Duration until) {
        Quantities.requirePositive("every", every);
        Duration last = faults.stream().map(Fault::at).max(Duration::compareTo).orElse(Duration.ZERO);
        Quantities.requireAbove("until", until, "at", last);
        long repetitions = until.minus(last).minusNanos(1).dividedBy(every);
        return repeated(every, (int) Math.min(MAX_REPEATED, repetitions) + 1);
    }

    /**
     * This plan without one of its faults; the others stay what they were.
     *
     * @throws IndexOutOfBoundsException if there is no such fault
     */
    public FaultPlan without(int index) {
        List<Fault> fewer = new ArrayList<>(faults);
        fewer.remove(index);
        return new FaultPlan(fewer);
    }

    /**
     * Checks that the plan can be carried out.
     *
     * @param cluster the nodes there are
     * @param roleNames the roles there are
     * @param behaviours the Byzantine behaviours there are
     * @throws IllegalArgumentException naming the fault, the node, role or behaviour, and what is allowed
     */
    public void validate(Cluster cluster, Collection<String> roleNames, Behaviours behaviours) {
        for (int i = 0; i < faults.size(); i++) {
            Fault fault = faults.get(i);
            String problem = FaultType.handler(fault).problem(fault, cluster, behaviours);
            if (problem != null) {
                throw new IllegalArgumentException("faults[" + i + "]: " + problem + ", in " + fault.text());
            }
            for (NodeTarget target : fault.targets()) {
                boolean known = target.isRole() ? roleNames.contains(target.role()) : target.id() < cluster.size();
                if (!known) {
                    throw new IllegalArgumentException("faults[" + i + "]: node=" + target
                            + " must be a node id from 0 to " + (cluster.size() - 1)
                            + (roleNames.isEmpty() ? "" : " or one of these roles: " + String.join(", ", roleNames))
                            + ", in "
                            + fault.text());
                }
            }
        }
    }

    /** Its faults, each trigger followed by those that it lists, whose times and targets are relative to a firing. */
    @Internal
    public Stream<Fault> flattened() {
        return faults.stream()
                .flatMap(fault -> fault instanceof Trigger trigger
                        ? Stream.concat(Stream.of(fault), trigger.inject().stream())
                        : Stream.of(fault));
    }

    /** Whether one of its faults is a {@link Trigger}. */
    @Internal
    public boolean hasTrigger() {
        return faults.stream().anyMatch(Trigger.class::isInstance);
    }

    /** The nodes that may need a wrapper: those that its faults name, or all if one of them names a role. */
    @Internal
    public BitSet nodesNeeding(FaultType.Wrapper wrapper, Cluster cluster) {
        BitSet nodes = new BitSet();
        for (Fault fault : flattened().toList()) {
            if (FaultType.of(fault).wrapper() == wrapper) {
                for (NodeTarget target : FaultType.subjects(fault)) {
                    if (target.isRole()) {
                        nodes.set(0, cluster.size());
                    } else {
                        nodes.set(target.id());
                    }
                }
            }
        }
        return nodes;
    }

    /** One fault per line, in the words of {@link Fault#text()}. An empty plan is an empty text. */
    @Override
    public String toString() {
        return faults.stream().map(Fault::text).collect(Collectors.joining("\n"));
    }

    /**
     * Reads a plan from YAML.
     *
     * @throws dev.lockstep.data.InvalidInputException if the text is no plan
     */
    public static FaultPlan fromYaml(String yaml) {
        return LockstepMapper.yaml().read(yaml, FaultPlan.class);
    }

    /** The plan as YAML. */
    public String toYaml() {
        return LockstepMapper.yaml().write(this);
    }
}
