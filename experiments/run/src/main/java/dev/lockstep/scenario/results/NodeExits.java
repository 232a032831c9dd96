package dev.lockstep.scenario.results;

import dev.lockstep.data.DurationText;
import dev.lockstep.fault.Fault;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.FaultWindow;
import java.time.Duration;

/** Lists the exits that nodes chose themselves among the faults of a result, with their reasons. */
@Internal
public final class NodeExits {

    private static final String PREFIX = "exit of ";

    private NodeExits() {}

    /** Returns whether a window is the downtime of a node that exited by itself. */
    public static boolean isExit(FaultWindow window) {
        return window.fault().startsWith(PREFIX);
    }

    /** Returns the window of an exit, given the crash that stands for it and the window of that crash. */
    static FaultWindow window(Fault crash, Cluster cluster, FaultWindow downtime, String reason) {
        String at = DurationText.format(Duration.ofMillis(crash.at().toMillis()));
        return new FaultWindow(
                PREFIX + cluster.nameOf(crash.targets().get(0).id(), "node") + " at " + at + ": " + reason,
                downtime.fromSeconds(),
                downtime.untilSeconds());
    }
}
