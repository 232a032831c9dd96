package dev.lockstep.threads.defined;

import dev.lockstep.threads.loader.ClassFile;
import dev.lockstep.threads.loader.ClassNames;
import dev.lockstep.threads.loader.ClassPath;
import dev.lockstep.threads.loader.Definition;
import dev.lockstep.threads.loader.GuestLoader;
import dev.lockstep.threads.reflection.ReflectiveCalls;
import dev.lockstep.threads.reflection.ReflectiveStatics;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import dev.lockstep.threads.substitution.ReplacesInternal;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodHandles.Lookup.ClassOption;
import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.security.SecureClassLoader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Rewrites the classes that a guest defines at run time, and finds them again. */
public final class DefinedClasses {
    /** The substitutes for defining and loading classes. */
    public static final List<Class<?>> SUBSTITUTES =
            List.of(DefinedClasses.class, ClassLoaders.class, JdkGenerators.class, Modules.class);

    private DefinedClasses() {}

    @Replaces(ClassLoader.class)
    public static Class<?> defineClass(ClassLoader loader, byte[] bytes, int offset, int length) {
        return defineClass(loader, null, bytes, offset, length);
    }

    @Replaces(ClassLoader.class)
    public static Class<?> defineClass(
            ClassLoader loader, @Nullable String name, byte[] bytes, int offset, int length) {
        return defineClass(loader, name, bytes, offset, length, null);
    }

