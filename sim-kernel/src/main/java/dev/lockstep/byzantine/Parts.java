package dev.lockstep.byzantine;

import dev.lockstep.node.Derived;
import dev.lockstep.protocol.Value;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Lists the objects to which an object refers, whether or not mutation could rebuild it. */
final class Parts {

    /** The fields of a class that can refer to objects. Those of the JDK are inaccessible. */
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = new ArrayList<>();
            for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
                for (Field field : owner.getDeclaredFields()) {
                    if (!field.getType().isPrimitive()
                            && !Modifier.isStatic(field.getModifiers())
                            && !field.isAnnotationPresent(Derived.class)
                            && field.trySetAccessible()) {
                        fields.add(field);
                    }
                }
            }
            fields.sort(Comparator.comparing(Field::getName));
            return fields;
        }
    };

    private Parts() {}

    /** Passes on each part that is not null and may have parts or a signer itself. */
    static void forEach(Object whole, Consumer<Object> action) {
        Consumer<Object> composite = part -> {
            if (part != null && !isAtom(part)) {
                action.accept(part);
            }
        };
        if (whole instanceof Record) {
            forEachField(whole, composite);
        } else if (whole instanceof Collection<?> elements) {
            elements.forEach(composite);
        } else if (whole instanceof Map<?, ?> map) {
            map.keySet().forEach(composite);
            map.values().forEach(composite);
        } else if (whole instanceof Optional<?> optional) {
            optional.ifPresent(composite);
        } else if (whole instanceof Object[] array) {
            for (Object element : array) {
                composite.accept(element);
            }
        } else {
            forEachField(whole, composite);
        }
    }

    private static boolean isAtom(Object part) {
        return part instanceof Number || part instanceof String || part instanceof Enum || part instanceof Value;
    }

    private static void forEachField(Object whole, Consumer<Object> action) {
        for (Field field : FIELDS.get(whole.getClass())) {
            try {
                action.accept(field.get(whole));
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("cannot read " + field, e);
            }
        }
    }
}
