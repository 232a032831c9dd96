package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_ANNOTATION;
import static org.objectweb.asm.Opcodes.ACC_ENUM;
import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;

import dev.lockstep.threads.substitution.JdkCopies;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Reads guest classes with their types renamed, and resolves their hierarchy without loading them. Thread-safe. */
public sealed class ClassPath permits DefinedPath {
    private static final int CLASS_FILE_MAGIC = 0xCAFEBABE;
    private static final int RELEASE_TO_MAJOR_VERSION = 44;

    /** The number of cached names above which those of absent classes are forgotten. Generators invent new names in every run. */
    private static final int MAX_CACHED_NAMES = 100_000;

    private final ClassLoader source;
    private final LoadSettings settings;
    private final Substitutions substitutions;
    private final Map<String, Optional<ClassNode>> outlines;
    private final Map<String, Optional<Class<?>>> hostClasses;
    private final Map<String, Boolean> statelessEnums;

    ClassPath(ClassLoader source, LoadSettings settings) {
        this.source = source;
        this.settings = settings;
        substitutions = Substitutions.table();
        outlines = new ConcurrentHashMap<>();
        hostClasses = new ConcurrentHashMap<>();
        statelessEnums = new ConcurrentHashMap<>();
    }

    /** Creates a view of another path. */
    ClassPath(ClassPath other) {
        source = other.source;
        settings = other.settings;
        substitutions = other.substitutions;
        outlines = other.outlines;
        hostClasses = other.hostClasses;
        statelessEnums = other.statelessEnums;
    }

    /** Bounds the memory for the names of classes that are not on this path. */
    void boundMisses() {
        if (hostClasses.size() > MAX_CACHED_NAMES) {
            hostClasses.values().removeIf(Optional::isEmpty);
            outlines.values().removeIf(Optional::isEmpty);
        }
    }

    public LoadSettings settings() {
        return settings;
    }

    public Substitutions substitutions() {
        return substitutions;
    }

    /** Returns the JDK or Lockstep class of this name that guests share with the host, or null if there is none. */
    public @Nullable Class<?> hostClass(String name) {
        return hostClasses
                .computeIfAbsent(name, key -> {
                    ClassLoader loader = ClassNames.isLockstep(key)
                            ? ClassPath.class.getClassLoader()
                            : ClassLoader.getPlatformClassLoader();
                    if (!ClassNames.isLockstep(key)
                            && !JdkPackages.NAMES.contains(key.substring(0, Math.max(0, key.lastIndexOf('/'))))) {
                        return Optional.empty();
                    }
                    return load(key, loader).or(() -> load(key, source));
                })
                .orElse(null);
    }

    public boolean isJdk(String name) {
        return !ClassNames.isLockstep(name) && hostClass(name) != null;
    }

    /** Reads a guest class, including its code. Returns null if there is no such guest class. */
    @Nullable
    ClassNode read(String name) {
        return read(name, ClassReader.EXPAND_FRAMES);
    }

    /** Returns a guest class without its code, or null if there is no such guest class. */
    public @Nullable ClassNode outline(String name) {
        Optional<ClassNode> outline = outlines.get(name);
        if (outline == null) {
            outline = outlines.computeIfAbsent(
                    name, key -> Optional.ofNullable(read(key, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG)));
        }
        return outline.orElse(null);
    }

    /** Returns whether each incarnation has its own copy of the class's static fields. */
    boolean hasOwnStatics(String name) {
        ClassNode type = outline(name);
        if (type == null) {
            return false;
        }
        if ((type.access & ACC_ANNOTATION) != 0) {
            return declares(type, "<clinit>", "()V");
        }
        if (ClassNames.isCopy(name)) {
            return ClassNames.isStatefulCopy(name);
        }
        if ((type.access & ACC_ENUM) != 0) {
            return type.superName.equals("java/lang/Enum")
                    ? !statelessEnums.computeIfAbsent(name, key -> isStateless(type))
                    : hasOwnStatics(type.superName);
        }
        return true;
    }

