package dev.lockstep.state;

import com.google.common.base.Strings;
import dev.lockstep.node.Displayed;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the fields in which two messages differ. */
public final class Differences {

    private static final int MAX_DEPTH = 8;
    private static final int MAX_VALUE_LENGTH = 100;
    private static final int MAX_COMPARED_LENGTH = 4_000;

    private final Digests digests;
    private final List<Difference> found = new ArrayList<>();

    /** The two values at a path such as {@code block.justify.view}. The path of the whole message is empty. */
    public record Difference(String path, String before, String after) {

        @Override
        public String toString() {
            return (path.isEmpty() ? "" : path + ": ") + before + " → " + after;
        }
    }

    private Differences(Digests digests) {
        this.digests = digests;
    }

    /** Returns the differences with the shortest paths first, and otherwise in the order of the fields. */
    public static List<Difference> between(Object before, Object after, Digests digests) {
        Differences differences = new Differences(digests);
        differences.compare("", before, after, 0);
        differences.found.sort(Comparator.comparingLong(difference -> difference
                .path()
                .chars()
                .filter(letter -> letter == '.' || letter == '[')
                .count()));
        return differences.found;
    }

    private void compare(String path, @Nullable Object before, @Nullable Object after, int depth) {
        int known = found.size();
        try {
            if (Objects.deepEquals(before, after)) {
                return;
            } else if (before != null && after != null && depth < MAX_DEPTH) {
                compareParts(path, before, after, depth + 1);
            }
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError unreadable) {
            // its text marks it as unreadable
        }
        if (found.size() == known) {
            add(path, text(path, before), text(path, after));
        }
    }

    /** Adds nothing for values that read better as a whole, such as digests and operations. */
    private void compareParts(String path, Object before, Object after, int depth) {
        ClassShape shape = ClassShape.of(before);
        List<?> elements = Parts.sequence(before);
        if (before instanceof Displayed || after instanceof Displayed) {
            add(child(path, "signature"), ContentText.remarks(before), ContentText.remarks(after));
            compare(path, ContentText.displayed(before), ContentText.displayed(after), depth);
        } else if (!elements.isEmpty()
                && elements.size() == Parts.sequence(after).size()) {
            for (int i = 0; i < elements.size(); i++) {
                compare(
                        path + "[" + i + "]",
                        elements.get(i),
                        Parts.sequence(after).get(i),
                        depth);
            }
        } else if (before.getClass() == after.getClass() && ContentText.hasVisibleParts(before)) {
            for (Field field : shape.fields()) {
                compare(
                        child(path, field.getName()),
                        ClassShape.read(field, before),
                        ClassShape.read(field, after),
                        depth);
            }
        }
    }

    private void add(String path, String before, String after) {
        if (!before.equals(after)) {
            int skipped = Math.max(before.length(), after.length()) <= MAX_VALUE_LENGTH
                    ? 0
                    : Strings.commonPrefix(before, after).lastIndexOf(' ') + 1;
            found.add(new Difference(path, shortened(before, skipped), shortened(after, skipped)));
        }
    }

    private String text(String path, @Nullable Object value) {
        return ContentText.of(path.substring(path.lastIndexOf('.') + 1), value, MAX_COMPARED_LENGTH, digests);
    }

    private static String shortened(String text, int skipped) {
        return ContentText.truncated((skipped == 0 ? "" : "…") + text.substring(skipped), MAX_VALUE_LENGTH);
    }

    private static String child(String path, String field) {
        return path.isEmpty() ? field : path + "." + field;
    }
}
