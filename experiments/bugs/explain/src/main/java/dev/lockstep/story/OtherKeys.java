package dev.lockstep.story;

import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.state.Digests;
import dev.lockstep.state.Parts;
import dev.lockstep.trace.Dispatch;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Recognizes what concerns only other keys than that of a violation of linearizability. For any other violation, nothing does. */
final class OtherKeys {

    private final Recording recording;
    private final @Nullable String key;

    OtherKeys(Recording recording) {
        this.recording = recording;
        this.key = recording
                .conflict()
                .map(conflict -> conflict.operations().getFirst().operation().key())
                .orElse(null);
    }

    /** Returns the key of the violation, or null. */
    @Nullable
    String key() {
        return key;
    }

    /** An event that changes the role of a node, or is the violation itself, concerns every key. */
    boolean concern(Dispatch event) {
        return event.event() != recording.focusEvent()
                && namesOnlyOthers(event.content())
                && recording.graph().emittedBy(event.event()).stream().noneMatch(recording::isMajor);
    }

    boolean concern(ObservedEvent observed) {
        return namesOnlyOthers(observed.payload()) && !recording.isMajor(observed);
    }

    private boolean namesOnlyOthers(Object content) {
        if (key == null) {
            return false;
        }
        Set<String> named = new TreeSet<>();
        Parts.visit(content, (field, part) -> {
            if (field.equals("key") && part instanceof String text) {
                named.add(text);
            } else if (part instanceof Long digest && Digests.isDigest(field, part)) {
                for (Object command : recording.digests().commands(digest)) {
                    if (command instanceof KeyValueOperation operation) {
                        named.add(operation.key());
                    }
                }
            }
            return true;
        });
        return !named.isEmpty() && !named.contains(key) && recording.values().tags(content) == 0;
    }
}
