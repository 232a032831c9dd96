/**
 * Runs whose faults are paced by the progress of the cluster: the next fault comes when writes succeed again, or at a rarely
 * tried I/O site. Such a run has many recoveries in a row, with writes between them, and little idle time.
 *
 * <p>{@code Nemesis} decides the faults of each round, {@code ReactiveLoad} the operations, and {@code SiteTracker} where a
 * round is cut short. Both act through a {@code LiveRun}, which writes them down as an ordinary scenario. {@code Rounds}
 * connects them, and ends the run. A failure is always that of the recorded scenario, so it replays and shrinks like any other.
 *
 * <p>Its types are internal. Users run {@code lockstep explore}.
 */
@Internal
@NullMarked
package dev.lockstep.explore.rounds;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
