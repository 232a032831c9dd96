package dev.lockstep.threads.loader;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.io.Resources;
import dev.lockstep.library.Libraries;
import dev.lockstep.threads.files.ClassPathFiles;
import dev.lockstep.threads.files.FileNames;
import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.Incarnation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;

/** The rewritten bytecode of the classes visible to one host class loader. The loaders of all workers share it. */
public final class GuestClasses {
    private static final int MAX_ABSENT_NAMES = 10_000;

    private final ClassLoader source;
    private final ClassPath path;
    final ClassPathFiles files;
    private final Map<String, byte[]> rewritten = new ConcurrentHashMap<>();
    private final Cache<String, Boolean> absent =
            CacheBuilder.newBuilder().maximumSize(MAX_ABSENT_NAMES).build();
    private final AtomicInteger staticsIds = new AtomicInteger();
    private final DefinitionRewriter definitions;

    /** Creates an instance that reads class files from the given loader's resources. */
    public GuestClasses(ClassLoader source, LoadSettings settings) {
        Libraries.THREADS.require();
        this.source = source;
        path = new ClassPath(source, settings);
        files = ClassPathEntries.mount(source);
        definitions = new DefinitionRewriter(path, staticsIds::getAndIncrement);
    }

    /** Returns the classes of the given jars, followed by the user's code; see {@link JarsFirstLoader}. */
    public static GuestClasses ofJars(
            List<Path> jars, ClassLoader userLoader, List<Class<?>> userClasses, LoadSettings settings) {
        return new GuestClasses(new JarsFirstLoader(jars, userLoader, userClasses), settings);
    }

    /** Returns whether there is a class file for the given binary name. */
    public boolean contains(String className) {
        return source.getResource(className.replace('.', '/') + ".class") != null;
    }

    /** Lets a build replace the jars, which Windows forbids while they are open. No guest may be running. */
    public void releaseJars() {
        if (FileNames.IS_WINDOWS_HOST && source instanceof JarsFirstLoader loader) {
            loader.closeJars();
        }
    }

    /** Returns a new runtime with its own copy of the classes. */
    public GuestRuntime newRuntime() {
        return new GuestLoader(this).runtime();
    }

    public ClassLoader source() {
        return source;
    }

    public ClassPath path() {
        return path;
    }

    public DefinitionRewriter definitions() {
        return definitions;
    }

    public static byte[] toBytes(ClassNode type) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }

    /** Returns the rewritten bytecode of a class, or null if there is no such class. */
    byte @Nullable [] bytesOf(String name) {
        byte[] bytes = rewritten.computeIfAbsent(name, this::generate);
        if (bytes == null) {
            path.boundMisses();
        }
        return bytes;
    }

    private byte @Nullable [] generate(String name) {
        try {
            if (name.equals(Type.getInternalName(Hooks.class))) {
                return Resources.toByteArray(Resources.getResource(Hooks.class, "Hooks.class"));
            }
            return name.endsWith(CallSites.STATICS_SUFFIX) ? generateStatics(name) : rewrite(name);
        } catch (IOException | RuntimeException e) {
            throw Incarnation.current()
                    .reject("the class " + name.replace('/', '.') + " cannot be rewritten (" + e + ")");
        }
    }

    private byte @Nullable [] generateStatics(String name) {
        ClassNode owner = path.outline(name.substring(0, name.length() - CallSites.STATICS_SUFFIX.length()));
        return owner == null ? null : toBytes(StaticsGenerator.generate(owner, staticsIds.getAndIncrement(), path));
    }

    private byte @Nullable [] rewrite(String name) {
        ClassNode type = absent.getIfPresent(name) == null ? path.read(name) : null;
        if (type == null) {
            absent.put(name, true);
            return null;
        }
        return LargeMethods.rewrite(type, () -> Objects.requireNonNull(path.read(name)), path, this::rewrite);
    }

    private void rewrite(ClassNode type) {
        new ClassRewriter(type, path).rewrite();
        LoaderRewriter.rewrite(type, path);
        EnumRewriter.rewrite(type, path);
        EnumRewriter.rewriteUses(type, path);
    }
}
