package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.fault.FaultIntensity;
import dev.lockstep.fault.Faults;
import dev.lockstep.gossip.swim.ConvergenceBound;
import dev.lockstep.gossip.swim.SwimOptions;
import dev.lockstep.network.Networks;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.ExperimentSession;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;

/**
 * SWIM with twelve members under random crashes, pauses, partitions, degraded links, slowdowns and clock faults. All
 * faults heal after two minutes. Each member's view must then become correct within {@link ConvergenceBound}, and stay
 * correct.
 *
 * <p>What to expect: no violation for any seed, and convergence well before the bound, which assumes the worst probe
 * order and the worst local health.
 */
public final class GossipSwimUnderFaults implements CatalogEntry {

    private static final int MEMBERS = 12;
    /** Twice the maximum link delay. */
    private static final Duration HOP = Duration.ofMillis(40);

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "gossip-swim-under-faults";
    }

    @Override
    public String description() {
        return "SWIM membership converges after random faults; try --trials 2000";
    }

    @Override
    public int trials() {
        return 200;
    }

    @Override
    public Scenario scenario() {
        FaultIntensity faults = faults();
        return CatalogEntries.builder(this, "swim")
                .nodes(MEMBERS)
                .clients(0)
                .options(SwimOptions.DEFAULTS)
                .network(Networks.mesh(Duration.ofMillis(1), Duration.ofMillis(20))
                        .withDatagrams())
                .randomFaults(faults)
                .checks(Checks.defaults().withoutWatchdog().withSynchronousHop(HOP))
                .duration(faults.healAt()
                        .plus(ConvergenceBound.of(SwimOptions.DEFAULTS, MEMBERS, HOP))
                        .plusSeconds(30))
                .build();
    }

    /**
     * Returns faults that last longer than the default, because an unconfirmed suspicion takes 30 seconds to expire.
     */
    private static FaultIntensity faults() {
        return Faults.random()
                .between(Duration.ofSeconds(2), Duration.ofMinutes(2))
                .withMeanDuration(Duration.ofSeconds(20));
    }

    @Override
    public void run(ExperimentSession session) {
        Scenario scenario = session.scenario();
        ConvergenceTrials.run(
                session,
                "lastWrongViewSeconds",
                ConvergenceBound.of(GossipSwim.options(scenario), scenario.nodes(), ConvergenceTrials.hop(scenario)),
                "all views correct");
    }
}
