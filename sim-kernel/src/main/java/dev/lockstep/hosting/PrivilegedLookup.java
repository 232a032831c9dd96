package dev.lockstep.hosting;

import dev.lockstep.node.Internal;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;

/** Gives access to the private members of the JDK, through the {@code jdk.unsupported} module. */
@Internal
public final class PrivilegedLookup {

    private PrivilegedLookup() {}

    /** Returns a new lookup. Callers should keep it, because creating one generates a class. */
    public static MethodHandles.Lookup create() throws ReflectiveOperationException {
        Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
        Constructor<?> constructor =
                (Constructor<?>) factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                        .invoke(
                                factory.getMethod("getReflectionFactory").invoke(null),
                                MethodHandles.Lookup.class,
                                MethodHandles.Lookup.class.getDeclaredConstructor(Class.class, Class.class, int.class));
        int allModes = -1;
        return (MethodHandles.Lookup) constructor.newInstance(Object.class, null, allModes);
    }
}
