package dev.lockstep.threads.loader;

import com.google.common.io.Resources;
import dev.lockstep.threads.files.ClassPathFiles;
import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.Incarnation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;

/** The rewritten bytecode of the classes visible to one host class loader. The loaders of all workers share it. */
public final class GuestClasses {
    private final ClassLoader source;
    private final ClassPath path;
    final @Nullable ClassPathFiles files;
    private final Map<String, Optional<byte[]>> rewritten = new ConcurrentHashMap<>();
    private final AtomicInteger staticsIds = new AtomicInteger();

    /** Creates an instance that reads class files from the given loader's resources. */
    public GuestClasses(ClassLoader source, LoadSettings settings) {
        this.source = source;
        path = new ClassPath(source, settings);
        files = settings.hasCompleteJdk() ? ClassPathEntries.mount(source) : null;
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

    /** Returns a new runtime with its own copy of the classes. */
    public GuestRuntime newRuntime() {
        return new GuestLoader(this).runtime();
    }

    ClassLoader source() {
        return source;
    }

    ClassPath path() {
        return path;
    }

    /** Returns the rewritten bytecode of a class, or null if there is no such class. */
    byte @Nullable [] bytesOf(String name) {
        return rewritten
                .computeIfAbsent(name, key -> Optional.ofNullable(generate(key)))
                .orElse(null);
    }

    private byte @Nullable [] generate(String name) {
        try {
            if (name.equals(Type.getInternalName(Hooks.class))) {
                return Resources.toByteArray(Resources.getResource(Hooks.class, "Hooks.class"));
            }
            ClassNode type = name.endsWith(CallSites.STATICS_SUFFIX) ? generateStatics(name) : rewrite(name);
            if (type == null) {
                return null;
            }
            ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            type.accept(writer);
            return writer.toByteArray();
        } catch (IOException | RuntimeException e) {
            throw Incarnation.current()
                    .reject("the class " + name.replace('/', '.') + " cannot be rewritten (" + e + ")");
        }
    }

    private @Nullable ClassNode generateStatics(String name) {
        ClassNode owner = path.outline(name.substring(0, name.length() - CallSites.STATICS_SUFFIX.length()));
        return owner == null ? null : StaticsGenerator.generate(owner, staticsIds.getAndIncrement(), path);
    }

    private @Nullable ClassNode rewrite(String name) {
        ClassNode type = path.read(name);
        if (type != null) {
            new ClassRewriter(type, path).rewrite();
        }
        return type;
    }
}
