package dev.lockstep.scenario.results;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import dev.lockstep.check.Undecided;
import dev.lockstep.check.ViolationFacts;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.measure.waits.Recovery;
import dev.lockstep.measure.waits.Watchdog;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Plan;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.checks.CheckLedger;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.scenario.faults.ClockDrift;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Annotates the verdicts of a finished run with the faults that exceeded the protocol's {@link FaultModel}, and the
 * data that they destroyed. Only faults that had an effect count, and each group has its own fault budget. No verdict
 * changes.
 */
final class ExcessFaults {

    private static final int MAX_NAMED = 4;

    /** These behaviours only drop, delay or duplicate messages, as any network may. */
    private static final List<String> BENIGN_BEHAVIOURS = List.of("silent", "replay", "outdated");

    private final Scenario scenario;
    private final Deployment<?> deployment;
    private final GroupIds groups;
    private final FaultOutcomes outcomes;
    private final AcknowledgedWrites writes;
    private final ListMultimap<Integer, NodeFault> byGroup =
            MultimapBuilder.treeKeys().arrayListValues().build();

    /** The effective faults that may end a clock fault early. */
    private final List<Fault> heals;

    ExcessFaults(Plan plan, FaultOutcomes outcomes, AcknowledgedWrites writes) {
        this.scenario = plan.scenario();
        this.deployment = plan.deployment();
        this.groups = GroupIds.of(scenario.groups(), scenario.cluster());
        this.outcomes = outcomes.perReplica(groups.all());
        for (Fault fault : this.outcomes.effective().faults()) {
            if (fault instanceof NodeFault onNode
                    && groups.all().isReplica(onNode.node().id())) {
                byGroup.put(groups.groupOf(onNode.node().id()), onNode);
            }
        }
        this.writes = writes;
        this.heals = outcomes.effective().faults().stream()
                .filter(fault -> FaultType.of(fault) == FaultType.HEAL)
                .toList();
    }

    /**
     * Appends to a violation the excess faults that began before it in its group. A lost quorum is omitted, because it
     * excuses no violation.
     */
    Violation explain(Violation violation) {
        ViolationFacts facts = violation.facts();
        long untilNanos = Objects.requireNonNullElse(facts.occurredNanos(), violation.timeNanos());
        Integer stated = facts.group();
        List<Integer> involved = stated != null
                ? List.of(stated)
                : Stream.concat(facts.nodes().stream(), Stream.of(violation.node()))
                        .filter(node -> node >= 0 && node < groups.all().size())
                        .map(groups::groupOf)
                        .toList();
        String note = note(
                group -> involved.isEmpty() || involved.contains(group) ? ofSafety(group, untilNanos) : Stream.empty());
        String stacks = violation.detail().substring(violation.summary().length());
        return new Violation(
                violation.invariant(),
                join(violation.summary(), note) + stacks,
                violation.event(),
                violation.timeNanos(),
                violation.node(),
                facts);
    }

    /**
     * Adds the excess faults to the ledger of a run without a violation. A lost quorum is added to the reason of an
     * undecided liveness check if there is one, and everything else to that of the first check that ran.
     */
    CheckLedger explain(CheckLedger ledger) {
        if (ledger.violation() != null || outcomes.effective().size() == 0) {
            return ledger;
        }
        Predicate<CheckResult> ran = check -> check.status() != CheckStatus.NOT_RUN;
        Predicate<CheckResult> stalled = check -> check.status() == CheckStatus.UNDECIDED
                && (check.name().equals(Watchdog.NAME) || check.name().equals(Recovery.NAME));
        CheckLedger noted = withNote(ledger, ran, note(group -> ofSafety(group, Long.MAX_VALUE)));
        return withNote(noted, ledger.checks().stream().anyMatch(stalled) ? stalled : ran, note(this::lostQuorum));
    }

    private CheckLedger withNote(CheckLedger ledger, Predicate<CheckResult> fits, String note) {
        Optional<CheckResult> first = ledger.checks().stream()
                .filter(fits)
                .findFirst()
                .or(() -> ledger.checks().stream().findFirst());
        if (note.isEmpty() || first.isEmpty()) {
            return ledger;
        }
        CheckResult old = first.get();
        CheckResult noted = old.because(join(old.reason(), note), old.kind());
        return new CheckLedger(
                ledger.checks().stream()
                        .map(check -> check.equals(old) ? noted : check)
                        .toList(),
                ledger.observing(),
                withReason(ledger.undecided(), old, noted.reason()));
    }

    /** Replaces the reason in the parts of a check. A note covers all groups, so only the first of them gets it. */
    private List<Undecided> withReason(List<Undecided> undecided, CheckResult old, String reason) {
        List<Undecided> parts = new ArrayList<>(undecided);
        IntStream.range(0, parts.size())
                .filter(i -> undecided.get(i).check().equals(old.name())
                        && undecided.get(i).reason().equals(old.reason()))
                .limit(groups.groups() == 1 ? parts.size() : 1)
                .forEach(i -> parts.set(
                        i,
                        new Undecided(
                                old.name(), parts.get(i).about(), parts.get(i).operations(), reason)));
        return parts;
    }

    private String note(IntFunction<Stream<String>> ofGroup) {
        if (outcomes.effective().size() == 0) {
            return "";
        }
        List<String> parts = IntStream.range(0, groups.groups())
                .boxed()
                .flatMap(group -> ofGroup.apply(group)
                        .map(part -> groups.groups() == 1 ? part : "in group " + group + ", " + part))
                .toList();
        return parts.isEmpty()
                ? ""
                : "outside the fault model of " + scenario.protocol() + ": " + abbreviate(parts, "; ");
    }

