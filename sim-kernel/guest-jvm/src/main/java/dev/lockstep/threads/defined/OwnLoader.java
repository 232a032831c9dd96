package dev.lockstep.threads.defined;

import dev.lockstep.threads.jdk.IdentityHashes;
import dev.lockstep.threads.loader.ClassFile;
import dev.lockstep.threads.loader.ClassPath;
import dev.lockstep.threads.loader.Definition;
import dev.lockstep.threads.loader.DefinitionRewriter;
import dev.lockstep.threads.loader.DefinitionRewriter.Kind;
import dev.lockstep.threads.loader.GuestLoader;
import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.scheduler.ClassLoading;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.JdkInternals;
import dev.lockstep.threads.scheduler.Monitors;
import java.io.IOException;
import java.io.InputStream;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The state of a class loader that a guest has created. It belongs to one incarnation, and is collected with it.
 *
 * <p>The loader's own code may wait, so it must not run under a real lock. Its locks are simulated, and wherever possible it is asked for a
 * class before the JVM would ask, because a continuation cannot be suspended in a call from the JVM.
 */
public final class OwnLoader {
    private static final ClassValue<AtomicBoolean> PREPARED = new ClassValue<>() {
        @Override
        protected AtomicBoolean computeValue(Class<?> type) {
            return new AtomicBoolean();
        }
    };

    private final ClassLoader loader;
    private final GuestLoader shared = GuestLoader.current();
    private final Map<String, Object> locks = new HashMap<>();
    private final Map<String, Definition> definitions = new HashMap<>();
    private final Map<String, Optional<ClassFile>> resources = new HashMap<>();
    private final Map<String, ProtectionDomain> domains = new HashMap<>();

    /** The answers to the questions that the JVM is about to ask, by binary name. */
    private Map<String, Class<?>> answers = Map.of();

    /** A class loader that a guest has created. */
    interface Holder {
        OwnLoader lockstepState();
    }

    /** Counts the classes that hold static fields in all loaders of an incarnation. */
    private static final class StaticsCount {
        int value;
    }

    OwnLoader(ClassLoader loader) {
        this.loader = loader;
        ClassLoading.loaderCreated();
        // otherwise the JVM holds the loader's real monitor while it asks for a class
        LoaderInternals.set(
                ClassLoader.class, "parallelLockMap", ConcurrentHashMap.class, loader, new ConcurrentHashMap<>());
        // the JVM's error messages contain this text
        String name = loader.getClass().getName() + " @" + Integer.toHexString(IdentityHashes.identityHashCode(loader));
        LoaderInternals.set(ClassLoader.class, "nameAndId", String.class, loader, name);
        shared.copyAssertionStatusTo(loader);
        shared.classes()
                .path()
                .settings()
                .access()
                .forEach(granted -> JdkInternals.grant(granted, loader.getUnnamedModule()));
    }

    public static @Nullable OwnLoader of(@Nullable ClassLoader loader) {
        return loader instanceof Holder holder ? holder.lockstepState() : null;
    }

    /**
     * Returns a class for which the guest's code must not be asked: one that only rewritten code refers to, or one that it has just
     * returned. Returns null for any other. Every {@code loadClass} method starts with this.
     */
    public static @Nullable Class<?> intercept(ClassLoader loader, @Nullable String name)
            throws ClassNotFoundException {
        OwnLoader own = of(loader);
        return own == null || name == null ? null : own.known(name);
    }

    /**
     * Loads the classes in the signatures of a class's methods, when the class is first used. HotSpot would ask for them when it optimizes a
     * method, and so run the guest's loader at a time that the seed does not determine.
     */
    public static void prepare(Class<?> type) {
        AtomicBoolean isPrepared = PREPARED.get(type);
        if (isPrepared.getPlain()) {
            return;
        }
        isPrepared.setPlain(true);
        OwnLoader own = Objects.requireNonNull(of(type.getClassLoader()));
        for (String name : Objects.requireNonNull(own.definitionOf(type)).file().inSignatures) {
            try {
                var _ = own.forName(name.replace('/', '.'), false);
            } catch (ClassNotFoundException | LinkageError | RuntimeException unavailable) {
                // the guest has not asked for this class, so it must not fail yet
            }
        }
    }

    private @Nullable Class<?> known(String name) throws ClassNotFoundException {
        if (name.startsWith("dev.lockstep.")
                || name.startsWith(CallSites.COPY_PREFIX)
                || InjectedClasses.isVariant(name)) {
            return shared.loadClass(name);
        }
        if (name.endsWith(CallSites.STATICS_SUFFIX)) {
            return DefinedClasses.staticsClassOf(
                    resolve(name.substring(0, name.length() - CallSites.STATICS_SUFFIX.length())));
        }
        return answers.get(name);
    }

    /** Implements {@link ClassLoader#loadClass(String, boolean)}. */
    Class<?> loadClass(String name) throws ClassNotFoundException {
        Class<?> type = known(name);
        if (type != null) {
            return type;
        }
        Object lock = LoaderInternals.loadingLock(loader, name);
        Monitors monitors = Incarnation.current().scheduler().monitors();
        monitors.enter(lock);
        try {
            type = LoaderInternals.findLoadedClass(loader, name);
            type = type == null ? fromParent(name) : type;
            return type == null ? LoaderInternals.findClass(loader, name) : type;
        } finally {
            monitors.exit(lock);
        }
    }

