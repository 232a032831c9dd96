package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.H_INVOKESTATIC;
import static org.objectweb.asm.Opcodes.ICONST_1;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.PUTSTATIC;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import dev.lockstep.threads.defined.InjectedClasses;
import dev.lockstep.threads.defined.JdkGenerators;
import dev.lockstep.threads.defined.JdkInjections;
import dev.lockstep.threads.defined.LinkedStatics;
import dev.lockstep.threads.jdk.IdentityHashes;
import dev.lockstep.threads.scheduler.Incarnation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.IntSupplier;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Rewrites the classes that the guests of one class path define at run time, and caches them by content. Thread-safe. */
public final class DefinitionRewriter {
    private static final long MAX_CACHED_BYTES = 32 << 20;
    private static final String HIDDEN_INITIALIZER = "$initializeHidden";

    /** Who defines a class. */
    public enum Kind {
        /** A loader that the guest has created, and that belongs to one incarnation. */
        OWN_LOADER,
        /** The loader that all incarnations share. */
        SHARED_LOADER,
        /** Either loader, without giving the class a name that others can use. */
        HIDDEN
    }

    private final ClassPath path;
    private final IntSupplier newStaticsId;
    private final List<Integer> ownIds = new ArrayList<>();
    private final List<Integer> sharedIds = new ArrayList<>();

    private final Cache<HashCode, ClassFile> files = CacheBuilder.newBuilder()
            .maximumWeight(MAX_CACHED_BYTES)
            .<HashCode, ClassFile>weigher((digest, file) -> file.bytes.length)
            .softValues()
            .build();

    private final Cache<List<Object>, Definition> rewritten = CacheBuilder.newBuilder()
            .maximumWeight(MAX_CACHED_BYTES)
            .<List<Object>, Definition>weigher((key, definition) -> definition.bytes().length)
            .softValues()
            .build();

    DefinitionRewriter(ClassPath path, IntSupplier newStaticsId) {
        this.path = path;
        this.newStaticsId = newStaticsId;
    }

    /** Parses a class file, and throws the JVM's errors if it is malformed. The caller must not change the bytes afterwards. */
    public ClassFile parse(byte[] bytes) {
        HashCode digest = Hashing.murmur3_128().hashBytes(bytes);
        ClassFile file = files.getIfPresent(digest);
        if (file == null) {
            int release = ClassPath.releaseOf(bytes);
            if (release == 0) {
                throw new ClassFormatError("Incompatible magic value in class file");
            }
            if (release > Runtime.version().feature()) {
                throw new UnsupportedClassVersionError("the class was compiled for Java " + release);
            }
            try {
                file = new ClassFile(bytes, digest, path.substitutions());
            } catch (RuntimeException malformed) {
                throw new ClassFormatError("Truncated or malformed class file");
            }
            files.put(digest, file);
            path.boundMisses();
        }
        return file;
    }

    /** Returns a class file in which the given classes have other names. */
    public ClassFile rename(ClassFile file, Map<String, String> names) {
        return names.entrySet().stream().allMatch(entry -> entry.getKey().equals(entry.getValue()))
                ? file
                : parse(file.renamed(names));
    }

    /**
     * Rewrites a class.
     *
     * @param others see {@link DefinedPath}
     */
    public Definition rewrite(ClassFile file, SortedMap<String, ClassFile> others, Kind kind) {
        List<Object> key = new ArrayList<>(List.of(file.digest, kind));
        others.values().forEach(other -> key.add(other.digest));
        Definition definition = rewritten.getIfPresent(key);
        if (definition == null) {
            DefinedPath known = new DefinedPath(path, file, others, kind == Kind.HIDDEN);
            try {
                definition = new Definition(
                        file,
                        known,
                        LargeMethods.rewrite(
                                read(file), () -> read(file), known, type -> rewrite(type, file, known, kind)));
            } catch (RuntimeException e) {
                throw Incarnation.current()
                        .reject("the class " + file.name().replace('/', '.') + " cannot be rewritten (" + e + ")");
            }
            rewritten.put(key, definition);
        }
        return definition;
    }

