package dev.lockstep.server.guest;

import dev.lockstep.hosting.UnsupportedGuestException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;

/** The method that the {@code java} launcher would call (JLS §12.1.4). */
final class MainMethod {
    private final Method method;

    /** Null if the method is static. */
    private final @Nullable Constructor<?> constructor;

    private MainMethod(Method method, @Nullable Constructor<?> constructor) {
        this.method = method;
        this.constructor = constructor;
    }

    /**
     * Finds the method without initializing the class.
     *
     * @param option the option that names the class, for error messages
     */
    static MainMethod of(Class<?> type, String option) {
        Method method = find(type, String[].class);
        if (method == null) {
            method = find(type);
        }
        if (method == null) {
            throw new UnsupportedGuestException(
                    option + " must have a method void main(String[]) or void main() that is not private");
        }
        method.setAccessible(true);
        return new MainMethod(method, Modifier.isStatic(method.getModifiers()) ? null : constructorOf(type, option));
    }

    void invoke(String[] arguments) throws ReflectiveOperationException {
        Object receiver = constructor == null ? null : constructor.newInstance();
        method.invoke(receiver, method.getParameterCount() == 0 ? new Object[0] : new Object[] {arguments});
    }

    private static @Nullable Method find(Class<?> type, Class<?>... parameters) {
        Method method;
        try {
            method = type.getMethod("main", parameters);
        } catch (NoSuchMethodException notPublic) {
            method = declaredOrInherited(type, parameters);
        }
        return method != null && method.getReturnType() == void.class && !Modifier.isPrivate(method.getModifiers())
                ? method
                : null;
    }

    private static @Nullable Method declaredOrInherited(Class<?> type, Class<?>[] parameters) {
        try {
            return type.getDeclaredMethod("main", parameters);
        } catch (NoSuchMethodException e) {
            Class<?> parent = type.getSuperclass();
            return parent == null ? null : declaredOrInherited(parent, parameters);
        }
    }

    private static Constructor<?> constructorOf(Class<?> type, String option) {
        String requirement = option + " has a main method that is not static, so it must be a concrete class with a"
                + " constructor that has no parameters and is not private";
        try {
            Constructor<?> constructor = type.getDeclaredConstructor();
            if (Modifier.isPrivate(constructor.getModifiers()) || Modifier.isAbstract(type.getModifiers())) {
                throw new UnsupportedGuestException(requirement);
            }
            constructor.setAccessible(true);
            return constructor;
        } catch (NoSuchMethodException e) {
            throw new UnsupportedGuestException(requirement);
        }
    }
}