    Object lockFor(String name) {
        return loader.isRegisteredAsParallelCapable() ? locks.computeIfAbsent(name, key -> new Object()) : loader;
    }

    /** Implements {@link Class#forName(String, boolean, ClassLoader)} for a class that is not an array. */
    Class<?> forName(String name, boolean initializes) throws ClassNotFoundException {
        Class<?> type = resolve(name);
        if (InjectedClasses.isVariant(DefinedClasses.realNameOf(type))) {
            return type;
        }
        answers = Map.of(name, type);
        try {
            return Class.forName(name, initializes, loader);
        } finally {
            answers = Map.of();
        }
    }

    public @Nullable Definition definitionOf(Class<?> type) {
        return definitions.get(type.getName().replace('.', '/'));
    }

    ProtectionDomain domainOf(CodeSource source) {
        return domains.computeIfAbsent(
                String.valueOf(source.getLocation()), location -> new ProtectionDomain(source, null, loader, null));
    }

    Class<?> define(ClassFile file, @Nullable ProtectionDomain domain) {
        Map<String, Class<?>> supertypes = resolveSupertypes(file);
        Definition definition = rewrite(file, supertypes, Kind.OWN_LOADER);
        Class<?> type;
        answers = supertypes;
        try {
            type = LoaderInternals.defineClass(loader, definition.bytes(), domain);
        } finally {
            answers = Map.of();
        }
        definitions.put(definition.name(), definition);
        if (definition.hasStaticsClass()) {
            int index = Incarnation.current().service(StaticsCount.class, StaticsCount::new).value++;
            byte[] statics = shared.classes().definitions().staticsOf(definition, Kind.OWN_LOADER, index);
            var _ = LoaderInternals.defineClass(loader, statics, domain);
        }
        return type;
    }

    /** Rewrites a hidden class of this loader. */
    Definition hidden(ClassFile file) {
        return rewrite(file, resolveSupertypes(file), Kind.HIDDEN);
    }

    private @Nullable Class<?> fromParent(String name) {
        ClassLoader parent = loader.getParent();
        try {
            return parent == null ? Class.forName(name, false, null) : LoaderInternals.loadForChild(parent, name);
        } catch (ClassNotFoundException absent) {
            return null;
        }
    }

    /** Finds a class as the JVM does. */
    private Class<?> resolve(String name) throws ClassNotFoundException {
        Class<?> type = LoaderInternals.findLoadedClass(loader, name);
        type = type == null ? loader.loadClass(name) : type;
        if (type == null) {
            throw new ClassNotFoundException(name);
        }
        return type;
    }

    private Map<String, Class<?>> resolveSupertypes(ClassFile file) {
        Map<String, Class<?>> supertypes = new HashMap<>();
        for (String parent : DefinedClasses.supertypesOf(file)) {
            String name = parent.replace('/', '.');
            try {
                supertypes.put(name, resolve(name));
            } catch (ClassNotFoundException e) {
                Error error = new NoClassDefFoundError(parent);
                error.initCause(e);
                throw error;
            }
        }
        return supertypes;
    }

    private Definition rewrite(ClassFile original, Map<String, Class<?>> supertypes, Kind kind) {
        Map<String, String> names = shared.definitions().realNamesOfDefined(original);
        names.keySet().removeIf(name -> name.equals(original.name()) || definitions.containsKey(name));
        SortedMap<String, ClassFile> others = new TreeMap<>();
        supertypes.values().forEach(type -> DefinedClasses.addHierarchy(type, others));
        for (String name : names.keySet()) {
            DefinedClasses.addHierarchy(
                    Objects.requireNonNull(shared.definitions().find(name)), others);
        }
        DefinitionRewriter all = shared.classes().definitions();
        ClassFile file = all.rename(original, names);
        Set<String> seen = new HashSet<>(Set.of(file.name()));
        Deque<String> wanted = new ArrayDeque<>(file.owners);
        while (!wanted.isEmpty()) {
            String name = wanted.remove();
            ClassFile other = seen.add(name) && !others.containsKey(name) ? predict(name) : null;
            if (other != null) {
                others.put(name, other);
                wanted.addAll(DefinedClasses.supertypesOf(other));
            }
        }
        return all.rewrite(file, others, kind);
    }

    /**
     * Returns the class that a name will probably refer to, without loading it. Returns null if it is on the class path, or cannot be
     * found yet.
     */
    private @Nullable ClassFile predict(String name) {
        for (OwnLoader own = this; own != null; own = of(own.loader.getParent())) {
            Definition definition = own.definitions.get(name);
            if (definition != null) {
                return definition.file();
            }
        }
        ClassPath path = shared.classes().path();
        if (path.hostClass(name) != null || path.outline(name) != null) {
            return null;
        }
        if (!resources.containsKey(name)) {
            resources.put(name, Optional.empty());
            resources.put(name, readResource(name));
        }
        return resources.getOrDefault(name, Optional.empty()).orElse(null);
    }

    private Optional<ClassFile> readResource(String name) {
        try (InputStream in = loader.getResourceAsStream(name + ".class")) {
            return in == null
                    ? Optional.empty()
                    : Optional.of(shared.classes().definitions().parse(in.readAllBytes()))
                            .filter(file -> file.name().equals(name));
        } catch (IOException | RuntimeException | ClassFormatError unusable) {
            // the guest has not asked for this class, so it must not fail yet
            return Optional.empty();
        }
    }
}
