/**
 * Whether a run repeats itself wherever it runs. {@link dev.lockstep.doctor.Examination} follows the same run in several JVMs that
 * differ in all that may differ, a block of events at a time, and stops them at the first event that is not the same.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.doctor;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
