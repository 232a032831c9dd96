package dev.lockstep.threads.loader;

import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import dev.lockstep.threads.defined.DefinedClasses;
import dev.lockstep.threads.files.NodeFiles;
import dev.lockstep.threads.http.UrlConnections;
import dev.lockstep.threads.jdk.JdkSubstitutes;
import dev.lockstep.threads.management.PlatformBeans;
import dev.lockstep.threads.net.Sockets;
import dev.lockstep.threads.process.GuestProcess;
import dev.lockstep.threads.reflection.EnumConstants;
import dev.lockstep.threads.reflection.ReflectiveCalls;
import dev.lockstep.threads.reflection.ReflectiveMembers;
import dev.lockstep.threads.reflection.ReflectiveNames;
import dev.lockstep.threads.reflection.ReflectiveStatics;
import dev.lockstep.threads.reflection.ReflectiveTables;
import dev.lockstep.threads.reflection.SerialForms;
import dev.lockstep.threads.reflection.SerialLambdas;
import dev.lockstep.threads.scheduler.GuestStackTraces;
import dev.lockstep.threads.security.SecurityCopies;
import dev.lockstep.threads.substitution.JdkCopies;
import dev.lockstep.threads.substitution.Replaces;
import dev.lockstep.threads.substitution.ReplacesInternal;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.Remapper;

/** The table of the JDK substitutions, built from the annotations on the substitutes. */
public final class Substitutions {
    private static final Supplier<Substitutions> TABLE = Suppliers.memoize(Substitutions::new);

    private final Map<String, String> types = new HashMap<>();
    private final Map<String, String> originals = new HashMap<>();
    private final Map<String, String> subclasses = new HashMap<>();
    private final Map<String, List<Redirect>> redirects = new HashMap<>();
    private final Map<Method, String> descriptors = new ConcurrentHashMap<>();

    /** The results of {@link #typeFor} for the names that may be the JDK's. */
    private final Map<String, String> knownTypes = new ConcurrentHashMap<>();

    /**
     * A static method that replaces a method of {@code owner}.
     *
     * @param isTyped whether the parameter types must match, rather than only the parameter count
     */
    public record Redirect(Substitutions table, String owner, Method target, boolean isTyped, boolean delegates) {
        /** Returns the target's descriptor, remapped to guest types. */
        String descriptor() {
            return table.descriptors.computeIfAbsent(
                    target, method -> table.remapper(false).mapMethodDesc(Type.getMethodDescriptor(method)));
        }

        boolean accepts(boolean isStatic, Type[] arguments) {
            int first = isStatic ? 0 : 1;
            if (target.getParameterCount() != arguments.length + first) {
                return false;
            }
            if (!isTyped) {
                return true;
            }
            Type[] parameters = Type.getArgumentTypes(descriptor());
            for (int i = 0; i < arguments.length; i++) {
                // Object stands for a type of which the guest has a copy
                boolean isCopy = parameters[first + i].equals(Type.getType(Object.class))
                        && ClassNames.isCopy(arguments[i].getInternalName());
                if (!isCopy && !parameters[first + i].equals(arguments[i])) {
                    return false;
                }
            }
            return isStatic || parameters[0].getInternalName().equals(table.typeFor(owner));
        }
    }

    static Substitutions table() {
        return TABLE.get();
    }

    private Substitutions() {
        GuestProcess.SUBSTITUTES.forEach(this::read);
        read(PlatformBeans.class);
        JdkSubstitutes.CLASSES.forEach(this::read);
        NodeFiles.SUBSTITUTES.forEach(this::read);
        Sockets.SUBSTITUTES.forEach(this::read);
        SecurityCopies.SUBSTITUTES.forEach(this::read);
        UrlConnections.SUBSTITUTES.forEach(this::read);
        read(ReflectiveStatics.class);
        read(ReflectiveCalls.class);
        read(EnumConstants.class);
        DefinedClasses.SUBSTITUTES.forEach(this::read);
        read(ReflectiveNames.class);
        read(ReflectiveMembers.class);
        read(ReflectiveTables.class);
        read(SerialForms.class);
        read(SerialLambdas.class);
        read(GuestStackTraces.class);
        types.forEach((original, substitute) -> originals.put(substitute, original));
    }

    /** Returns the type that replaces the given type in guest code, or the same name if there is none. */
    public String typeFor(String name) {
        if (!JdkCopies.hasJdkPrefix(name)) {
            return name;
        }
        String known = knownTypes.get(name);
        return known != null ? known : knownTypes.computeIfAbsent(name, this::findType);
    }

    private String findType(String name) {
        if (JdkCopies.contain(name)) {
            return ClassNames.COPY_PREFIX + name;
        }
        if (!name.startsWith("java/") && !name.startsWith("jdk/") && !name.startsWith("sun/")) {
            return name;
        }
        String substitute = types.get(name);
        if (substitute != null) {
            return substitute;
        }
        return ClassNames.isRenamed(name) || ClassNames.isImmutable(name) ? ClassNames.COPY_PREFIX + name : name;
    }

    /**
     * Returns the class that guest code instantiates or extends instead of the given class, or the same name if there
     * is none.
     */
    public String subclassFor(String name) {
        return ClassNames.isSubclassed(name) ? ClassNames.COPY_PREFIX + name : subclasses.getOrDefault(name, name);
    }

