/**
 * File-backed node storage for runs on real threads. The entry point is {@link dev.lockstep.disk.FileDisks}.
 *
 * <p>Each node has one append-only file. {@code WriteFile} defines the format, {@code FileDisk} implements group
 * commit, and {@code Recovery} reads the writes back.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.disk;

import org.jspecify.annotations.NullMarked;
