package dev.lockstep.shrink;

import dev.lockstep.check.Invariant;
import dev.lockstep.data.Comparators;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.replication.CorrectReplicas;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.scenario.checks.InvariantClasses;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.ScriptedOperation;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Protects the deadlines of a user's invariants. Lockstep's checks allow for faults and are undecided in a run that ends too early. A
 * user's invariant may have any deadline, and the only evidence that correct code meets it is the scenario being shrunk. So:
 *
 * <ul>
 *   <li>no outage or retry may become longer;
 *   <li>if an invariant checks at the end, neither the time after the last step nor that after the load may become shorter.
 * </ul>
 *
 * <p>This also applies if another check has failed, because after the fix the shrunk run continues to its end.
 *
 * <p>So a candidate never makes a fault permanent, lengthens the longest outage or the total of faults, or removes replicas
 * during a permanent fault. Nor does one step increase the longest timeout plus one hop by more than 5 %.
 */
final class UserDeadlines {

    /** Allows a network or disk to be simplified if its latency is negligible compared with the timeouts. */
    private static final double MAX_SLOWDOWN = 1.05;

    private final Scenario scenario;
    private final List<Class<?>> invariants;
    private final Outages outages;

    UserDeadlines(Scenario scenario) {
        this.scenario = scenario;
        this.invariants = invariantsOfUser(scenario);
        this.outages = new Outages(scenario);
    }

    /** Returns whether the scenario has an invariant of the user. */
    boolean mayExist() {
        return !invariants.isEmpty();
    }

    /** Returns whether a variant leaves as much time to meet the deadlines as this scenario. */
    boolean areKeptBy(Scenario variant) {
        if (!mayExist()) {
            return true;
        }
        UserDeadlines other = new UserDeadlines(variant);
        return !other.mayExist()
                || (other.outages.areNoLongerThan(outages)
                        && other.retryNanos() <= MAX_SLOWDOWN * retryNanos()
                        && (!other.outages.hasPermanentFault() || variant.nodes() >= scenario.nodes())
                        && (!other.checksAtEnd() || keepsRecoveryTime(other)));
    }

    /** Ends a variant, in whole seconds, once it has had the recovery time of this scenario. Removing steps leaves it with more. */
    Stream<Scenario> trimmed(Scenario variant) {
        if (!checksAtEnd()) {
            return Stream.empty();
        }
        // a run without steps still needs its time to start
        Duration end = Comparators.max(
                earliestEnd(new UserDeadlines(variant)),
                Steps.firstBegin(scenario).plus(afterSteps()));
        return Steps.built(variant.edit().duration(Duration.ofSeconds(ScenarioSimplifier.wholeSeconds(end)))).stream()
                .filter(new FaultModel(variant)::admits);
    }

    private boolean keepsRecoveryTime(UserDeadlines other) {
        return other.scenario.duration().compareTo(earliestEnd(other)) >= 0
                && (other.scenario.clients() == 0 || other.afterLoad().compareTo(afterLoad()) >= 0);
    }

    private Duration earliestEnd(UserDeadlines other) {
        // if steps may last until the end, the recovery time is unknown
        Duration recovered = other.outages.hasEndlessTrigger() || afterSteps().isNegative()
                ? scenario.duration()
                : other.outages.lastChange().plus(afterSteps());
        return afterLoad().isZero()
                ? recovered
                : Comparators.max(
                        recovered, other.loadStop().orElse(Duration.ZERO).plus(afterLoad()));
    }

    private Duration afterSteps() {
        return scenario.duration().minus(outages.lastChange());
    }

    private Duration afterLoad() {
        return Comparators.max(
                Duration.ZERO, loadStop().map(scenario.duration()::minus).orElse(Duration.ZERO));
    }

    private Optional<Duration> loadStop() {
        return scenario.clients() == 0 ? Optional.empty() : stopOf(scenario.workload());
    }

    private static Optional<Duration> stopOf(Workload load) {
        if (load instanceof Phases phases) {
            return stopOf(phases.phases().getLast());
        }
        return load instanceof Script script
                ? Optional.of(
                        script.operations().stream().map(ScriptedOperation::at).reduce(Duration.ZERO, Comparators::max))
                : Optional.ofNullable(load.stop());
    }

    private long retryNanos() {
        return new FaultModel(scenario).retryRound().toNanos();
    }

    boolean checksAtEnd() {
        return invariants.stream().anyMatch(UserDeadlines::overridesFinish);
    }

    private static boolean overridesFinish(Class<?> type) {
        try {
            return type.getMethod("finish", long.class).getDeclaringClass() != Invariant.class;
        } catch (NoSuchMethodException | NoClassDefFoundError unreadable) {
            return true;
        }
    }

    /** Returns the classes in {@code checks.custom}, and those of the protocol's invariants that are not part of Lockstep. */
    private static List<Class<?>> invariantsOfUser(Scenario scenario) {
        List<Class<?>> types = new ArrayList<>(InvariantClasses.of(scenario).types());
        Deployment<?> group = Deployment.ofOneGroup(scenario);
        if (isOfUser(group.protocol().getClass())) {
            Duration hop = scenario.checks().synchronousHop();
            List<Invariant> declared = new ArrayList<>(scenario.checks().invariants() ? group.invariants() : List.of());
            if (hop != null) {
                declared.addAll(group.convergence(new Synchrony(Duration.ZERO, hop)));
            }
            declared.stream()
                    .map(invariant -> CorrectReplicas.unwrapped(invariant).getClass())
                    .filter(UserDeadlines::isOfUser)
                    .forEach(types::add);
        }
        return types;
    }

    private static boolean isOfUser(Class<?> type) {
        return !type.getName().startsWith("dev.lockstep.");
    }
}