    /**
     * Generates the class that holds the static fields of a definition. Ids are reused, so that the tables of statics do not grow
     * from run to run.
     *
     * @param index the number of such classes so far: in the shared loader, or else in the incarnation's own loaders
     */
    public byte[] staticsOf(Definition definition, Kind kind, int index) {
        int id = staticsId(kind == Kind.SHARED_LOADER ? sharedIds : ownIds, index);
        return GuestClasses.toBytes(StaticsGenerator.generate(definition.file().outline, id, definition.path()));
    }

    private synchronized int staticsId(List<Integer> ids, int index) {
        while (ids.size() <= index) {
            ids.add(newStaticsId.getAsInt());
        }
        return ids.get(index);
    }

    private ClassNode read(ClassFile file) {
        ClassNode type = new ClassNode();
        file.accept(new ClassRemapper(type, path.substitutions().remapper(false)));
        return type;
    }

    private static void rewrite(ClassNode type, ClassFile file, DefinedPath known, Kind kind) {
        type.methods.forEach(method -> passOwnLoader(type, method));
        // a hidden class belongs to one incarnation, so the JVM can initialize it
        renameMethod(type, "<clinit>", kind == Kind.HIDDEN ? HIDDEN_INITIALIZER : "<clinit>");
        new ClassRewriter(type, known).rewrite();
        renameMethod(type, HIDDEN_INITIALIZER, "<clinit>");
        keepLayout(type);
        JdkInjections.rejectInternalAccess(type, known);
        LoaderRewriter.rewrite(type, known);
        if (kind == Kind.SHARED_LOADER) {
            EnumRewriter.rewrite(type, known);
        } else if (kind == Kind.OWN_LOADER) {
            LoaderRewriter.prepareAtFirstUse(type);
        }
        EnumRewriter.rewriteUses(type, known);
        boolean namesVariant = file.mentioned.stream().anyMatch(InjectedClasses::isVariant);
        type.methods.forEach(method -> link(method, known, namesVariant));
    }

    /**
     * Removes the field that caches the identity hash. Generators mirror a JDK class to learn the offsets of its fields, and would
     * corrupt the heap if ours differed.
     */
    private static void keepLayout(ClassNode type) {
        if (type.fields.removeIf(field -> field.name.equals(ClassRewriter.HASH_FIELD))) {
            type.methods.stream()
                    .filter(method -> method.name.equals("hashCode") && method.desc.equals("()I"))
                    .forEach(method -> method.instructions = Bytecode.list(
                            new VarInsnNode(ALOAD, 0),
                            Bytecode.call(IdentityHashes.class, "assigned"),
                            Bytecode.op(IRETURN)));
        }
    }

    private static void renameMethod(ClassNode type, String name, String newName) {
        type.methods.stream().filter(method -> method.name.equals(name)).forEach(method -> method.name = newName);
    }

    /** Makes the loader of {@code Class.forName} explicit, because its substitute does not know the caller. */
    private static void passOwnLoader(ClassNode type, MethodNode method) {
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof MethodInsnNode call
                    && call.owner.equals("java/lang/Class")
                    && call.name.equals("forName")
                    && call.desc.equals("(Ljava/lang/String;)Ljava/lang/Class;")) {
                method.instructions.insertBefore(
                        call,
                        Bytecode.list(
                                Bytecode.op(ICONST_1),
                                new LdcInsnNode(Type.getObjectType(type.name)),
                                new MethodInsnNode(
                                        INVOKEVIRTUAL, call.owner, "getClassLoader", "()Ljava/lang/ClassLoader;")));
                call.desc = "(Ljava/lang/String;ZLjava/lang/ClassLoader;)Ljava/lang/Class;";
            }
        }
    }

    private static void link(MethodNode method, DefinedPath known, boolean namesVariant) {
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof FieldInsnNode access
                    && Set.of(GETSTATIC, PUTSTATIC).contains(access.getOpcode())
                    && known.hostClass(access.owner) == null
                    && !known.isOwnField(access.owner, access.name)) {
                method.instructions.insertBefore(access, LinkedStatics.replacementOf(access));
                method.instructions.remove(access);
            } else if (namesVariant
                    && instruction instanceof InvokeDynamicInsnNode dynamic
                    && dynamic.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")) {
                dynamic.bsm = new Handle(
                        H_INVOKESTATIC,
                        Type.getInternalName(JdkGenerators.class),
                        dynamic.bsm.getName(),
                        dynamic.bsm.getDesc(),
                        false);
            }
        }
    }
}