    private Stream<String> ofSafety(int group, long untilNanos) {
        List<NodeFault> faults = ofReplicas(group)
                .filter(fault -> fault.at().toNanos() <= untilNanos)
                .toList();
        return Stream.concat(faultyReplicas(group, faults), clockDrift(faults));
    }

    /**
     * Describes the faulty replicas of a group if there are more than tolerated. A replica that lost synced data counts
     * as Byzantine, unless the protocol needs no quorum.
     */
    private Stream<String> faultyReplicas(int group, List<NodeFault> faults) {
        int tolerated = deployment.survivedByzantine();
        boolean reliesOnDisks = deployment.quorum() > 0 && !deployment.needsNoQuorum();
        List<NodeFault> offending = new ArrayList<>();
        Set<Integer> faulty = new TreeSet<>();
        for (NodeFault fault : faults) {
            if (FaultType.of(fault) == FaultType.REBOOT
                    && deployment.recoversByReboot()
                    && faulty.size() <= tolerated) {
                offending.removeIf(earlier -> FaultType.of(earlier).end() == FaultType.End.REBOOT
                        && earlier.node().equals(fault.node()));
                faulty = replicas(offending);
            } else if (fault instanceof NodeFault.Byzantine byzantine
                    ? tolerated > 0 || !BENIGN_BEHAVIOURS.contains(byzantine.behaviour())
                    : reliesOnDisks && outcomes.lostData().containsKey(fault)) {
                offending.add(fault);
                faulty.add(fault.node().id());
            }
        }
        if (faulty.size() <= tolerated) {
            return Stream.empty();
        }
        List<String> named = offending.stream().map(one -> withLoss(one, group)).toList();
        return Stream.of(faulty.size() + (faulty.size() == 1 ? " replica" : " replicas")
                + " with lost data or Byzantine behaviour (" + tolerated + " tolerated): " + abbreviate(named, ", "));
    }

    private String withLoss(NodeFault fault, int group) {
        String lost = outcomes.lostData().get(fault);
        if (lost == null) {
            return quoted(fault);
        }
        long acknowledged = writes.rolledBackBy(fault, group).orElse(0);
        return quoted(fault) + " (lost " + lost
                + (acknowledged == 0
                        ? ""
                        : ", from a period with " + NumberFormats.counted(acknowledged, "acknowledged write"))
                + ")";
    }

    private Stream<String> clockDrift(List<NodeFault> faults) {
        List<NodeFault.Clock> clocks = faults.stream()
                .filter(NodeFault.Clock.class::isInstance)
                .map(NodeFault.Clock.class::cast)
                .filter(clock -> clock.driftPartsPerMillion() != 0)
                .toList();
        if (clocks.isEmpty() || !FaultModel.boundsClockDrift(scenario)) {
            return Stream.empty();
        }
        double tolerated = deployment.toleratedClockDrift();
        List<NodeFault.Clock> excess = ClockDrift.excess(
                clocks,
                new FaultPlan(List.copyOf(clocks)).and(new FaultPlan(heals)),
                scenario.duration(),
                groups.one().replicas(),
                tolerated);
        String percent = BigDecimal.valueOf(tolerated)
                .movePointRight(2)
                .stripTrailingZeros()
                .toPlainString();
        return excess.isEmpty()
                ? Stream.empty()
                : Stream.of("clocks drifted apart by more than the tolerated " + percent + " %: " + named(excess));
    }

    /**
     * Describes the permanent loss of a group's quorum. Skipped if administrative actions may change the membership,
     * because the quorum is then unknown.
     */
    private Stream<String> lostQuorum(int group) {
        if (deployment.needsNoQuorum()
                || !scenario.administration().isEmpty()
                || scenario.controllers() != null
                || scenario.randomAdministration() != null) {
            return Stream.empty();
        }
        List<NodeFault> down = ofReplicas(group)
                .filter(fault -> FaultType.of(fault).nodeState() == FaultType.NodeState.DOWN)
                .filter(outcomes.endless()::contains)
                .toList();
        int survived = deployment
                .newQuorum()
                .survivedFailures(down.stream()
                        .map(fault -> groups.within(fault.node().id()))
                        .toList());
        return survived == down.size()
                ? Stream.empty()
                : Stream.of(replicas(down).size() + " of " + groups.one().replicas()
                        + " replicas are down permanently, leaving no quorum of " + deployment.quorum() + " since "
                        + DurationText.format(down.get(survived).at()) + ": " + named(down));
    }

    /** Returns the effective faults of a group's replicas, in the order in which they began. */
    private Stream<NodeFault> ofReplicas(int group) {
        return byGroup.get(group).stream().sorted(Comparator.comparing(Fault::at));
    }

    private static Set<Integer> replicas(List<NodeFault> faults) {
        return faults.stream().map(fault -> fault.node().id()).collect(Collectors.toCollection(TreeSet::new));
    }

    private String named(List<? extends Fault> faults) {
        return abbreviate(faults.stream().map(this::quoted).toList(), ", ");
    }

    private String quoted(Fault fault) {
        return '"' + fault.text(scenario.cluster()) + '"';
    }

    private static String abbreviate(List<String> items, String separator) {
        return items.size() <= MAX_NAMED
                ? String.join(separator, items)
                : String.join(separator, items.subList(0, MAX_NAMED)) + " and " + (items.size() - MAX_NAMED) + " more";
    }

    private static String join(String text, String note) {
        return text.isEmpty() || note.isEmpty() ? text + note : text + "; " + note;
    }
}