    /**
     * Returns whether a call reads an annotation element or an attribute of an MXBean whose type is an enum with per-incarnation constants, or an
     * array of such an enum.
     */
    boolean readsEnumFromProxy(MethodInsnNode call) {
        ClassNode owner = outline(call.owner);
        if (owner == null || !((owner.access & ACC_ANNOTATION) != 0 || isMxBean(owner))) {
            return false;
        }
        Type result = Type.getReturnType(call.desc);
        Type element = result.getSort() == Type.ARRAY ? result.getElementType() : result;
        return isEnumOfIncarnation(element)
                || (!isMxBean(owner) && element.getSort() == Type.OBJECT && hasOwnStatics(element.getInternalName()));
    }

    boolean isEnumOfIncarnation(Type type) {
        ClassNode outline = type.getSort() == Type.OBJECT ? outline(type.getInternalName()) : null;
        return outline != null && (outline.access & ACC_ENUM) != 0 && hasOwnStatics(outline.name);
    }

    /** Returns whether this is an interface whose enum constants the JDK converts from and to their names. */
    boolean isMxBean(ClassNode type) {
        return type.name.endsWith("MXBean");
    }

    /** Returns whether a class or one of its superclasses must be initialized in each incarnation. */
    public boolean needsInitialization(String name) {
        ClassNode type = outline(name);
        return type != null
                && ((hasOwnStatics(name) && declares(type, "<clinit>", "()V")) || needsInitialization(type.superName));
    }

    /** Returns the class whose statics object holds a static field, or null if the field is not moved. */
    public @Nullable String holderOf(String owner, String field) {
        ClassNode declarer = declarerOf(owner, field);
        if (declarer != null && hasOwnStatics(declarer.name)) {
            for (FieldNode candidate : declarer.fields) {
                if (candidate.name.equals(field) && isMoved(candidate)) {
                    return declarer.name;
                }
            }
        }
        return null;
    }

    static boolean isMoved(FieldNode field) {
        return (field.access & ACC_STATIC) != 0 && (field.value == null || (field.access & ACC_FINAL) == 0);
    }

    /**
     * Returns the first host class in the superclass chain of {@code owner}, which may be {@code owner} itself. Returns
     * null if a guest class in the chain declares the method.
     */
    @Nullable
    Class<?> inheritedFrom(String owner, String name, String descriptor) {
        if (owner.startsWith("[")) {
            return Object.class;
        }
        ClassNode type = outline(owner);
        if (type == null) {
            return hostClass(owner);
        }
        return declares(type, name, descriptor) ? null : inheritedFrom(type.superName, name, descriptor);
    }

    /** Returns whether a class is, extends or implements {@code supertype}. */
    boolean isSubtype(String name, String supertype) {
        if (name.equals(supertype) || supertype.equals(ClassNames.OBJECT)) {
            return true;
        }
        ClassNode type = outline(name);
        if (type != null) {
            return isSubtype(type.superName, supertype)
                    || type.interfaces.stream().anyMatch(parent -> isSubtype(parent, supertype));
        }
        Class<?> host = hostClass(name);
        Class<?> parent = hostClass(supertype);
        return host != null && parent != null && parent.isAssignableFrom(host);
    }

    /** Returns the class of some constant of an enum that has a body, or null if none has. */
    public @Nullable String anyConstantBodyOf(String name) {
        return Stream.ofNullable(outline(name))
                .flatMap(this::constantBodiesOf)
                .map(body -> body.name)
                .findFirst()
                .orElse(null);
    }

    /** Returns the Java release that a class file was compiled for, or 0 if the bytes are no class file. */
    static int releaseOf(byte[] bytes) {
        ByteBuffer header = ByteBuffer.wrap(bytes);
        return bytes.length >= 8 && header.getInt(0) == CLASS_FILE_MAGIC
                ? header.getChar(6) - RELEASE_TO_MAJOR_VERSION
                : 0;
    }

