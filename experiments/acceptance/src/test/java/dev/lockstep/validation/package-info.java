/**
 * Measures real etcd and Serf clusters on loopback addresses, and compares them with the predictions of Lockstep's
 * presets. {@link dev.lockstep.validation.Validate} is the entry point; the build never starts these programs. Its types
 * are internal.
 */
@NullMarked
package dev.lockstep.validation;

import org.jspecify.annotations.NullMarked;
