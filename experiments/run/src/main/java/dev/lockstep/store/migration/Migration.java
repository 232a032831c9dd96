package dev.lockstep.store.migration;

import dev.lockstep.node.Internal;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/**
 * One step from an earlier tree of a format towards the current one. It leaves {@code formatVersion} as the file has it.
 *
 * @param lastVersion the last version of the format that needs the step
 * @param step edits the tree. It must tolerate a corrupted one, which is reported when it is bound
 */
@Internal
public record Migration(int lastVersion, Consumer<ObjectNode> step) {

    /** Returns a step that depends on the runtime revision or the content of a file, and not on its version. */
    static Migration ofEveryVersion(Consumer<ObjectNode> step) {
        return new Migration(Integer.MAX_VALUE, step);
    }

    /** Applies the step, if the file needs it. */
    public void applyTo(ObjectNode file) {
        if (file.path("formatVersion").asInt(0) <= lastVersion) {
            step.accept(file);
        }
    }
}
