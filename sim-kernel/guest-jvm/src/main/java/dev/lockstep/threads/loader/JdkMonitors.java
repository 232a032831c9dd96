package dev.lockstep.threads.loader;

import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Privileged;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Takes the simulated monitor before a method of the JDK takes the real one. {@link MonitorRewriter} inserts the calls. */
public final class JdkMonitors {
    private static final Module JAVA_BASE = Object.class.getModule();
    private static final Class<?> ARRAY_LIST_ITERATOR =
            new ArrayList<>().iterator().getClass();

    /** The value of a class without locking methods. */
    private static final Map<String, Optional<MethodHandle>> NONE = Map.of();

    /** For each class of receivers, the monitors of the methods that have been called. */
    private static final ClassValue<Map<String, Optional<MethodHandle>>> MONITORS = new ClassValue<>() {
        @Override
        protected Map<String, Optional<MethodHandle>> computeValue(Class<?> type) {
            return LockingMethods.anyIn(jdkClassOf(type)) ? new ConcurrentHashMap<>() : NONE;
        }
    };

    private JdkMonitors() {}

    /** Precedes a virtual call. The most common receivers, which have no locking method, are tested first. */
    public static void beforeCall(@Nullable Object receiver, String method) {
        if (receiver != null && !isCommon(receiver)) {
            enterIfLocking(receiver, receiver.getClass(), method);
        }
    }

    /** Precedes a call of an iterator. Guests cannot extend the JDK's iterators. */
    public static void beforeIteratorCall(@Nullable Object iterator, String method) {
        if (iterator != null && iterator.getClass() != ARRAY_LIST_ITERATOR && isOfJdk(iterator)) {
            enterIfLocking(iterator, iterator.getClass(), method);
        }
    }

    /** Precedes a {@code super} call, which bypasses the guest's override. */
    public static void beforeSuperCall(Object receiver, String method) {
        enterIfLocking(receiver, jdkClassOf(receiver.getClass()), method);
    }

    private static boolean isCommon(Object receiver) {
        return receiver instanceof AbstractMap
                || (receiver instanceof AbstractCollection && !(receiver instanceof Vector))
                || receiver instanceof String;
    }

    private static boolean isOfJdk(Object object) {
        return object.getClass().getModule() == JAVA_BASE;
    }

    @SuppressWarnings("ReferenceEquality")
    private static void enterIfLocking(Object receiver, Class<?> type, String method) {
        Map<String, Optional<MethodHandle>> monitors = MONITORS.get(type);
        if (monitors != NONE) {
            Optional<MethodHandle> monitor = monitors.get(method);
            if (monitor == null) {
                monitor = resolve(type, method);
                monitors.put(method, monitor);
            }
            // the host may call a guest's toString or getMessage
            if (monitor.isPresent() && GuestRuntime.isGuestThread()) {
                enter(monitor.get(), receiver);
            }
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private static void enter(MethodHandle monitorOf, Object receiver) {
        Object monitor = monitorOf == LockingMethods.RECEIVER
                ? receiver
                : Privileged.get(() -> (Object) monitorOf.invokeExact(receiver));
        if (monitor != null) {
            Incarnation.current().scheduler().monitors().enterInJdk(monitor);
        }
    }

    private static Optional<MethodHandle> resolve(Class<?> type, String method) {
        Class<?> jdkClass = jdkClassOf(type);
        return LockingMethods.monitorOf(jdkClass, method).filter(monitor -> type == jdkClass || inherits(type, method));
    }

    /** Returns whether a class has the JDK's implementation of a method. An override locks for itself. */
    private static boolean inherits(Class<?> type, String method) {
        int split = method.indexOf('(');
        MethodType signature = MethodType.fromMethodDescriptorString(method.substring(split), type.getClassLoader());
        return Privileged.get(() -> Privileged.LOOKUP.revealDirect(
                        Privileged.LOOKUP.findVirtual(type, method.substring(0, split), signature)))
                .getDeclaringClass()
                .getModule()
                .isNamed();
    }

    private static Class<?> jdkClassOf(Class<?> type) {
        return type.getModule().isNamed() ? type : jdkClassOf(type.getSuperclass());
    }
}
