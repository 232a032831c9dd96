/**
 * The log of a study's runs. Whatever is true of every run, such as its checks, notes, thresholds and capsule, is collected here
 * once, for every study and entry point.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.runlog;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
