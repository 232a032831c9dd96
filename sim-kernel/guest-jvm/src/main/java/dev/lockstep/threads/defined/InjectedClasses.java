package dev.lockstep.threads.defined;

import dev.lockstep.threads.loader.ClassFile;
import dev.lockstep.threads.loader.ClassPath;
import dev.lockstep.threads.loader.Definition;
import dev.lockstep.threads.loader.DefinitionRewriter;
import dev.lockstep.threads.loader.DefinitionRewriter.Kind;
import dev.lockstep.threads.loader.GuestLoader;
import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.Incarnation;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The classes that guests define into a {@link GuestLoader}, where they can reach the package-private members of the class path.
 *
 * <p>An incarnation sees only the classes that it has defined. Those with the same content share one class, as for the class path. The JVM
 * accepts a name once, so other content becomes a <i>variant</i>: its real name has a suffix, which {@link Class#getName} does not show.
 * No class can be unloaded before its loader, so a runtime with many classes that no incarnation needs is retired.
 */
public final class InjectedClasses {
    private static final String VARIANT = "$$Variant";

    /** The number of classes beyond those of {@link #INCARNATIONS_KEPT} incarnations at which the runtime is retired. */
    private static final int SPARE_CLASSES = 2000;

    private static final int INCARNATIONS_KEPT = 16;

    private final GuestLoader loader;
    private final Map<String, Integer> namesTaken = new HashMap<>();
    private final Map<List<Object>, Class<?>> byContent = new HashMap<>();
    private final Map<Class<?>, Definition> definitions = new IdentityHashMap<>();

    /** Keeps the JDK from computing these again, which it would do with the wrong name. */
    private final List<ObjectStreamClass> serialForms = new ArrayList<>();

    private int staticsClasses;
    private int mostPerIncarnation;

    public InjectedClasses(GuestLoader loader) {
        this.loader = loader;
    }

    /** What one incarnation has defined, by internal name. */
    private static final class View {
        final Map<String, Class<?>> classes = new HashMap<>();

        /** Also has the names that a class refers to before they are defined. */
        final Map<String, String> realNames = new HashMap<>();

        final Map<Class<?>, String> variants = new IdentityHashMap<>();

        static View current() {
            return Incarnation.current().service(View.class, View::new);
        }
    }

    public static boolean isVariant(String realName) {
        return realName.contains(VARIANT);
    }

    /** Runs JDK code that generates a class from the names of others. */
    static <T> T withRealNames(Callable<T> generator) throws Exception {
        Map<Class<?>, String> variants = View.current().variants;
        variants.keySet().forEach(type -> LoaderInternals.setName(type, binary(DefinedClasses.realNameOf(type))));
        try {
            return generator.call();
        } finally {
            variants.forEach(LoaderInternals::setName);
        }
    }

    /** Returns whether any incarnation has used the binary name for a class that is not on the class path. */
    public boolean isTaken(String name) {
        return !namesTaken.isEmpty() && namesTaken.containsKey(name.replace('.', '/'));
    }

    /** Returns the class that the running incarnation has defined under a binary name, or null. */
    public @Nullable Class<?> find(String name) {
        return GuestRuntime.isGuestThread() ? View.current().classes.get(name.replace('.', '/')) : null;
    }

    public @Nullable Definition definitionOf(Class<?> type) {
        return definitions.get(type);
    }

    Class<?> define(ClassFile file, @Nullable ProtectionDomain domain) {
        View view = View.current();
        String name = file.name();
        if (view.classes.containsKey(name)) {
            throw new LinkageError("loader 'app' attempted duplicate class definition for " + binary(name) + ".");
        }
        Class<?> type = isAbsent(name) ? defineAbsent(file, domain, view) : fromClassPath(file);
        view.classes.put(name, type);
        mostPerIncarnation = Math.max(mostPerIncarnation, view.classes.size());
        if (definitions.size() > SPARE_CLASSES + INCARNATIONS_KEPT * mostPerIncarnation) {
            loader.runtime().retire();
        }
        return type;
    }

    /** Rewrites a hidden class of this loader, or one of the {@link JdkInjections}. */
    Definition hidden(ClassFile file, boolean isInjected) {
        Map<String, String> names = realNamesFor(file, View.current());
        if (isInjected) {
            names.put(file.name(), JdkInjections.relocated(file.name()));
        }
        return rewrite(file, names, Kind.HIDDEN);
    }

    /** Returns the real names of those classes in a file that the running incarnation has defined. */
    Map<String, String> realNamesOfDefined(ClassFile file) {
        View view = View.current();
        Map<String, String> names = new HashMap<>(view.realNames);
        names.keySet().removeIf(name -> !file.mentioned.contains(name) || !view.classes.containsKey(name));
        return names;
    }

    private Class<?> defineAbsent(ClassFile file, @Nullable ProtectionDomain domain, View view) {
        String name = file.name();
        Map<String, String> names = realNamesFor(file, view);
        List<Object> content = List.of(file.digest, Map.copyOf(names));
        // a class that is already referred to must take the name that was reserved for it
        String reserved = view.realNames.get(name);
        Class<?> type = reserved == null ? byContent.get(content) : null;
        if (type == null) {
            names.put(name, reserved == null ? newName(name) : reserved);
            type = install(rewrite(file, names, Kind.SHARED_LOADER), name, domain);
            if (reserved == null) {
                byContent.put(content, type);
            }
        }
        String realName = DefinedClasses.realNameOf(type);
        view.realNames.put(name, realName);
        if (!realName.equals(name)) {
            view.variants.put(type, binary(name));
        }
        return type;
    }

    private Map<String, String> realNamesFor(ClassFile file, View view) {
        for (String parent : DefinedClasses.supertypesOf(file)) {
            if (isAbsent(parent) && !view.classes.containsKey(parent)) {
                throw new NoClassDefFoundError(parent);
            }
        }
        Map<String, String> names = new HashMap<>();
        for (String name : file.mentioned) {
            if (!name.equals(file.name()) && isAbsent(name)) {
                names.put(name, view.realNames.computeIfAbsent(name, this::newName));
            }
        }
        return names;
    }

    private Definition rewrite(ClassFile file, Map<String, String> names, Kind kind) {
        SortedMap<String, ClassFile> others = new TreeMap<>();
        names.keySet().stream()
                .map(View.current().classes::get)
                .filter(Objects::nonNull)
                .forEach(type -> DefinedClasses.addHierarchy(type, others));
        DefinitionRewriter all = loader.classes().definitions();
        return all.rewrite(all.rename(file, names), others, kind);
    }

    private Class<?> install(Definition definition, String name, @Nullable ProtectionDomain domain) {
        Class<?> type = LoaderInternals.defineClass(loader, definition.bytes(), domain);
        definitions.put(type, definition);
        if (definition.hasStaticsClass()) {
            byte[] statics = loader.classes().definitions().staticsOf(definition, Kind.SHARED_LOADER, staticsClasses++);
            var _ = LoaderInternals.defineClass(loader, statics, domain);
        }
        if (!definition.name().equals(name)) {
            if (Serializable.class.isAssignableFrom(type)) {
                prepareSerialization(type, binary(name));
            }
            LoaderInternals.setName(type, binary(name));
        }
        return type;
    }

    /** Lets the JDK generate the constructor for deserialization while the class still shows its real name. */
    private void prepareSerialization(Class<?> type, String name) {
        try {
            ObjectStreamClass form = ObjectStreamClass.lookup(type);
            LoaderInternals.set(ObjectStreamClass.class, "name", String.class, form, name);
            serialForms.add(form);
        } catch (LinkageError refersToUndefinedClass) {
            // the definition is still valid, and most such classes are never serialized
        }
    }

    /** Accepts the definition of a class that the class path has too, provided that it is the same. */
    private Class<?> fromClassPath(ClassFile file) {
        try (InputStream in = loader.classes().source().getResourceAsStream(file.name() + ".class")) {
            if (in != null && Arrays.equals(in.readAllBytes(), file.bytes)) {
                return loader.loadClass(binary(file.name()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the class " + file.name(), e);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
        throw Incarnation.current()
                .reject("it replaces the class " + binary(file.name()) + " of its class path (defineClass):"
                        + " put the changed class first on the class path instead");
    }

    private boolean isAbsent(String name) {
        ClassPath path = loader.classes().path();
        return path.hostClass(name) == null && path.outline(name) == null;
    }

    private String newName(String name) {
        int count = namesTaken.merge(name, 1, Integer::sum);
        if (DefinedClasses.isInJdkPackage(name)) {
            return JdkInjections.relocated(name) + VARIANT + count;
        }
        return count == 1 ? name : name + VARIANT + count;
    }

    private static String binary(String name) {
        return name.replace('/', '.');
    }
}
