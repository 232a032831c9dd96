package dev.lockstep.threads.defined;

import dev.lockstep.threads.loader.ClassNames;
import dev.lockstep.threads.loader.GuestLoader;
import dev.lockstep.threads.substitution.Replaces;
import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.LambdaMetafactory;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Substitutes for the JDK's own generators of classes. What they generate only forwards calls, and needs no rewriting. */
public final class JdkGenerators {

    /** The call sites of each class. The JDK keeps a lambda's class for as long as the loader, so none is generated twice. */
    private static final ClassValue<Map<List<Object>, CallSite>> SITES = new ClassValue<>() {
        @Override
        protected Map<List<Object>, CallSite> computeValue(Class<?> caller) {
            return new HashMap<>();
        }
    };

    private JdkGenerators() {}

    @Replaces(LambdaMetafactory.class)
    public static CallSite metafactory(
            Lookup caller,
            String name,
            MethodType factoryType,
            MethodType methodType,
            MethodHandle implementation,
            MethodType dynamicType)
            throws Exception {
        return altMetafactory(caller, name, factoryType, methodType, implementation, dynamicType, 0);
    }

    @Replaces(LambdaMetafactory.class)
    public static CallSite altMetafactory(Lookup caller, String name, MethodType factoryType, Object... arguments)
            throws Exception {
        MethodHandle implementation = (MethodHandle) arguments[1];
        MethodHandleInfo target;
        try {
            target = LoaderInternals.LOOKUP.revealDirect(implementation);
        } catch (IllegalArgumentException notDirect) {
            // the handle of a substitute may be adapted, so the lambda captures and invokes it
            Object[] invoking = arguments.clone();
            invoking[1] = MethodHandles.exactInvoker(implementation.type());
            MethodType capturing = factoryType.insertParameterTypes(0, MethodHandle.class);
            CallSite site = link(caller, name, capturing, invoking, implementation.type());
            return new ConstantCallSite(site.getTarget().bindTo(implementation));
        }
        List<Object> member =
                List.of(target.getDeclaringClass(), target.getName(), target.getReferenceKind(), implementation.type());
        return link(caller, name, factoryType, arguments, member);
    }

    @Replaces(Proxy.class)
    public static Object newProxyInstance(
            @Nullable ClassLoader loader, Class<?>[] interfaces, InvocationHandler handler) throws Exception {
        ClassLoader definer = loaderFor(loader, interfaces);
        return InjectedClasses.withRealNames(() -> Proxy.newProxyInstance(definer, interfaces, handler));
    }

    @Replaces(Proxy.class)
    @SuppressWarnings("deprecation")
    public static Class<?> getProxyClass(@Nullable ClassLoader loader, Class<?>... interfaces) throws Exception {
        ClassLoader definer = loaderFor(loader, interfaces);
        return InjectedClasses.withRealNames(() -> Proxy.getProxyClass(definer, interfaces));
    }

    public static @Nullable Constructor<?> newConstructorForSerialization(Object factory, Class<?> type)
            throws Exception {
        return (Constructor<?>) InjectedClasses.withRealNames(() -> factory.getClass()
                .getMethod("newConstructorForSerialization", Class.class)
                .invoke(factory, type));
    }

    public static @Nullable Constructor<?> newConstructorForSerialization(
            Object factory, Class<?> type, Constructor<?> called) throws Exception {
        return (Constructor<?>) InjectedClasses.withRealNames(() -> factory.getClass()
                .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                .invoke(factory, type, called));
    }

    private static CallSite link(Lookup caller, String name, MethodType factoryType, Object[] arguments, Object target)
            throws Exception {
        List<Object> key = new ArrayList<>(Arrays.asList(arguments));
        key.set(1, target);
        key.addAll(List.of(name, factoryType, caller.lookupModes()));
        // the classes of the host are shared between workers
        Map<List<Object>, CallSite> sites =
                DefinedClasses.isGuest(caller.lookupClass()) ? SITES.get(caller.lookupClass()) : new HashMap<>();
        CallSite site = sites.get(key);
        if (site == null) {
            site = InjectedClasses.withRealNames(
                    () -> LambdaMetafactory.altMetafactory(caller, name, factoryType, arguments));
            sites.put(key, site);
        }
        return site;
    }

    /** The JDK's loaders do not see our copies of its interfaces. */
    private static @Nullable ClassLoader loaderFor(@Nullable ClassLoader loader, Class<?>[] interfaces) {
        boolean hasSubstitute = Arrays.stream(interfaces)
                .anyMatch(type -> GuestLoader.isLockstep(type)
                        || ClassNames.isCopy(type.getName().replace('.', '/')));
        return hasSubstitute && !(loader instanceof OwnLoader.Holder)
                ? GuestLoader.current()
                : ClassLoaders.visible(loader);
    }
}
