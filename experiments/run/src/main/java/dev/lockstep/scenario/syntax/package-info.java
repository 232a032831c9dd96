/**
 * Parses scenario files, and derives their JSON Schema.
 *
 * <p>A file is first a tree of fields, to which {@code FieldAssignment} applies each {@code --set}. {@code FaultExpansion}
 * rewrites the shorthand of the fault list into plain faults.
 * Faults can name message, event and timer types; {@code ProtocolTypes} reads those from the protocol's class
 * files, so that a misspelled name is an error instead of a fault that never fires.
 *
 * <p>Its types are internal. Users call {@link dev.lockstep.scenario.Scenario#fromYaml}.
 */
@Internal
@NullMarked
package dev.lockstep.scenario.syntax;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