    @Replaces(ClassLoader.class)
    public static Class<?> defineClass(
            ClassLoader loader, @Nullable String name, ByteBuffer buffer, @Nullable ProtectionDomain domain) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return defineClass(loader, name, bytes, 0, bytes.length, domain);
    }

    @Replaces(ClassLoader.class)
    public static Class<?> defineClass(
            ClassLoader loader,
            @Nullable String name,
            byte[] bytes,
            int offset,
            int length,
            @Nullable ProtectionDomain domain) {
        ClassFile file = parse(name, bytes, offset, length);
        if (isInJdkPackage(file.name())) {
            throw new SecurityException(
                    "Prohibited package name: " + packageOf(file).replace('/', '.'));
        }
        return define(loader, file, domain);
    }

    @Replaces(SecureClassLoader.class)
    public static Class<?> defineClass(
            SecureClassLoader loader,
            @Nullable String name,
            byte[] bytes,
            int offset,
            int length,
            @Nullable CodeSource source) {
        return defineClass((ClassLoader) loader, name, bytes, offset, length, domainOf(loader, source));
    }

    @Replaces(SecureClassLoader.class)
    public static Class<?> defineClass(
            SecureClassLoader loader, @Nullable String name, ByteBuffer buffer, @Nullable CodeSource source) {
        return defineClass((ClassLoader) loader, name, buffer, domainOf(loader, source));
    }

    @ReplacesInternal("jdk/internal/misc/Unsafe")
    public static Class<?> defineClass(
            Object unsafe,
            @Nullable String name,
            byte[] bytes,
            int offset,
            int length,
            @Nullable ClassLoader loader,
            @Nullable ProtectionDomain domain) {
        return define(loader, parse(name, bytes, offset, length), domain);
    }

    @Replaces(Lookup.class)
    public static Class<?> defineClass(Lookup lookup, byte[] bytes) throws IllegalAccessException {
        if ((lookup.lookupModes() & Lookup.PACKAGE) == 0) {
            throw new IllegalAccessException("Lookup does not have PACKAGE access");
        }
        Class<?> neighbor = lookup.lookupClass();
        return define(neighbor.getClassLoader(), parseNextTo(neighbor, bytes), neighbor.getProtectionDomain());
    }

    @Replaces(Lookup.class)
    public static Lookup defineHiddenClass(Lookup lookup, byte[] bytes, boolean initializes, ClassOption... options)
            throws IllegalAccessException {
        return named(definerFor(lookup).defineHiddenClass(hidden(lookup, bytes), false, weak(options)), initializes);
    }

    @Replaces(Lookup.class)
    public static Lookup defineHiddenClassWithClassData(
            Lookup lookup, byte[] bytes, Object data, boolean initializes, ClassOption... options)
            throws IllegalAccessException {
        return named(
                definerFor(lookup).defineHiddenClassWithClassData(hidden(lookup, bytes), data, false, weak(options)),
                initializes);
    }

    /** Looks a method up in a way that {@link ReflectiveCalls#handleFor} does not see. */
    @Replaces(Lookup.class)
    public static MethodHandle bind(Lookup lookup, Object receiver, String name, MethodType type)
            throws ReflectiveOperationException {
        MethodHandle original = lookup.bind(receiver, name, type);
        MethodHandle unbound = LoaderInternals.LOOKUP.findVirtual(receiver.getClass(), name, type);
        MethodHandle substitute = ReflectiveCalls.handleFor(unbound);
        return substitute.equals(unbound)
                ? original
                : substitute.bindTo(receiver).withVarargs(original.isVarargsCollector());
    }

    /** Redirects a final method, for which this is the same as a virtual call. */
    @Replaces(Lookup.class)
    public static MethodHandle findSpecial(Lookup lookup, Class<?> owner, String name, MethodType type, Class<?> caller)
            throws ReflectiveOperationException {
        MethodHandle original = lookup.findSpecial(owner, name, type, caller);
        return Modifier.isFinal(LoaderInternals.LOOKUP.revealDirect(original).getModifiers())
                ? ReflectiveCalls.handleFor(original)
                : original;
    }

    @Replaces(Lookup.class)
    public static Class<?> findClass(Lookup lookup, String name) throws ClassNotFoundException, IllegalAccessException {
        return lookup.accessClass(
                ReflectiveStatics.forName(name, false, lookup.lookupClass().getClassLoader()));
    }

    /** Implements {@link Class#forName(String, boolean, ClassLoader)}, except for the initializers of the running incarnation. */
    public static Class<?> forName(String name, boolean initializes, @Nullable ClassLoader loader)
            throws ClassNotFoundException {
        OwnLoader own = OwnLoader.of(loader);
        boolean isArray = name.startsWith("[");
        int start = name.indexOf('L') + 1;
        String element = isArray && start > 0 && name.endsWith(";") ? name.substring(start, name.length() - 1) : name;
        Class<?> type;
        if (loader instanceof GuestLoader shared && shared.definitions().isTaken(element)) {
            // the JVM would return the class of whichever incarnation came first
            type = shared.loadClass(element);
        } else if (own != null && !element.startsWith("[") && !element.contains("/")) {
            type = own.forName(element, initializes && !isArray);
        } else {
            return Class.forName(name, initializes, loader);
        }
        for (int i = 0; name.charAt(i) == '['; i++) {
            type = type.arrayType();
        }
        return type;
    }

    /** Returns whether a class was rewritten, whichever loader has defined it. */
    public static boolean isGuest(Class<?> type) {
        return type.getClassLoader() instanceof GuestLoader || type.getClassLoader() instanceof OwnLoader.Holder;
    }

    /** Returns whether each incarnation has its own copy of a static field that the class declares. */
    public static boolean isMoved(Class<?> type, String field) {
        ClassPath path = pathOf(type);
        return path != null && path.holderOf(realNameOf(type), field) != null;
    }

    public static boolean needsInitialization(Class<?> type) {
        ClassPath path = pathOf(type);
        return path != null && path.needsInitialization(realNameOf(type));
    }

    /** Returns the generated class that holds the static fields of a guest class. */
    public static Class<?> staticsClassOf(Class<?> type) throws ClassNotFoundException {
        String name = ClassNames.staticsOf(realNameOf(type)).replace('/', '.');
        Class<?> statics = type.getClassLoader() instanceof GuestLoader shared
                ? shared.loadClass(name)
                : LoaderInternals.findLoadedClass(type.getClassLoader(), name);
        if (statics == null) {
            throw new ClassNotFoundException(name);
        }
        return statics;
    }

    /** Returns the internal name under which the JVM knows a class; see {@link InjectedClasses}. */
    public static String realNameOf(Class<?> type) {
        Definition definition = definitionOf(type);
        return definition == null ? type.getName().replace('.', '/') : definition.name();
    }

    /** Adds the files of a class and of its supertypes, as far as they were defined at run time. */
    static void addHierarchy(@Nullable Class<?> type, Map<String, ClassFile> files) {
        Definition definition = type == null ? null : definitionOf(type);
        if (type != null && definition != null && files.putIfAbsent(definition.name(), definition.file()) == null) {
            addHierarchy(type.getSuperclass(), files);
            Arrays.stream(type.getInterfaces()).forEach(parent -> addHierarchy(parent, files));
        }
    }

    static List<String> supertypesOf(ClassFile file) {
        List<String> names = new ArrayList<>(file.outline.interfaces);
        if (file.outline.superName != null) {
            names.add(file.outline.superName);
        }
        return names;
    }

    /** Returns whether only the JDK's loaders may define a class of this name. */
    static boolean isInJdkPackage(String name) {
        return name.startsWith("java/");
    }

    public static @Nullable ClassPath pathOf(Class<?> type) {
        Definition definition = definitionOf(type);
        if (definition != null) {
            return definition.path();
        }
        return type.getClassLoader() instanceof GuestLoader shared
                ? shared.classes().path()
                : null;
    }

    private static @Nullable Definition definitionOf(Class<?> type) {
        OwnLoader own = OwnLoader.of(type.getClassLoader());
        if (own != null) {
            return own.definitionOf(type);
        }
        return type.getClassLoader() instanceof GuestLoader shared
                ? shared.definitions().definitionOf(type)
                : null;
    }

    /** Defines a class. The shared loader stands in for those of the JDK and the host, which all runs in this JVM use. */
    private static Class<?> define(@Nullable ClassLoader loader, ClassFile file, @Nullable ProtectionDomain domain) {
        OwnLoader own = OwnLoader.of(loader);
        return own == null ? GuestLoader.current().definitions().define(file, domain) : own.define(file, domain);
    }

    private static byte[] hidden(Lookup lookup, byte[] bytes) throws IllegalAccessException {
        if (!lookup.hasFullPrivilegeAccess()) {
            throw new IllegalAccessException(lookup + " does not have full privilege access");
        }
        Class<?> neighbor = lookup.lookupClass();
        ClassFile file = parseNextTo(neighbor, bytes);
        OwnLoader own = OwnLoader.of(neighbor.getClassLoader());
        return (own == null ? GuestLoader.current().definitions().hidden(file, !isGuest(neighbor)) : own.hidden(file))
                .bytes();
    }

    private static Lookup definerFor(Lookup lookup) {
        return isGuest(lookup.lookupClass()) ? lookup : JdkInjections.lookupIn(GuestLoader.current());
    }

    /** Omits the option that would keep a hidden class for as long as the shared loader. */
    private static ClassOption[] weak(ClassOption[] options) {
        return Arrays.stream(options)
                .filter(option -> option != ClassOption.STRONG)
                .toArray(ClassOption[]::new);
    }

    /** Replaces the address in the name of a hidden class, before its initializer can see it. */
    private static Lookup named(Lookup hidden, boolean initializes) throws IllegalAccessException {
        Class<?> type = hidden.lookupClass();
        int number = ++Incarnation.current().service(HiddenCount.class, HiddenCount::new).value;
        String name = type.getName().substring(0, type.getName().indexOf('/'));
        LoaderInternals.setName(type, String.format(Locale.ROOT, "%s/0x%016x", name, number));
        if (initializes) {
            var _ = hidden.ensureInitialized(type);
        }
        return hidden;
    }

    private static @Nullable ProtectionDomain domainOf(ClassLoader loader, @Nullable CodeSource source) {
        OwnLoader own = OwnLoader.of(loader);
        return own == null || source == null ? null : own.domainOf(source);
    }

    private static ClassFile parse(@Nullable String name, byte[] bytes, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        ClassFile file =
                GuestLoader.current().classes().definitions().parse(Arrays.copyOfRange(bytes, offset, offset + length));
        if (name != null && !name.replace('.', '/').equals(file.name())) {
            throw new NoClassDefFoundError(name.replace('.', '/') + " (wrong name: " + file.name() + ")");
        }
        return file;
    }

    private static ClassFile parseNextTo(Class<?> neighbor, byte[] bytes) {
        ClassFile file = parse(null, bytes, 0, bytes.length);
        if (!packageOf(file).equals(neighbor.getPackageName().replace('.', '/'))) {
            throw new IllegalArgumentException(file.name().replace('/', '.') + " not in same package as lookup class");
        }
        return file;
    }

    private static String packageOf(ClassFile file) {
        return file.name().substring(0, Math.max(0, file.name().lastIndexOf('/')));
    }

    private static final class HiddenCount {
        int value;
    }
}
