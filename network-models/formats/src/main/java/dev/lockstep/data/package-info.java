/**
 * Serialization and parsing of Lockstep's values.
 *
 * <p>{@link dev.lockstep.data.LockstepMapper} maps values to JSON and YAML by three rules: a record is an object with
 * one field per component; a sealed interface of records is an object with a single field named after the record; a
 * quantity is a string with a unit ({@code 250us}, {@code 64KiB}, {@code 1Gbps}). Parsing is strict: unknown or invalid
 * input causes an {@link dev.lockstep.data.InvalidInputException} that names the field.
 *
 * <p>Every file that a scenario names is opened by {@code TextFiles} or {@code ClassPathEntries}, so that
 * {@code FileConfinement} applies to it. {@code UserClasses} loads the classes that it names.
 *
 * <p>Its types are internal, except those that appear in the signatures of the supported API.
 */
@NullMarked
package dev.lockstep.data;

import org.jspecify.annotations.NullMarked;
