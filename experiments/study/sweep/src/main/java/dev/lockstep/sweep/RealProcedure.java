package dev.lockstep.sweep;

import dev.lockstep.metric.ResourceCoverage;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Machinery;
import dev.lockstep.scenario.Processes;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.real.Instruments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How a scenario is measured in real time, for commands, suites and experiments alike.
 *
 * @param processes null to run on threads
 * @param unmeasured the initial period that is excluded from the metrics
 */
@Internal
public record RealProcedure(
        Scenario scenario, @Nullable Processes processes, Duration unmeasured, Instruments instruments) {

    /** Returns the default instruments. */
    public static Instruments sampling(boolean probesHeap) {
        return new Instruments(true, null).probingHeap(probesHeap);
    }

    /** Returns what a run can measure. */
    public ResourceCoverage coverage(boolean hasSockets, boolean hasFiles) {
        return new ResourceCoverage(
                processes == null ? 0 : scenario.cluster().replicas(),
                scenario.duration().minus(unmeasured),
                instruments,
                processes != null || hasSockets,
                hasFiles);
    }

    /**
     * Sets up a run, which starts no thread.
     *
     * @param machinery called only for a run on threads
     * @throws IllegalArgumentException if the scenario needs virtual time
     */
    public RealRun prepare(long seed, Supplier<Machinery> machinery) {
        return processes == null
                ? new RealRun(scenario, seed, machinery.get(), unmeasured, instruments)
                : RealRun.onProcesses(scenario, seed, processes, unmeasured, instruments.probesHeap());
    }

    /** Returns the parts of the scenario that a run does not execute as written. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (scenario.machines() != null) {
            notes.add("note: machines share cores and disks only in the simulation; on real threads, all replicas"
                    + " use this computer's cores, and each has its own disk");
        }
        if (processes != null) {
            notes.add("note: the clock starts once the servers serve. Only the simulation uses "
                    + String.join(", ", Processes.SIMULATION_ONLY)
                    + " and the options preemption, socketBufferBytes, shortTransfers, spinLimit and durableNewFiles");
        } else if (Runner.dependsOnJdk(scenario)) {
            notes.add(
                    "note: the library's own threads stay simulated, so this does not measure the library as it runs in production");
        }
        return notes;
    }

    /** Returns the scenario to compare a run with. The real heap decides the leak check; a simulation would be too short. */
    public static Scenario toSimulate(Scenario scenario, RealResult real) {
        Scenario comparable = real.cryptography().comparable(scenario);
        return comparable.checks().checksLeaks()
                ? comparable.edit().checks(comparable.checks().withLeaks(false)).toScenario()
                : comparable;
    }
}
