package dev.lockstep.debug;

import com.google.common.collect.Iterables;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.state.FieldTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The last event that changed a field of a node, or an item of its storage.
 *
 * @param path the full path of the field, or the name of the item
 * @param event the number of the event, or 0 if there is none
 * @param changes what the event changed at or below the path
 */
@Internal
public record LastWrite(String path, long event, List<String> changes) {

    private static final String STORAGE = "storage ";
    private static final int MAX_LISTED = 8;

    /**
     * Searches the events up to the debugger's position, in a separate execution.
     *
     * @param name a path, an unambiguous end of one, or {@code storage} and the name of an item. The parts of an object count only if the path ends in {@code .*}
     * @throws InvalidInputException if the node has no such field
     */
    public static LastWrite find(Debugger debugger, int node, String name) {
        RunExecution execution = debugger.newExecution();
        try {
            return name.startsWith(STORAGE)
                    ? inStorage(execution, debugger, node, name.substring(STORAGE.length()))
                    : inFields(execution, debugger, node, name);
        } finally {
            execution.close();
        }
    }

    private static String resolve(String name, FieldTree fields) {
        Set<String> paths = fields.values().keySet();
        List<String> matches =
                paths.stream().filter(path -> path.endsWith("." + name)).toList();
        if (paths.isEmpty() || paths.contains(name)) {
            return name;
        } else if (matches.size() == 1) {
            return matches.get(0);
        } else if (matches.size() > 1) {
            throw new InvalidInputException(
                    "field=" + name + " is ambiguous: " + String.join(", ", Iterables.limit(matches, MAX_LISTED)));
        } else if (name.endsWith("]") && name.lastIndexOf('[') > 0) {
            // an element that has been removed
            return resolve(name.substring(0, name.lastIndexOf('[')), fields) + name.substring(name.lastIndexOf('['));
        }
        throw new InvalidInputException("field=" + name + " must be a field of the node: 'show' lists them");
    }

    private static LastWrite inFields(RunExecution execution, Debugger debugger, int node, String name) {
        FieldTree current = debugger.fields(node);
        String path = resolve(name.replaceFirst("\\.\\*$", ""), current);
        FieldTree.Slot target = current.values().get(path);
        boolean includesParts = name.endsWith(".*") || path.endsWith("]") || target == null || target.isContainer();
        Map<String, String> values = new HashMap<>();
        List<String> changes = new ArrayList<>();
        FieldTree tree = new FieldTree(FieldTree.Limits.along(path), debugger.digests(), (slot, leaf, isCertain) -> {
            String text = slot.text();
            String before = text == null ? values.remove(slot.path()) : values.put(slot.path(), text);
            if (slot.path().equals(path) || (includesParts && FieldTree.isWithin(slot.path(), path))) {
                changes.add(change(slot.path(), before, text));
            }
        });
        return search(execution, debugger.event(), node, path, () -> {
            changes.clear();
            tree.update(execution.node(node));
            return changes;
        });
    }

    private static LastWrite inStorage(RunExecution execution, Debugger debugger, int node, String item) {
        AtomicReference<@Nullable Object> last = new AtomicReference<>();
        return search(execution, debugger.event(), node, STORAGE + item, () -> {
            Object value = execution.storageItem(node, item);
            Object before = last.getAndSet(value);
            return Objects.equals(before, value)
                    ? List.of()
                    : List.of(change(
                            item,
                            before == null ? null : debugger.text(before),
                            value == null ? null : debugger.text(value)));
        });
    }

    private static LastWrite search(
            RunExecution execution, long end, int node, String path, Supplier<List<String>> changes) {
        LastWrite last = new LastWrite(path, 0, List.of());
        while (execution.event() < end && execution.advance()) {
            int handler = Objects.requireNonNull(execution.step(execution.event()))
                    .dispatch()
                    .node();
            List<String> found = handler == node || handler < 0 ? changes.get() : List.of();
            if (!found.isEmpty()) {
                last = new LastWrite(path, execution.event(), List.copyOf(found));
            }
        }
        return last;
    }

    private static String change(String path, @Nullable String before, @Nullable String after) {
        return path + ": " + Objects.requireNonNullElse(before, "(none)") + " → "
                + Objects.requireNonNullElse(after, "(none)");
    }
}
