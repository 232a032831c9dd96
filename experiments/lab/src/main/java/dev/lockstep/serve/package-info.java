/**
 * The lab in a browser: {@link dev.lockstep.serve.LabServer} shows the runs of a history, starts others and follows them.
 * Nothing that a request says names a file or a command, and what users wrote goes out as data only.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.serve;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
