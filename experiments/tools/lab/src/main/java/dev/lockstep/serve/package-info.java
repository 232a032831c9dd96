/**
 * The web interface. {@link dev.lockstep.serve.LabServer} lists the runs in the run database, starts new ones and
 * reports their progress. A request cannot name a file or a command, and user-supplied text is returned only as data.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.serve;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
