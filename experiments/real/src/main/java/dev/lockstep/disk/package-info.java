/**
 * Storage of nodes in files, for runs on real threads. {@link dev.lockstep.disk.FileDisks} is the door.
 *
 * <p>A node has one file, to which each write is appended: {@code WriteFile} has the format, {@code FileDisk} commits many writes by one
 * sync, and {@code Recovery} reads them again.
 *
 * <p>Its types are for users.
 */
@NullMarked
package dev.lockstep.disk;

import org.jspecify.annotations.NullMarked;
