package dev.lockstep.threads.reflection;

import dev.lockstep.threads.loader.ClassNames;
import dev.lockstep.threads.loader.GuestLoader;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.VisibleNames;
import org.objectweb.asm.Type;

/**
 * Maps between JDK classes and their substitutes. A substitute that extends its original is hidden: guests see the original's
 * {@code Class}. Any other substitute is the {@code Class} that guests see, and only goes by the original's name.
 */
public final class Originals {

    private static final ClassValue<Class<?>> VISIBLE = new ClassValue<>() {
        @Override
        protected Class<?> computeValue(Class<?> type) {
            Class<?> original = VisibleNames.namesakeOf(type);
            return !type.isArray() && original.isAssignableFrom(type) ? original : type;
        }
    };

    private Originals() {}

    /** Returns the class that guests see in place of the given one. */
    public static Class<?> visible(Class<?> type) {
        return VISIBLE.get(type);
    }

    /** Returns the class that guests know by the name of the given one. */
    public static Class<?> inGuest(Class<?> type) {
        if (type == null || !type.getModule().isNamed()) {
            return type;
        }
        if (type.isArray()) {
            return inGuest(type.getComponentType()).arrayType();
        }
        String name = Type.getInternalName(type);
        String substitute = ClassNames.isNestedInHashTable(name)
                ? ClassNames.COPY_PREFIX + name
                : GuestLoader.currentPath().substitutions().typeFor(name);
        return substitute.equals(name) ? type : load(substitute);
    }

    /** Returns the copy of a hash table's class, and any other class unchanged. */
    static Class<?> copyOfHashTable(Class<?> type) {
        return isHashTable(type) ? load(ClassNames.COPY_PREFIX + Type.getInternalName(type)) : type;
    }

    /** Returns whether this is the JDK's class of a hash table that has a copy. */
    static boolean isHashTable(Class<?> type) {
        return type.getClassLoader() == null && ClassNames.isSubclassed(Type.getInternalName(type));
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(
                    name.replace('/', '.'), false, Incarnation.current().loader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }
}