    static boolean declares(ClassNode type, String name, String descriptor) {
        for (MethodNode method : type.methods) {
            if (method.name.equals(name) && method.desc.equals(descriptor)) {
                return true;
            }
        }
        return false;
    }

    private @Nullable ClassNode declarerOf(String owner, String field) {
        ClassNode type = outline(owner);
        if (type == null || type.fields.stream().anyMatch(candidate -> candidate.name.equals(field))) {
            return type;
        }
        return Stream.concat(type.interfaces.stream(), Stream.of(type.superName))
                .map(parent -> declarerOf(parent, field))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns whether an enum has no mutable state, and the same constants in every incarnation. All incarnations can share those, which
     * keeps them identical to the constants in annotations.
     */
    private boolean isStateless(ClassNode type) {
        List<ClassNode> parts =
                Stream.concat(Stream.of(type), constantBodiesOf(type)).toList();
        boolean hasOnlyConstants = parts.stream()
                .flatMap(part -> part.fields.stream())
                .allMatch(field -> (field.access & (ACC_ENUM | ACC_SYNTHETIC)) != 0
                        || ((field.access & ACC_FINAL) != 0
                                && !isMoved(field)
                                && (field.desc.length() == 1 || field.desc.equals("Ljava/lang/String;"))));
        return hasOnlyConstants
                && EnumInitializers.areConstant(parts.stream()
                        .map(part -> read(part.name, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES))
                        .filter(Objects::nonNull)
                        .toList());
    }

    private Stream<ClassNode> constantBodiesOf(ClassNode type) {
        return type.innerClasses.stream()
                .map(inner -> outline(inner.name))
                .filter(inner -> inner != null && inner.superName.equals(type.name));
    }

    private @Nullable ClassNode read(String name, int flags) {
        if (name.startsWith("[") || hostClass(name) != null || ClassNames.isLockstep(name)) {
            return null;
        }
        String original = ClassNames.originalOf(name);
        try (InputStream in = open(name, original + ".class")) {
            if (in == null) {
                return null;
            }
            ClassNode type = new ClassNode();
            boolean inHashTable = ClassNames.isCopy(name) && ClassNames.isPartOfHashTable(original);
            readerOf(original, in.readAllBytes())
                    .accept(new ClassRemapper(type, substitutions.remapper(inHashTable)), flags);
            return type.name.equals(name) ? type : null;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the class " + original, e);
        }
    }

    private static ClassReader readerOf(String name, byte[] bytes) {
        try {
            return new ClassReader(bytes);
        } catch (IllegalArgumentException e) {
            int release = releaseOf(bytes);
            int running = Runtime.version().feature();
            throw release > running
                    ? new IllegalArgumentException(
                            name.replace('/', '.') + " was compiled for Java " + release + ", but this is Java "
                                    + running,
                            e)
                    : e;
        }
    }

    private @Nullable InputStream open(String name, String resource) throws IOException {
        if (ClassNames.isCopy(name)) {
            return JdkCopies.moduleOf(ClassNames.originalOf(name)).getResourceAsStream(resource);
        }
        return (name.startsWith("dev/lockstep/") ? ClassPath.class.getClassLoader() : source)
                .getResourceAsStream(resource);
    }

    private static Optional<Class<?>> load(String name, ClassLoader loader) {
        try {
            return Optional.of(Class.forName(name.replace('/', '.'), false, loader));
        } catch (ClassNotFoundException absent) {
            return Optional.empty();
        }
    }

    private static final class JdkPackages {
        static final Set<String> NAMES = ModuleLayer.boot().modules().stream()
                .filter(module ->
                        module.getName().startsWith("java.") || module.getName().startsWith("jdk."))
                .flatMap(module -> module.getPackages().stream())
                .map(name -> name.replace('.', '/'))
                .collect(Collectors.toSet());
    }
}
