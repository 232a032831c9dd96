package dev.lockstep.explore.rounds;

import dev.lockstep.coverage.CoverageSummary.Items;
import dev.lockstep.data.Comparators;
import dev.lockstep.explore.RoundsPlan;
import dev.lockstep.host.Observer;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.ProlongedRuns;
import dev.lockstep.scenario.engine.SteppedRun;
import dev.lockstep.scenario.liveness.HealingTimes;
import dev.lockstep.scenario.results.EndedRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One run with rounds. It ends as soon as every client is served again and the final reads are done. */
public final class Rounds {
    private final long seed;
    private final SteppedRun stepped;
    private final LiveRun run;
    private final Subject subject;
    private final Operations operations = new Operations();
    private final SiteTracker sites;
    private final ReactiveLoad load;

    /** Null until the load has ended. */
    private @Nullable Duration loadEnd;

    /**
     * Prepares a run.
     *
     * @param idle a scenario without faults or load
     * @param isCancelled polled during the run, which throws a {@code CancellationException} once it is true
     */
    public Rounds(Scenario idle, long seed, RoundsPlan plan, List<Observer> observers, BooleanSupplier isCancelled) {
        KeyedDraw draw = new KeyedDraw(seed, "explore", "rounds", 0);
        this.seed = seed;
        this.subject = Subject.of(idle, plan, draw);
        this.sites = new SiteTracker(subject.replicas(), plan.faultsAtSites(), draw);
        List<Observer> all = new ArrayList<>(observers);
        all.addAll(List.of(operations, sites));
        this.stepped = new SteppedRun(idle.resolve(seed), all);
        this.run = new LiveRun(stepped, idle, isCancelled);

        this.load = new ReactiveLoad(run, subject, operations, seed);
        stepped.run().listen(sites);
    }

    /** Returns the run, for observing it. */
    public Run run() {
        return stepped.run();
    }

    /** Plays the rounds and runs the checks. Unless all of them pass, only the {@link #recorded} scenario decides. */
    public EndedRun play() {
        return stepped.finishAfter(() -> {
            new Nemesis(run, subject, load, sites, seed).play();
            operations.countFromNow();
            load.runUntil(
                    () -> operations.servedClients() == subject.clients().size(),
                    ProlongedRuns.longest(subject.scenario(), Duration.ZERO));
            load.drain(2);
            readFinally();
        });
    }

    private void readFinally() {
        Duration phase = subject.scenario().deployment().finalPhase();
        if (phase.isZero()) {
            if (subject.servesReads()) {
                load.readAll();
            }
            loadEnd = run.now().plusMillis(1);
            return;
        }
        run.beginFinalPhase();
        loadEnd = run.now();
        int servers = subject.ids().one().servers();
        Duration patience = phase;
        int missing;
        do {
            missing = operations.missingFinalReads(servers);
            run.await(() -> operations.missingFinalReads(servers) == 0, patience);
            patience = phase.dividedBy(4);
        } while (operations.missingFinalReads(servers) < missing);
    }

    /** Returns the scenario that repeats the run, as far as it has got. */
    public Scenario recorded() {
        return run.scenario(loadEnd != null ? loadEnd : run.now().plus(subject.timeout()));
    }

    /** Returns the recorded scenario, prolonged until every replica must have recovered. */
    public Scenario prolonged() {
        Scenario recorded = recorded();
        Duration healed = HealingTimes.of(recorded, seed).healed().orElse(recorded.duration());
        return run.scenario(Comparators.max(
                recorded.duration(), healed.plus(subject.timeouts(ExternalSystem.TIMEOUTS_TO_RECOVER))));
    }

    /** Returns the known I/O sites, of which those with a fault in this run count as reached. */
    public Items sites() {
        return sites.sites();
    }
}