    /**
     * Returns a remapper that renames the types in a class.
     *
     * @param inHashTable whether the class is part of a copied hash table, and so must refer to the other copied parts
     */
    @SuppressWarnings("deprecation") // the other constructor needs ASM 9.9
    Remapper remapper(boolean inHashTable) {
        return new Remapper() {
            @Override
            public String map(String name) {
                return inHashTable && ClassNames.isPartOfHashTable(name)
                        ? ClassNames.COPY_PREFIX + name
                        : typeFor(name);
            }

            @Override
            public String mapType(String name) {
                return name == null || name.startsWith("[") ? super.mapType(name) : map(name);
            }

            /** A switch with patterns names the class of an enum constant in a string. */
            @Override
            public Object mapValue(Object value) {
                if (value instanceof ConstantDynamic constant
                        && constant.getDescriptor().equals(Type.getDescriptor(ClassDesc.class))
                        && constant.getBootstrapMethodArgumentCount() == 2
                        && constant.getBootstrapMethodArgument(1) instanceof String name) {
                    return new ConstantDynamic(
                            constant.getName(),
                            constant.getDescriptor(),
                            constant.getBootstrapMethod(),
                            constant.getBootstrapMethodArgument(0),
                            map(name.replace('.', '/')).replace('/', '.'));
                }
                return super.mapValue(value);
            }

            @Override
            public String mapDesc(String descriptor) {
                return renamesAnyIn(descriptor) ? super.mapDesc(descriptor) : descriptor;
            }

            @Override
            public String mapMethodDesc(String descriptor) {
                return renamesAnyIn(descriptor) ? super.mapMethodDesc(descriptor) : descriptor;
            }

            /** Most descriptors stay as they are, and this test costs less than rebuilding them. */
            private boolean renamesAnyIn(String descriptor) {
                for (int start = descriptor.indexOf('L'); start >= 0; ) {
                    int end = descriptor.indexOf(';', start);
                    String name = descriptor.substring(start + 1, end);
                    if (!map(name).equals(name)) {
                        return true;
                    }
                    start = descriptor.indexOf('L', end);
                }
                return false;
            }
        };
    }

    /** Returns a remapper that restores the JDK's names. */
    @SuppressWarnings("deprecation") // the other constructor needs ASM 9.9
    public Remapper inverse() {
        return new Remapper() {
            @Override
            public String map(String name) {
                return originals.getOrDefault(name, ClassNames.originalOf(name));
            }
        };
    }

    /**
     * Returns the substitute for a call, or null if there is none.
     *
     * @param descriptor the call's descriptor, in guest types
     * @param inheritsFrom tests whether the called class inherits the method from a given class
     */
    public @Nullable Redirect redirectFor(
            String name, String descriptor, boolean isStatic, Predicate<String> inheritsFrom) {
        List<Redirect> namesakes = redirects.get(name);
        if (namesakes == null) {
            return null;
        }
        Type[] arguments = Type.getArgumentTypes(descriptor);
        for (Redirect redirect : namesakes) {
            if (redirect.accepts(isStatic, arguments) && inheritsFrom.test(redirect.owner)) {
                return redirect;
            }
        }
        return null;
    }

    private void read(Class<?> substitute) {
        String name = Type.getInternalName(substitute);
        Replaces replaces = substitute.getDeclaredAnnotation(Replaces.class);
        if (replaces != null) {
            String other = (replaces.value().isAssignableFrom(substitute) ? subclasses : types)
                    .put(Type.getInternalName(replaces.value()), name);
            // a substitute may refine another by extending it
            if (other != null && !other.equals(Type.getInternalName(substitute.getSuperclass()))) {
                throw new IllegalStateException(name + " and " + other + " replace the same class");
            }
        }
        internalOwners(substitute).forEach(owner -> types.put(owner, name));
        Method[] methods = substitute.getDeclaredMethods();
        // the first match wins, so the order must not depend on the JVM
        Arrays.sort(
                methods,
                Comparator.comparing(Method::getName).thenComparing(method -> Type.getMethodDescriptor(method)));
        for (Method method : methods) {
            Replaces original = method.getAnnotation(Replaces.class);
            if (original != null) {
                add(new Redirect(this, Type.getInternalName(original.value()), method, true, original.delegates()));
            }
            internalOwners(method).forEach(owner -> add(new Redirect(this, owner, method, false, false)));
        }
        Arrays.stream(substitute.getDeclaredClasses()).forEach(this::read);
    }

    /** Adds a redirect. It takes precedence over those for the interfaces that its owner implements. */
    private void add(Redirect redirect) {
        List<Redirect> namesakes = redirects.computeIfAbsent(redirect.target.getName(), name -> new ArrayList<>());
        int general = Iterables.indexOf(namesakes, other -> refines(redirect, other));
        namesakes.add(general < 0 ? namesakes.size() : general, redirect);
    }

    private static boolean refines(Redirect specific, Redirect general) {
        Replaces own = specific.target.getAnnotation(Replaces.class);
        Replaces other = general.target.getAnnotation(Replaces.class);
        return own != null
                && other != null
                && other.value().isInterface()
                && own.value() != other.value()
                && other.value().isAssignableFrom(own.value());
    }

    private List<String> internalOwners(AnnotatedElement element) {
        ReplacesInternal annotation = element.getDeclaredAnnotation(ReplacesInternal.class);
        return annotation == null ? List.of() : List.of(annotation.value());
    }
}
