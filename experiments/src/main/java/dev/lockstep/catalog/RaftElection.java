package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.host.CostModel;
import dev.lockstep.network.Networks;
import dev.lockstep.node.CongestionControl;
import dev.lockstep.raft.ElectionOptions;
import dev.lockstep.raft.Persistence;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Disk;
import dev.lockstep.scenario.ExperimentSession;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * How long a Raft cluster is without a leader, over many trials of one election with different seeds.
 *
 * <p>The defaults give the middle curve of Figure 16 in the Raft paper (Ongaro and Ousterhout, USENIX ATC 2014, §9.3):
 * five servers with timeouts of 150 to 300 ms and different logs, a leader that crashes at a random point in the
 * heartbeat interval, and servers that block while they persist their term and vote.
 *
 * <p>Change the cluster through the scenario: {@code --set nodes=9}, {@code --set options.electionTimeoutMin=12ms},
 * {@code --set options.heartbeatInterval=6ms}, {@code --set "network.topology.mesh.delay={uniform: {min: 30ms, max:
 * 40ms}}"} or {@code --set disk.fsync=0s}. {@link ElectionSetup} controls how a trial starts and what is measured:
 * {@code --set experiment.start=FRESH_TIMERS}, {@code --set experiment.logs=EQUAL}, {@code --set experiment.isolated=1}
 * and {@code --set experiment.measured=STABLE_LEADER}.
 *
 * <p>What to expect: a median of about 170 ms. Two of the four survivors are electable, and the first of their timeouts
 * expires after 200 ms on average. Subtract the 37.5 ms that passed before the crash, and add the time to vote.
 */
public final class RaftElection implements CatalogEntry {

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "raft-election";
    }

    @Override
    public String description() {
        return "time to elect a Raft leader, over many trials";
    }

    @Override
    public int trials() {
        return 1_000;
    }

    @Override
    public ElectionSetup parameters() {
        return ElectionSetup.DEFAULTS;
    }

    @Override
    public Scenario scenario() {
        return published(this);
    }

    /** Returns a scenario with the servers, network and disks of Figure 16. */
    static Scenario published(CatalogEntry entry) {
        return CatalogEntries.builder(entry, "raft")
                .nodes(5)
                .clients(0)
                .options(RaftOptions.DEFAULTS
                        .withTimeouts(Duration.ofMillis(150), Duration.ofMillis(300), Duration.ofMillis(75))
                        // the published values are for Raft without extensions
                        .withElections(ElectionOptions.PLAIN)
                        .withPersistence(Persistence.BLOCKING))
                .network(Networks.mesh(Duration.ofNanos(50_000), Duration.ofNanos(150_000))
                        .withCongestionControl(CongestionControl.NONE))
                .costs(CostModel.FREE)
                .disk(Disk.instant()
                        .withFsync(
                                DurationDistribution.uniform(Duration.ofNanos(300_000), Duration.ofNanos(8_300_000))))
                .duration(Duration.ofSeconds(10))
                .build();
    }

    @Override
    public void run(ExperimentSession session) {
        ElectionSetup setup = session.parameters(ElectionSetup.class);
        try {
            new ElectionTrial(session.scenario(), setup, session.seed());
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        }
        ElectionTrials trials = ElectionTrials.run(session, session.scenario(), setup, session.trials());
        String name = setup.measured() == ElectionSetup.Measured.LAST_HEARTBEAT
                ? "millisToLastHeartbeat"
                : "millisToStableLeader";
        session.printTrials(
                trials.results(),
                new TreeMap<>(Map.of(name, trials.millis())),
                new TreeMap<>(Map.of("trialsWithoutLeader", (long) trials.undecided())));
        if (!session.isJson()) {
            session.out()
                    .println(String.format(
                            Locale.ROOT,
                            "a leader was elected in %,d of %,d trials",
                            trials.results().size() - trials.undecided(),
                            trials.results().size()));
        }
    }
}
