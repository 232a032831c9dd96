package dev.lockstep.state;

import dev.lockstep.hosting.EncodedMessage;
import java.lang.reflect.Field;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Visits the parts of a message or another value, depth first and up to a fixed number. */
public final class Parts {

    private static final int MAX_PARTS = 4_000;
    private static final int MAX_LIST_SIZE = 8;
    private static final int MAX_DEPTH = 10;

    private final Visitor visitor;
    private final boolean skipsPrimitives;
    private int remaining = MAX_PARTS;

    /** Receives the parts of a value. */
    @FunctionalInterface
    public interface Visitor {

        /**
         * Returns whether to visit the parts of this part.
         *
         * @param name the name of its field; for an element, that of its collection; empty for the value itself
         */
        boolean visit(String name, Object part);
    }

    private Parts(Visitor visitor, boolean skipsPrimitives) {
        this.visitor = visitor;
        this.skipsPrimitives = skipsPrimitives;
    }

    /** Visits a value and its parts, except those that are null or cannot be read. */
    public static void visit(@Nullable Object value, Visitor visitor) {
        new Parts(visitor, false).visit("", value, 0);
    }

    /** Like {@link #visit}, but does not read primitive fields and arrays, which make up most of a message. */
    static void visitObjects(Object value, Visitor visitor) {
        new Parts(visitor, true).visit("", value, 0);
    }

    /** Passes the name and value of each field that is not null to the reader. */
    public static void fields(Object value, BiConsumer<String, Object> reader) {
        for (Field field : ClassShape.of(value).fields()) {
            Object part = ClassShape.read(field, value);
            if (part != null) {
                reader.accept(field.getName(), part);
            }
        }
    }

    /** Like {@link #fields}, but replaces nested records and short lists by their parts. */
    public static void leaves(Object value, BiConsumer<String, Object> reader) {
        visit(value, (field, part) -> {
            boolean isComposite = field.isEmpty()
                    || part instanceof Record
                    || (part instanceof List<?> list && list.size() <= MAX_LIST_SIZE);
            if (!isComposite) {
                reader.accept(field, part);
            }
            return isComposite;
        });
    }

    /** Returns the elements of a list, an array of objects or a slice of a log; none for any other value. */
    public static List<?> sequence(Object value) {
        return ClassShape.elementsOf(value) instanceof List<?> list ? list : List.of();
    }

    private void visit(String name, @Nullable Object part, int depth) {
        if (--remaining < 0 || part == null || !visitor.visit(name, part)) {
            return;
        }
        if (depth < MAX_DEPTH && !ClassShape.isScalar(part) && !(part instanceof byte[])) {
            try {
                descend(name, part, depth + 1);
            } catch (RuntimeException | AssertionError | LinkageError unreadable) {
                // its text marks it as unreadable
            }
        }
    }

    private void descend(String name, Object part, int depth) {
        ClassShape shape = ClassShape.of(part);
        if (shape.isContainer()) {
            Class<?> component = part.getClass().getComponentType();
            if (skipsPrimitives && component != null && component.isPrimitive()) {
                return;
            }
            Iterable<?> elements =
                    part instanceof Map<?, ?> map ? map.values() : Objects.requireNonNull(ClassShape.elementsOf(part));
            for (Iterator<?> items = elements.iterator(); remaining > 0 && items.hasNext(); ) {
                visit(name, items.next(), depth);
            }
        } else if (part instanceof EncodedMessage<?> encoded) {
            visit(name, encoded.copy(), depth);
        } else if (!shape.isInfrastructure()) {
            for (Field field : skipsPrimitives ? shape.referenceFields() : shape.fields()) {
                Object value = ClassShape.read(field, part);
                if (value != null) {
                    visit(field.getName(), value, depth);
                }
            }
        }
    }
}
