package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.catalog.support.RaftSetup;
import dev.lockstep.control.ControllerConfig;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.host.CostModel;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Workload;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Raft under a daily load curve, compressed to four minutes, with the tuning controller on its batch delay.
 *
 * <p>The leader's CPU pays for every message. At night a batch delay only adds latency. At the peak it saves so many
 * messages that latency falls. What to expect: the controller raises the delay in the morning and lowers it in the
 * evening. To compare it with fixed delays, set {@code controllers=null} and {@code options.replication.batchDelay}.
 */
public final class RaftDailyLoad implements CatalogEntry {

    /** The operations per second every three hours, from midnight to midnight. */
    private static final int[] RATES = {200, 200, 200, 2_000, 3_000, 3_000, 2_000, 200, 200};

    private static final Duration THREE_HOURS = Duration.ofSeconds(30);

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "raft-daily-load";
    }

    @Override
    public String description() {
        return "Raft tunes its batch delay under a daily load curve";
    }

    @Override
    public Scenario scenario() {
        List<Workload> day = new ArrayList<>();
        for (int i = 0; i + 1 < RATES.length; i++) {
            day.add(Workloads.ramp(RATES[i], RATES[i + 1], THREE_HOURS)
                    .startingAt(THREE_HOURS.multipliedBy(i))
                    .until(THREE_HOURS.multipliedBy(i + 1L))
                    .withOperations(Workloads.uniformKeys(1_000).writesOnly()));
        }
        return CatalogEntries.builder(this, "raft")
                .nodes(7)
                .clients(4)
                .options(RaftOptions.DEFAULTS.withInitialState(RaftSetup.ledBy(0)))
                .costs(LockstepMapper.yaml().readOver(CostModel.FREE, "{receiveMessage: 100us, sendMessage: 100us}"))
                .workload(new Phases(day))
                .controller(ControllerConfig.Tuning.defaults()
                        .withEvery(Duration.ofMillis(250))
                        .withOver("replication.batchDelay"))
                .duration(THREE_HOURS.multipliedBy(day.size()))
                .build();
    }
}
