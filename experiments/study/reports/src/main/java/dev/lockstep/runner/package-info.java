/**
 * The one path from the runs of a study to its outcome. A {@link dev.lockstep.runner.StudyTask} supplies its runs and its own tables,
 * an {@link dev.lockstep.runner.EntryPoint} is the command line or a Java program, and {@link dev.lockstep.runner.StudyRunner} does
 * what is the same for all of them.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.runner;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
