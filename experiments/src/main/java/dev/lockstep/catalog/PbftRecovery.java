package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.Faults;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.network.Networks;
import dev.lockstep.pbft.ClientOptions;
import dev.lockstep.pbft.LogOptions;
import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.pbft.RecoveryOptions;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.ExperimentSession;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Trial;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Proactive recovery (Castro and Liskov, TOCS 2002, §5): an attacker compromises all four replicas, one after another,
 * and agreement still holds.
 *
 * <p>Every three seconds the attacker takes over the next replica, which equivocates in all phases and writes a false
 * state, log and view to its disk. One second later the watchdog reboots it with correct code. The replica distrusts
 * its disk, asks the others for their progress, requests recovery, and fetches whatever proves to be wrong. At most one
 * replica is faulty or recovering at any time.
 *
 * <p>What to expect: all checks pass, and each of the eight recoveries takes a few tenths of a second, ending before
 * the next compromise. {@code windowOfVulnerabilitySeconds} is the interval within which at most f replicas may be
 * compromised; it follows from the watchdog period and the longest recovery.
 *
 * <p>With {@code --set experiment.recovery=false}, no replica is rebooted. The second compromise exceeds f, agreement
 * breaks, and the report names both replicas.
 */
public final class PbftRecovery implements CatalogEntry {

    private static final int REPLICAS = 4;
    private static final int ROUNDS = 2;
    private static final Duration FIRST = Duration.ofSeconds(2);
    private static final Duration EVERY = Duration.ofSeconds(3);
    private static final Duration UNNOTICED = Duration.ofSeconds(1);
    private static final Duration DOWN = Duration.ofMillis(200);

    /** The targets of equivocation. Each set is used by two consecutive Byzantine replicas. Node 4 is a client. */
    private static final int[][] VICTIMS = {{3, 4}, {1, 4}};

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "pbft-recovery";
    }

    @Override
    public String description() {
        return "PBFT proactive recovery while replicas are compromised one by one";
    }

    @Override
    public PbftRecoverySetup parameters() {
        return PbftRecoverySetup.DEFAULTS;
    }

    @Override
    public Scenario scenario() {
        return CatalogEntries.builder(this, "pbft")
                .nodes(REPLICAS)
                .clients(3)
                .options(PbftOptions.DEFAULTS
                        // recovery completes when the log has advanced by its full length
                        .withLog(new LogOptions(16, 32))
                        .withTimeouts(Duration.ofMillis(300), Duration.ofMillis(100))
                        .withClients(ClientOptions.DEFAULTS.withRetryTimeout(Duration.ofMillis(250)))
                        // one replica at a time
                        .withRecovery(new RecoveryOptions(EVERY.multipliedBy(REPLICAS))))
                .network(Networks.mesh(Duration.ofMillis(1), Duration.ofMillis(10))
                        .withDatagrams())
                .workload(Workloads.closedLoop(4)
                        .withThinkTime(Duration.ofMillis(20))
                        .startingAt(Duration.ofMillis(100))
                        .until(Duration.ofSeconds(28))
                        .withOperations(Workloads.uniformKeys(10)
                                .withReadShare(0.3)
                                .withValueBytes(50)
                                .withPuts(4)
                                .withAppends(1)
                                .withCompareAndSets(1)
                                .withDeletes(1)))
                .faults(attack())
                .checks(Checks.defaults()
                        .withWatchdog(Duration.ofSeconds(4))
                        .withRecovery(Duration.ofSeconds(10))
                        .withLinearizability())
                .duration(Duration.ofSeconds(40))
                .build();
    }

    @Override
    public void run(ExperimentSession session) {
        Scenario scenario = session.scenario();
        if (!session.parameters(PbftRecoverySetup.class).recovery()) {
            scenario = withoutRecovery(scenario);
        }
        Scenario chosen = scenario;
        if (session.trials() == 1) {
            session.print(session.run(chosen, session.seed()));
        } else {
            session.printTrials(session.runTrials(trial -> Trial.of(chosen)), new TreeMap<>());
        }
    }

    /** Returns the scenario with the same attack, but without reboots or proactive recovery. */
    static Scenario withoutRecovery(Scenario scenario) {
        if (!(scenario.options() instanceof PbftOptions options)) {
            throw new InvalidInputException("protocol=" + scenario.protocol() + " must be pbft in this experiment");
        }
        List<Fault> left = scenario.faults().faults().stream()
                .filter(fault -> FaultType.of(fault) != FaultType.REBOOT)
                .toList();
        return scenario.toBuilder()
                .options(options.withRecovery(RecoveryOptions.OFF))
                .faults(new FaultPlan(left))
                .build();
    }

    private static FaultPlan attack() {
        List<Fault> faults = new ArrayList<>();
        for (int turn = 0; turn < ROUNDS * REPLICAS; turn++) {
            Faults.OnNode replica =
                    Faults.at(FIRST.plus(EVERY.multipliedBy(turn))).node(turn % REPLICAS);
            faults.add(replica.byzantine("corrupt-storage"));
            faults.add(replica.byzantine("equivocate").against(VICTIMS[turn / 2 % VICTIMS.length]));
        }
        Duration until = FIRST.plus(EVERY.multipliedBy(ROUNDS * REPLICAS));
        faults.addAll(NodeFault.Reboot.inTurn(REPLICAS, FIRST.plus(UNNOTICED), EVERY, DOWN, until));
        return new FaultPlan(faults);
    }
}
