package dev.lockstep.scenario.checks;

import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.network.ModeledNetwork;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.scenario.Scenario;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reports a server that is silent in the final phase as undecided if its group is still writing the backlog of the load,
 * or waits for congestion windows.
 */
final class FinalBacklogGuard extends InterceptingCheck {

    private final Scenario scenario;
    private final ModeledNetwork network;
    private final Supplier<@Nullable Simulation> simulation;

    /** The disk time of each replica when the load ended. Empty before that, and on real processes. */
    private long[] diskNanos = {};

    private long[] windowNanos = {};

    FinalBacklogGuard(
            Invariant check, Scenario scenario, ModeledNetwork network, Supplier<@Nullable Simulation> simulation) {
        super(check);
        this.scenario = scenario;
        this.network = network;
        this.simulation = simulation;
    }

    /** Returns false, because it reads the counters of the simulation. */
    @Override
    public boolean isDeferrable() {
        return false;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        Simulation host =
                diskNanos.length == 0 && timeNanos >= scenario.duration().toNanos() ? simulation.get() : null;
        if (host != null) {
            diskNanos = IntStream.range(0, scenario.nodes())
                    .mapToLong(host::diskNanos)
                    .toArray();
            windowNanos = IntStream.range(0, scenario.nodes())
                    .mapToLong(network::windowLimitedNanos)
                    .toArray();
        }
        super.observe(timeNanos, node, event);
    }

    @Override
    Undecided intercept(InvariantViolation violation, long nowNanos) {
        Simulation host = simulation.get();
        String rule = violation.facts().rule();
        if (host != null && (rule.equals(ExternalSystem.UNAVAILABLE) || rule.equals(ExternalSystem.NOT_RECOVERED))) {
            GroupIds groups = GroupIds.of(scenario.groups(), scenario.cluster());
            long phaseNanos = nowNanos - scenario.duration().toNanos();
            int silent = violation.facts().nodes().get(0);
            for (int node = 0; node < diskNanos.length; node++) {
                String cause = backlogOf(host, node, phaseNanos);
                if (cause != null && groups.groupOf(node) == groups.groupOf(silent)) {
                    return new Undecided(name(), nameOf(silent), 0, "it served no final read, but " + cause);
                }
            }
        }
        throw violation;
    }

    private String nameOf(int server) {
        return scenario.cluster().nameOf(server, "server");
    }

    private @Nullable String backlogOf(Simulation host, int node, long phaseNanos) {
        if (host.diskNanos(node) - diskNanos[node] > phaseNanos / 2) {
            return "the disk of " + nameOf(node) + " was still busy; increase options.finalReads";
        } else if (network.windowLimitedNanos(node) - windowNanos[node] > GuestLoad.WINDOW_LIMITED * phaseNanos) {
            return "the congestion window of " + nameOf(node) + " was delaying its data";
        }
        return null;
    }
}
