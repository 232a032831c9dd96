package dev.lockstep.catalog;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;
import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.queueing.QueueTheory;
import dev.lockstep.queueing.WaitControls;
import dev.lockstep.queueing.WaitMeasure;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Trial;
import dev.lockstep.statistics.SteadyState;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/** One run of one queueing model at one load. */
final class QueueingTrial {

    private static final double MILLIS_PER_SECOND = 1e3;
    /** A generous limit: an operation takes at most six events. */
    private static final long EVENTS_PER_ARRIVAL = 10;

    private final QueueingSystem system;
    private final double load;
    private final double ratePerNano;
    private final Scenario scenario;
    private final WaitMeasure waits;

    QueueingTrial(Scenario base, QueueingSetup setup, QueueingLaw law, double load) {
        this.system = law.system(setup);
        this.load = load;
        this.ratePerNano = load * system.servers() / system.meanService();
        this.waits = waits();
        Duration duration = Duration.ofNanos(Math.round(setup.arrivals() / ratePerNano));
        this.scenario = base.edit()
                .nodes(system.nodes())
                .options(system.options())
                .workload(Workloads.openLoop(ratePerNano * NANOS_PER_SECOND)
                        .withArrivals(system.arrivals())
                        .startingAt(Duration.ZERO))
                .duration(duration)
                .window(null)
                .eventLimit(2 * EVENTS_PER_ARRIVAL * setup.arrivals())
                .build();
    }

    Trial trial() {
        return Trial.of(scenario).observedBy(waits);
    }

    /** Returns the table row that compares the result with theory. */
    QueueingRow row(RunResult result) {
        SteadyState wait =
                waits.steady().orElseThrow(() -> new IllegalStateException("no waits in " + scenario.name()));
        double operations = result.operations().invoked();
        // operations in the kernel's inboxes and on its CPUs
        double inSystem = result.nodes().stream()
                .mapToDouble(node -> node.meanInbox() + node.cpu())
                .sum();
        double rate = result.operations().succeeded() / result.virtualSeconds();
        return new QueueingRow(
                system.notation(),
                load,
                result.operations().invoked(),
                system.wait(ratePerNano) / NANOS_PER_MILLI,
                system.isBound(),
                wait.mean() / NANOS_PER_MILLI,
                Math.max(0, wait.low()) / NANOS_PER_MILLI,
                wait.high() / NANOS_PER_MILLI,
                waits.controlsHold(),
                wait.isSettled(),
                system.loss(ratePerNano),
                result.operations().failed() / operations,
                inSystem,
                rate * result.wholeRunLatency().meanMillis() / MILLIS_PER_SECOND);
    }

    /**
     * Creates the wait observer. It uses no control variates for constant arrivals, or for a bounded queue, whose
     * admitted rate is unknown.
     */
    private WaitMeasure waits() {
        if (system.capacity() != null || !system.isPoisson()) {
            return new WaitMeasure();
        }
        boolean isRandom = QueueTheory.varies(system.service());
        int firstServer = system.nodes() - system.servers();
        return new WaitMeasure(
                new WaitControls(ratePerNano, system.meanService(), isRandom, firstServer, system.servers()));
    }
}
