package dev.lockstep.scenario;

import dev.lockstep.data.Abbreviated;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * An {@link dev.lockstep.check.Invariant} of the user's, as an entry of {@link Checks#custom}. Each group of each run gets its own
 * instance. Its constructor may take the {@link dev.lockstep.protocol.Cluster}, a record of settings, or both.
 *
 * @param type the binary name of the class, which need not be public
 * @param settings the components of that record, or of the class if it is a record itself; null for none
 */
@Abbreviated
public record CustomInvariant(String type, @Nullable ObjectNode settings) {

    /** Copies the settings. */
    public CustomInvariant {
        type = type.strip();
        settings = settings == null ? null : settings.deepCopy();
    }
}
