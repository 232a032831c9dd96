package dev.lockstep.threads.jdk;

import dev.lockstep.threads.scheduler.Privileged;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.objectweb.asm.Opcodes;

/**
 * The method that implements {@code hashCode} or {@code toString} for the instances of a class.
 *
 * @param isAdded whether the rewriter has added the method
 */
record Implementation(Class<?> declarer, boolean isAdded) {
    /**
     * Avoids {@code getMethod} on guest classes, because it loads the types of all public methods, which may include missing optional
     * dependencies.
     */
    static Implementation of(Class<?> type, String name, Class<?> result) {
        if (type.isArray() || type.isInterface()) {
            return new Implementation(Object.class, false);
        }
        if (Enum.class.isAssignableFrom(type)) {
            return new Implementation(Enum.class, false);
        }
        try {
            if (type.getClassLoader() == null || type.getModule().isNamed()) {
                return new Implementation(type.getMethod(name).getDeclaringClass(), false);
            }
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
            MethodHandleInfo method =
                    Privileged.LOOKUP.revealDirect(lookup.findVirtual(type, name, MethodType.methodType(result)));
            Class<?> declarer = method.getDeclaringClass();
            return new Implementation(
                    declarer,
                    method.getModifiers() == (Opcodes.ACC_PUBLIC | Opcodes.ACC_SYNTHETIC)
                            && declarer.getSuperclass() == Object.class);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("no " + name + " in " + type, e);
        }
    }
}
